package io.tocsin.cli.rules.draft;

import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.oncall.RouteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.rules.replay.FileExcerpts;
import io.tocsin.cli.rules.replay.ProgressBar;
import io.tocsin.collect.metrics.DroppedMetrics;
import io.tocsin.config.ConfiguredNodes;
import io.tocsin.config.LoadedConfig;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleElement;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.evaluate.stuck.WorkTracker;
import io.tocsin.evaluate.tables.ExceptionFiles;
import io.tocsin.model.Alert;
import io.tocsin.model.Head;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.monitor.simulate.AssumedAlert;
import io.tocsin.monitor.simulate.ClusterSketch;
import io.tocsin.monitor.simulate.RoutePreview;
import io.tocsin.platform.time.TimeText;
import io.tocsin.record.Excerpt;
import io.tocsin.record.MetricExcerpt;
import io.tocsin.record.ReadingSelection;
import io.tocsin.record.RecordedSettings;
import io.tocsin.record.RecordingEntry;
import io.tocsin.scenario.CaseThreads;
import io.tocsin.scenario.DisplacedSteps;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Compiles a draft, gets the readings that it needs and has it tried, once or at each save. What can serve the next save is kept. */
final class TryRunner implements AutoCloseable {
    private static final Duration USUAL_PERIOD = Duration.ofHours(1);

    @Limit("open alerts that try routes")
    private static final int MAX_ROUTED = 50;

    private final Options options;
    private final Supplier<ApiClient> api;
    private final ProgressBar progress;
    private final CaseThreads threads;
    private final Clock clock;

    /** Those of the last answer. As long as they are open, unchanged files are neither parsed nor compiled again. */
    private List<RuleSet> compiled = List.of();

    private LiveReadings live;
    private List<Object> cutFor;
    private List<MetricExcerpt> cut;

    /**
     * What the command line says.
     *
     * @param files as {@code replay} takes them; empty to ask a running Tocsin
     * @param since null if it is not given, as is the next
     * @param localReceivers whether the configuration decides who is notified, even if the running Tocsin has told its own
     */
    record Options(
            LoadedConfig config,
            List<Path> files,
            Duration since,
            AssumedAlert described,
            boolean localReceivers,
            boolean save) {}

    /** @param cases for the scenario, if one is to be saved */
    record Answer(Report report, ShortSubjects subjects, List<String> cases, List<String> notesOnCases) {}

    TryRunner(Options options, Supplier<ApiClient> api, ProgressBar progress, Clock clock) {
        this.options = options;
        this.api = api;
        this.progress = progress;
        this.clock = clock;
        this.threads = new CaseThreads(options.config.settings().rules().stuckAfter());
    }

