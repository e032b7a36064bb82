package io.tocsin.config.reload;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.api.RuleReloads;
import io.tocsin.config.Settings;
import io.tocsin.config.SiteConversion;
import io.tocsin.config.share.DefaultRules;
import io.tocsin.config.share.FolderOrigin;
import io.tocsin.config.share.RuleLedgerStore;
import io.tocsin.config.share.RuleTree;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.membership.Membership;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.Commands;
import io.tocsin.monitor.port.RuleChange;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.platform.settings.ShippedFiles;
import io.tocsin.scenario.CaseThreads;
import io.tocsin.scenario.PassedScenarios;
import io.tocsin.scenario.ReloadScenarios;
import io.tocsin.store.Store;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads the rules at the start and wires what replaces them while the appliance runs. */
public final class RuleReload implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RuleReload.class);

    /** Scenarios of changed rules run for this long at most. */
    private static final Duration SCENARIO_LIMIT = Duration.ofSeconds(20);

    /** The folder of rules if none is configured. */
    private static final Path DEFAULT = Path.of("rules");

    /** Stored instead of files while the shipped rules are in force, so that an upgrade replaces them. */
    static final String SHIPPED = "(shipped)";

    private final Settings settings;
    private final Clock clock;
    private final FileWatcher folder;
    private final CaseThreads threads;
    private final PassedScenarios passed = new PassedScenarios();

    private final FolderOrigin origin;
    private ActiveRuleSet activeRules;
    private List<RuleProblem> refused = List.of();
    private boolean shipped;
    private Membership membership;
    private volatile Supplier<Set<String>> missingReceivers = Set::of;

    /** Null unless the rules are shared, as is the next. */
    private RuleSharing sharing;

    private SharingMembers members;
    private boolean startedShared;

    /**
     * What runs the rules.
     *
     * @param objection why the heap has no room for what other rules would read; null if it has. Blocks
     * @param change gives rules to every lane; completes within a minute
     * @param inputs asks all members which inputs of the rules have arrived
     */
    public record Lanes(
            Function<RuleSet, String> objection,
            Function<RuleSet, Future<RuleChange>> change,
            Supplier<Future<JsonObject>> inputs) {}

    /** Reads the state of the folder, so that every later change is noticed. Create it before the store is opened. Blocks. */
    public RuleReload(Settings settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
        this.threads = new CaseThreads(settings.rules().stuckAfter());

        this.folder = FileWatcher.ofRules(settings.rules().path(), clock::instant);
        this.origin = shares() ? FolderOrigin.read(settings.store().data()) : FolderOrigin.KEPT;
        remember(origin);
    }

    private void remember(FolderOrigin present) {
        try {
            present.write(settings.store().data());
        } catch (IOException fault) {
            LOG.warn(
                    LogFamily.FAILURE,
                    "⚠️ the data folder cannot be written, so the next start may hold changed rules back: {}",
                    FileErrors.text(fault));
        }
    }

    /** Reads and compiles the rules for the start. Blocks. */
    public RuleSet load() throws RuleProblems {
        RuleSet first = RuleSet.loadWithoutDrafts(settings.rules().path());
        activeRules = new ActiveRuleSet(first);
        return first;
    }

    /** The texts by file name that {@link Store#lastRules} stands for, which may be a mark for the shipped ones. */
    public static Map<String, String> textsOf(Map<String, String> last) {
        return last.containsKey(SHIPPED) ? shippedFiles() : last;
    }

    /**
     * Returns the loaded rules, unless they were edited since the last run and break a guard. Shared rules are left to
     * {@link #share}, which knows their guards. Blocks.
     *
     * @throws RuleProblems with the broken guards, for {@link #fallBack}
     */
    public RuleSet guarded(Store store, RuleSet loaded) throws RuleProblems {
        if (shares() && RuleLedgerStore.hasRules(store.documents(RuleLedgerStore.DOCUMENTS))) {
            return loaded;
        }
        List<RuleProblem> broken = new Guards(settings.rules().path(), settings, store).judgeStart(loaded);
        if (broken.isEmpty()) {
            return loaded;
        }
        activeRules.close();
        activeRules = null;
        throw new RuleProblems(broken);
    }

    /**
     * Takes the rules that were last in force, as the folder has errors; or the shipped ones, if there never was a folder.
     * The folder's are put in force once they are right. Blocks.
     *
     * @throws RuleProblems the errors of the folder, if there are no last rules that this version can use
     */
    public RuleSet fallBack(Store store, RuleProblems errors) throws RuleProblems {
        Map<String, String> last = store.lastRules();
        boolean noFolder = settings.rules().path().equals(DEFAULT) && Files.notExists(DEFAULT);
        shipped = last.containsKey(SHIPPED) || noFolder && (last.isEmpty() || last.equals(shippedFiles()));
        Map<String, String> texts = shipped ? shippedFiles() : last;
        if (texts.isEmpty()) {
            throw errors;
        }
        try {
            RuleSet rules = RuleSet.of(texts);
            activeRules = new ActiveRuleSet(rules);
            refused = shipped && noFolder ? List.of() : errors.problems();
            return rules;
        } catch (RuleProblems outdated) {
            errors.addSuppressed(outdated);
            throw errors;
        }
    }

    /**
     * Returns the rules to start with, which are those that the members share, if they do. Call it after {@link #load} or
     * {@link #fallBack}. Blocks.
     *
     * @param address the numeric address of this member
     * @param receivers whether a name is that of a receiver, rota or person
     * @param nanos a clock that never jumps
     */
    public RuleSet share(Store store, String address, Predicate<String> receivers, LongSupplier nanos) {
        RuleSet own = activeRules.current();
        if (!shares()) {
            return own;
        }
        members = new SharingMembers(settings, address, store, nanos);
        sharing = new RuleSharing(
                new RuleLedgerStore(store.documents(RuleLedgerStore.DOCUMENTS)), members::now, clock, this::remember);
        RuleTree folder = usableFolder();
        RuleTree alone = folder != null && folder.rules().equals(own.texts()) ? folder : new RuleTree(own.texts());
        SharingView view =
                sharing.start(folder, alone, origin, DefaultRules.of(shippedTree(), ShippedFiles.released()));
        try {
            if (view.shared() != null) {
                startWith(new SharedStart(
                                view.shared(),
                                view.self(),
                                receivers,
                                (inForce, edited) -> Guards.allow(inForce, edited, SiteConversion.of(settings)))
                        .files(sharing.state()));
            } else if (view.paused() != null) {
                logUnusable(view.paused());
            }
        } catch (RuleProblems unusable) {
            logUnusable(unusable.getMessage());
        }
        return activeRules.current();
    }

    private static void logUnusable(String reason) {
        LOG.error(
                LogFamily.FAILURE,
                "❌ the shared rules cannot be used, so this member starts with its own: {}",
                Text.clean(Text.cut(reason, 300)));
    }

    private void startWith(RuleTree files) throws RuleProblems {
        if (!files.rules().equals(activeRules.current().texts())) {
            activeRules.replace(RuleSet.of(files.rules()), true, true);
            startedShared = true;
        }
        sharing.on(new SharingEvent.Runs(files));
    }

    private boolean shares() {
        return settings.rules().share()
                && settings.store().shared()
                && settings.hazelcast().enabled();
    }

    /** Null if it has errors. */
    private RuleTree usableFolder() {
        try {
            return !refused.isEmpty()
                    ? null
                    : shipped ? shippedTree() : RuleTree.read(settings.rules().path());
        } catch (RuleProblems unreadable) {
            refused = unreadable.problems();
            return null;
        }
    }

    /** The shipped rules with their scenarios. */
    static RuleTree shippedTree() {
        Map<String, String> texts =
                new TreeMap<>(shippedFiles(name -> RuleFolder.isRules(name) || RuleTree.isScenario(name)));
        texts.replaceAll((name, text) -> RuleFolder.normal(text));
        return new RuleTree(texts);
    }

    /** Tells it of the other members. */
    public void joined(Membership membership) {
        this.membership = membership;
        if (members != null) {
            members.joined(membership);
        }
    }

    /** The shipped rules by file name; none if this build contains none. */
    static Map<String, String> shippedFiles() {
        return shippedFiles(RuleFolder::isRules);
    }

    private static Map<String, String> shippedFiles(Predicate<String> wanted) {
        Map<String, String> texts = new TreeMap<>();
        try {
            ShippedFiles.read("rules").forEach((name, bytes) -> {
                if (wanted.test(name)) {
                    texts.put(name.substring("rules/".length()), new String(bytes, StandardCharsets.UTF_8));
                }
            });
        } catch (IOException notPackaged) {
            return Map.of();
        }
        return texts;
    }

    /** What {@link Store#saveRules} keeps of the rules of this start. */
    public Map<String, String> stored(RuleSet rules) {
        return stored(rules, shipped);
    }

    /** A member without a folder may run the edits of others, which an upgrade must not replace. */
    static Map<String, String> stored(RuleSet rules, boolean withoutFolder) {
        boolean asShipped = withoutFolder && rules.texts().equals(shippedTree().rules());
        return asShipped ? Map.of(SHIPPED, "") : rules.texts();
    }

    /** Where the rules in force were read, for people. */
    public String source() {
        if (startedShared) {
            return "the database, as the members share them";
        }
        if (!refused.isEmpty()) {
            return (shipped ? "this version, as " : "the store, as ")
                    + settings.rules().path() + " has errors";
        }
        return shipped
                ? "this version; \"tocsin init\" writes them as files to edit"
                : settings.rules().path().toString();
    }

    /**
     * Creates the verticle that watches the files and runs reloads. Call it after {@link #load} or {@link #fallBack}.
     *
     * @param port which the verticle serves, for reloads that are asked for
     * @param commands takes the alert about refused rules
     * @param target takes a changed configuration
     * @param lanes puts changed rules in force
     */
    public VerticleBase verticle(
            Store store,
            MeterRegistry registry,
            Port<RuleReloads> port,
            Commands commands,
            ConfigTarget target,
            Lanes lanes) {
        Gauge.builder("tocsin_rules_trial_threads_lost", threads, CaseThreads::stuck)
                .description("Threads of rule trials that do not return")
                .register(registry);
        Lanes inTurn = new Lanes(
                lanes.objection(),
                next -> awaitTurn(next).compose(allowed -> lanes.change().apply(next)),
                lanes.inputs());
        ReloadVerticle verticle = new ReloadVerticle(
                        new ReloadSettings(
                                settings.rules().path(),
                                settings.rules().watch(),
                                settings.host().cluster(),
                                shipped),
                        activeRules,
                        settings,
                        target,
                        new ReloadVerticle.Services(
                                folder, this::runScenarios, store, clock, registry, port, commands, inTurn))
                .withErrorsAtStart(refused);
        missingReceivers = verticle::missingDefaultReceivers;
        return sharing == null ? verticle : verticle.sharing(sharing, members.ownership());
    }

    /**
     * Without sharing, the first member to get a commit is outvoted, and must give up its clusters before it runs the new rules. Otherwise it
     * would end the alerts of a deleted rule, and the next owner, which still has that rule, would page for them again.
     */
    private Future<Void> awaitTurn(RuleSet next) {
        if (sharing != null || membership == null || !membership.ownership().hasOthers()) {
            return Future.succeededFuture();
        }
        activeRules.announce(next);
        return membership.whenRulesMayRun(next.hash());
    }

    /** Calls back with the hash of each later rule set when it comes into force. */
    public void onChange(Consumer<String> listener) {
        activeRules.onChange(listener);
    }

    private RuleSetCheck.Result runScenarios(
            RuleSet rules, Path folder, UnaryOperator<List<String>> files, BooleanSupplier giveWay) {
        ReloadScenarios.Result result = new ReloadScenarios(
                        SCENARIO_LIMIT, threads, missingReceivers.get(), SiteConversion.of(settings), passed)
                .run(rules, folder, files, giveWay);
        return new RuleSetCheck.Result(
                result.problems(),
                result.cases().stream()
                        .map(one -> new RuleSetCheck.Case(one.file(), one.name(), one.line(), one.passed()))
                        .toList(),
                result.skippedFiles());
    }

    /** Frees all rule sets; call it when no lane runs any more. */
    @Override
    public void close() {
        if (activeRules != null) {
            activeRules.close();
        }
    }
}