    /** @throws Exit if the draft does not compile, throws or does not return, or if there are no readings */
    Answer answer(Draft draft) throws InterruptedException {
        try {
            // also the compiler runs on that thread, as it would take Ctrl-C for errors of the rules
            return threads.run(tracker -> answer(draft, tracker));
        } catch (CaseThreads.StuckException stuck) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw Exit.failure(
                    stuck.getMessage().replace("(" + draft.name(), "(" + draft.pathOf(draft.name()))
                            + "; such a rule keeps a core busy until this command ends, and a slow one gets more time with --set rules.stuck_after=1m");
        } finally {
            progress.clear();
        }
    }

    private Answer answer(Draft draft, WorkTracker tracker) {
        progress.show("compiling rules");
        if (live != null) {
            // what was fetched for a save that did not compile may be old by now
            live.forgetAhead();
        }
        if (options.files.isEmpty() && !draft.isPattern()) {
            NeededReadings.ofText(draft.name(), draft.text())
                    .ifPresent(likely -> live().fetchAhead(
                                    likely.selection(),
                                    Objects.requireNonNullElse(options.since, USUAL_PERIOD)
                                            .plus(likely.lookBack())));
        }
        compile(draft);
        RuleSet with = compiled.get(0);
        RuleSet without = compiled.get(compiled.size() - 1);
        TriedRules rules = TriedRules.of(with, draft.name(), without);
        TriedRules before = with == without ? rules : TriedRules.of(without, draft.name(), with);
        if (draft.isPattern()
                && (rules.shown().size() != 1
                        || RuleElement.of(rules.shown().get(0)).size() != 1)) {
            throw Exit.failure("pattern: found several; allowed: one, so write a join as a rule in a file");
        }
        Set<String> notes = new LinkedHashSet<>();
        if (rules.shown().isEmpty()) {
            notes.add("the file has no rule, and changes none of another file");
        }
        if (rules.dependsOnOtherAlerts()) {
            notes.add("this depends on other alerts, and try raises only those whose type the draft names;"
                    + " ./tocsin replay runs all rules");
        }
        Trial.Input input = input(draft, rules, before, notes);
        Trial trial = new Trial(draft, rules, before, input, progress, notes);
        Report report = trial.run(tracker, problems(draft, rules));
        List<String> onCases = new ArrayList<>();
        return new Answer(
                report,
                trial.subjects(),
                options.save ? new SeenScenario(rules, input.clusters()).cases(trial.fired(), onCases::add) : List.of(),
                onCases);
    }

    private void compile(Draft draft) {
        List<RuleSet> sets = new ArrayList<>();
        try {
            sets.add(compileWithSite(draft));
        } catch (RuleProblems errors) {
            throw Exit.failure(Stream.concat(
                            Stream.of("the rules do not compile"),
                            errors.problems().stream().map(draft::located))
                    .toList());
        }
        RuleSet with = sets.get(0);
        boolean onlyAdds = !draft.replaces()
                && !ExceptionFiles.isTable(draft.name(), draft.text())
                && with.rules().stream()
                        .filter(rule -> rule.ref().file().equals(draft.name()))
                        .allMatch(rule -> !with.isRouting(rule)
                                && !TriedRules.alertTypes(rule, with).isEmpty());
        if (!draft.active() && !draft.isPattern() && !onlyAdds) {
            compiledSite(draft).ifPresent(sets::add);
        }
        close();
        compiled = sets;
    }

    /** Most patterns need nothing of the site's rules, which are then not loaded. */
    private static RuleSet compileWithSite(Draft draft) throws RuleProblems {
        try {
            return RuleSet.of(draft.mayStandAlone() ? Map.of(draft.name(), draft.text()) : draft.texts());
        } catch (RuleProblems problems) {
            if (!draft.mayStandAlone()) {
                throw problems;
            }
            // it may need a fact that the site declares, or one of its imports
            return RuleSet.of(draft.texts());
        }
    }

    /** Empty if the site's rules compile only with the draft, which may well be meant to mend them. */
    private static Optional<RuleSet> compiledSite(Draft draft) {
        try {
            return Optional.of(RuleSet.of(draft.site()));
        } catch (RuleProblems mendedByTheDraft) {
            return Optional.empty();
        }
    }

    private List<RuleProblem> problems(Draft draft, TriedRules rules) {
        List<RuleProblem> all = new ArrayList<>(rules.all().reviewProblems());
        if (rules.shown().stream().anyMatch(DisplacedSteps::mayCompete)) {
            all.addAll(DisplacedSteps.warnings(rules.routing(), threads));
        }
        return all.stream().filter(one -> one.file().equals(draft.name())).toList();
    }

    private Trial.Input input(Draft draft, TriedRules rules, TriedRules before, Set<String> notes) {
        boolean routes = !draft.isPattern() && rules.onlyRoutes() && before.onlyRoutes();
        boolean asks = options.files.isEmpty();
        NeededReadings needs = rules.needs().and(before.needs());
        boolean newest = (draft.isPattern() || routes) && needs.lookBack().isZero();
        Duration period = options.since != null || !asks ? options.since : newest ? Duration.ZERO : USUAL_PERIOD;
        boolean reads = needs.any();
        List<MetricExcerpt> clusters = routes && !reads && options.described != null
                ? List.of()
                : readings(needs.selection(), period == null ? null : period.plus(needs.lookBack()), notes);
        List<Alert> open = List.of();
        AssumedAlert described = options.described;
        if (draft.isPattern() && asks && rules.matches(Alert.class)) {
            open = live.openAlerts(Report.MAX_LISTED);
            if (open.size() == Report.MAX_LISTED) {
                notes.add("this is about the newest " + open.size() + " open alerts");
            }
        } else if (routes && described == null) {
            open = asks ? live.openAlerts(MAX_ROUTED) : List.of();
            if (open.isEmpty()) {
                described = AssumedAlert.of(
                        List.of("severity=critical"), ConfiguredNodes.mapping(options.config.settings()));
                notes.add(
                        "there is no open alert, so this is about a critical one; describe another as in --alert \"type=disk_full team=db\"");
            } else if (open.size() == MAX_ROUTED) {
                notes.add("this is about the newest " + MAX_ROUTED + " open alerts; describe another with --alert");
            }
        }
        if (routes && reads) {
            notes.add("who is notified is played without readings, so a rule that needs one adds nobody here");
        }
        return new Trial.Input(
                routes && !reads ? List.of() : clusters,
                period,
                open,
                described,
                setup(clusters),
                new DroppedMetrics(options.config.settings().sources().exporters()),
                clock.instant());
    }

    private List<MetricExcerpt> readings(ReadingSelection selection, Duration period, Set<String> notes) {
        if (options.files.isEmpty()) {
            progress.show("getting " + (period.isZero() ? "the newest" : Text.duration(period) + " of")
                    + " readings from " + api.get().url());
            cut = live().fetch(selection, period, notes::add);
        } else if (!Arrays.asList(selection, period).equals(cutFor)) {
            cut = FileExcerpts.cut(options.files, selection, period, progress);
            cutFor = Arrays.asList(selection, period);
        }
        for (MetricExcerpt one : cut) {
            notes.addAll(one.notes());
            // the heading tells where a young recording begins
            one.excerpt().gaps().stream()
                    .filter(gap -> !gap.reason().equals(Excerpt.BEFORE_THE_RECORDING)
                            && Duration.between(gap.from(), gap.to()).toSeconds() > 1)
                    .forEach(gap -> notes.add("there are no readings from " + time(gap.from(), one) + " to "
                            + time(gap.to(), one) + ": " + gap.reason()));
        }
        return cut;
    }

    private LiveReadings live() {
        live = live == null ? new LiveReadings(api.get()) : live;
        return live;
    }

    private String time(Instant at, MetricExcerpt in) {
        return TimeText.of(at, zone(), in.excerpt().to());
    }

    /** The zone in which times are written. */
    ZoneId zone() {
        return live == null
                ? options.config.settings().report().zone()
                : api.get().times().zone();
    }

    /** A running Tocsin also knows overrides and silences. */
    private RoutePreview.Setup setup(List<MetricExcerpt> clusters) {
        RoutePreview.Setup setup =
                RouteCommand.setup(options.config, new ClusterSketch(Head.DEFAULT_CLUSTER, List.of(), List.of()));
        if (options.localReceivers || clusters.isEmpty()) {
            return setup;
        }
        Excerpt excerpt = clusters.get(0).excerpt();
        for (RecordingEntry entry : excerpt.entries()) {
            RecordedSettings told = entry instanceof RecordingEntry.Reconfigured change
                    ? change.settings()
                    : entry instanceof RecordingEntry.Opened opened && opened.detail() != null
                            ? opened.detail().settings()
                            : null;
            if (told != null) {
                setup = new RoutePreview.Setup(
                        told.recipients(), told.silences(), excerpt.header().zone(), Map.of(), null);
            }
        }
        return setup;
    }

    @Override
    public void close() {
        compiled.forEach(RuleSet::close);
    }
}
