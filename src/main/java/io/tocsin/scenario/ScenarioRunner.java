package io.tocsin.scenario;

import io.tocsin.collect.metrics.Conversion;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.stuck.WorkTracker;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Text;
import io.tocsin.model.Topology;
import io.tocsin.oncall.DefaultRoute;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.Recipients;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs cases under one rule set, with the shipped receivers and those that the rules route to. Thread-safe.
 *
 * <p>A default scenario runs without the site's mappings, routes and exceptions. If one of its cases fails, it runs again with the
 * {@link DefaultRouting}. The site's routing comes first because that costs nothing, and because a site may have adapted the case to it.
 */
public final class ScenarioRunner {
    private static final Set<String> SHIPPED_RECEIVERS = Set.of("log", "slack", "pagerduty");
    private static final Duration MAX_ACTION_TIME = Duration.ofSeconds(10);
    private static final int MAX_ALERTS_NAMED = 5;

    private final RuleSet rules;
    private final Map<RuleSet, RuleIndex> indexes = new ConcurrentHashMap<>();
    private final CaseThreads threads;
    private final Supplier<Set<String>> missing;
    private final Set<String> receivers = new TreeSet<>(SHIPPED_RECEIVERS);

    /** Those that exist without the site's tables, so that a row which names {@code oncall} changes no default scenario. */
    private final Set<String> receiversOfRules = new TreeSet<>(SHIPPED_RECEIVERS);

    /** Whether a rule of the site names {@code oncall}. The default rule alone makes no such receiver. */
    private final boolean routesToRota;

    private final RuleSet withoutExceptions;
    private final RuleSet withoutSiteTables;
    private final DefaultRouting defaultRouting;
    private final Conversion.Loader site;

    /** Null until a case has needed it; guarded by this. */
    private Conversion loaded;

    /** Runs cases against these rules and the default mappings. A case fails if a rule does not return within ten seconds. */
    public ScenarioRunner(RuleSet rules) {
        this(rules, Conversion::shipped);
    }

    /** The same with a site's mappings, which are read when the first of its own cases has scraped samples. */
    public ScenarioRunner(RuleSet rules, Conversion.Loader site) {
        this(rules, site, () -> DefaultRoute.OPTIONAL);
    }

    /** @param missing gives the names in the default routes that lead nowhere at the site, when a default case has failed */
    public ScenarioRunner(RuleSet rules, Conversion.Loader site, Supplier<Set<String>> missing) {
        this(rules, new CaseThreads(MAX_ACTION_TIME), missing, site);
    }

    ScenarioRunner(RuleSet rules, CaseThreads threads, Supplier<Set<String>> missing, Conversion.Loader site) {
        this.site = site;
        this.missing = missing;
        this.rules = rules;
        this.threads = threads;
        this.withoutExceptions = rules.withoutExceptions();
        this.withoutSiteTables = withoutExceptions.withoutRouteTables();
        this.defaultRouting = new DefaultRouting(withoutSiteTables);
        receivers.addAll(rules.routedReceivers());
        receiversOfRules.addAll(rules.routes().rows().isEmpty() ? receivers : rules.receiversOfRules(true));
        receiversOfRules.removeAll(DefaultRoute.OPTIONAL);
        routesToRota = rules.routes().rows().isEmpty()
                ? receivers.contains(DefaultRoute.ROTA)
                : rules.receiversOfRules(false).contains(DefaultRoute.ROTA);
    }

    /** What the results depend on. */
    ScenarioBasis basis() {
        return new ScenarioBasis(rules, receiversOfRules + " " + routesToRota);
    }

    /** Whether a default scenario that fails is run again with the site's tables, as the site has edited the routing in DRL. */
    boolean mayUseSiteTables() {
        return defaultRouting.isEdited();
    }

    /** Opens an empty session, which takes long the first time, so that the times of cases leave it out. */
    public void warmUp() {
        Map<String, Topology> any = Map.of("-", new Topology("-", List.of("-"), 1));
        new ScenarioSimulator(
                        rules,
                        Scenario.Start.DEFAULT,
                        new Recipients(receivers),
                        Set.of(),
                        any,
                        List.of(),
                        Set.of(),
                        (monitor, step) -> {})
                .close();
    }

    /** Runs all cases of a scenario. */
    List<CaseResult> run(Scenario scenario) {
        return scenario.cases().stream().map(one -> run(scenario.file(), one)).toList();
    }

    /**
     * Runs one case on a simulated clock. Blocks.
     *
     * @param file the name of the scenario file, for the result
     */
    public CaseResult run(String file, Scenario.Case one) {
        return run(file, one, () -> false, metrics -> {});
    }

    /**
     * The same for a case that something more urgent may end, as a long one takes a second or more.
     *
     * @param giveWay asked before each action, on the thread of the case
     * @param passedOnBasis gets the metrics of its readings if it has passed, and depends on no more than the {@link #basis}
     * @return null if the case has given way
     */
    CaseResult run(String file, Scenario.Case one, BooleanSupplier giveWay, Consumer<Set<String>> passedOnBasis) {
        Optional<String> shipped = ShippedRules.scenarioAt(file);
        Function<RuleSet, Played> play = under -> play(under, file, one, giveWay);
        try {
            Played own = play.apply(shipped.isPresent() ? withoutSiteTables : rules);
            // the site's mappings are files of the configuration
            if (own.result.passed() && (shipped.isPresent() || !one.hasTargets())) {
                passedOnBasis.accept(own.metrics);
            }
            if (own.result.passed() || own.hasFailedRule()) {
                return own.result;
            }
            return shipped.flatMap(defaultRouting::rulesFor)
                    .map(play)
                    .map(standard -> judge(own, standard, () -> play(withoutExceptions, file, asAtSite(one), giveWay)))
                    .orElse(own.result);
        } catch (CancellationException gaveWay) {
            return null;
        }
    }

    /** Runs a case of a guard, which never gets the default routing, whatever its file is called. Blocks. */
    CaseResult runGuard(String file, Scenario.Case one) {
        return play(ShippedRules.scenarioAt(file).isPresent() ? withoutSiteTables : rules, file, one, () -> false)
                .result;
    }

    /** @param observed null if a rule did not return, or the mappings are invalid */
    private record Played(CaseResult result, ObservedChanges observed, Set<String> metrics) {
        boolean hasFailedRule() {
            return result.mismatches().stream().anyMatch(one -> one.list().equals("rule"));
        }
    }

    /** The default routing excuses a failure, unless the site's routing, with its tables and receivers, leaves a critical alert to the log. */
    private CaseResult judge(Played own, Played standard, Supplier<Played> atSite) {
        if (!standard.result.passed()) {
            return own.result.mismatches().size()
                            <= standard.result.mismatches().size()
                    ? own.result
                    : standard.result;
        }
        List<String> unheard = own.observed.criticalNotifiedOnlyIn(standard.observed, missing.get());
        if (!unheard.isEmpty()) {
            Played withTables = atSite.get();
            if (withTables.hasFailedRule()) {
                return withTables.result;
            }
            unheard = withTables.observed.criticalNotifiedOnlyIn(standard.observed, missing.get());
        }
        return unheard.isEmpty()
                ? standard.result
                : own.result.failingOnlyWith(
                        "routing",
                        Text.clean("nobody would hear of the critical alert " + unheard.get(0)
                                + "; route it to a receiver"));
    }

    /** The same case with a receiver for each optional name of the default routes that leads to somebody at the site. */
    private Scenario.Case asAtSite(Scenario.Case one) {
        Map<String, DefaultRoute> routes = new HashMap<>(one.onCall().defaultRoutes());
        Set<String> keepingIncidents = new TreeSet<>(one.pagerDuty());
        for (String name : DefaultRoute.OPTIONAL) {
            if (missing.get().contains(name)) {
                continue;
            }
            if (DefaultRoute.isSelector(name)) {
                routes.put(name, new DefaultRoute(name.equals(DefaultRoute.WITH_WARNINGS), null));
            } else {
                keepingIncidents.add(name);
            }
        }
        return new Scenario.Case(
                one.name(),
                one.line(),
                one.start(),
                one.clusters(),
                one.maintenance(),
                one.onCall().withRouting(routes, one.onCall().zones()),
                keepingIncidents,
                one.timeline());
    }

    /** @throws CancellationException if the case has given way */
    private Played play(RuleSet under, String file, Scenario.Case one, BooleanSupplier giveWay) {
        long began = System.nanoTime();
        AtomicReference<Scenario.TimedAction> current = new AtomicReference<>();
        try {
            Conversion conversion = one.hasTargets() ? conversion(file) : null;
            Played played = threads.run(tracker -> play(under, file, one, conversion, tracker, current, giveWay));
            if (played == null) {
                throw new CancellationException();
            }
            return played;
        } catch (CaseThreads.StuckException | IOException fault) {
            Scenario.TimedAction at = current.get();
            ExpectationMismatch failure = ExpectationMismatch.failed(
                    at == null ? Duration.ZERO : at.at(),
                    at == null ? one.line() : at.line(),
                    fault instanceof IOException ? "mappings" : "rule",
                    Text.clean(fault.getMessage()));
            CaseResult result = new CaseResult(
                    file,
                    one.line(),
                    one.name(),
                    List.of(failure),
                    List.of(),
                    Map.of(),
                    one.length(),
                    Duration.ofNanos(System.nanoTime() - began));
            return new Played(result, null, Set.of());
        }
    }

    private synchronized Conversion conversion(String file) throws IOException {
        if (ShippedRules.scenarioAt(file).isPresent()) {
            return Conversion.shipped();
        }
        if (loaded == null) {
            loaded = site.load();
        }
        return loaded;
    }

    private Played play(
            RuleSet under,
            String file,
            Scenario.Case one,
            Conversion conversion,
            WorkTracker tracker,
            AtomicReference<Scenario.TimedAction> current,
            BooleanSupplier giveWay) {
        long began = System.nanoTime();
        RuleIndex index = indexes.computeIfAbsent(under, RuleIndex::new);
        AddedAlerts added = new AddedAlerts(rules, file);
        ObservedChanges observed = new ObservedChanges(one.start().at(), added::isAdded);
        List<ExpectationMismatch> mismatches = new ArrayList<>();
        Map<String, Long> fired;
        Set<String> metrics;
        try (ScenarioSimulator simulator = new ScenarioSimulator(
                under,
                one.start(),
                recipients(one, under),
                one.pagerDuty(),
                one.clusters(),
                one.maintenance(),
                actions(one),
                observed::add)) {
            Map<String, Long> firedBefore = Map.of();
            for (Scenario.TimedAction action : one.timeline()) {
                if (giveWay.getAsBoolean()) {
                    return null;
                }
                current.set(action);
                WorkTracker.Work work = tracker.begin(one.name(), rules);
                simulator.advance(action.at());
                observed.reach(one.start().at().plus(action.at()));
                if (action.action() instanceof Scenario.Expect expect) {
                    FailureExplanation why = new FailureExplanation(index, simulator, observed, firedBefore);
                    List<ExpectationMismatch> found = compare(why, observed, action, expect);
                    mismatches.addAll(found);
                    firedBefore = simulator.fired();
                    add(observed, action, found.isEmpty() ? "expect" : "failed", "line " + action.line());
                } else {
                    mismatches.addAll(act(simulator, observed, action, conversion));
                }
                tracker.end(work);
            }
            simulator
                    .faults()
                    .forEach((rule, reason) -> mismatches.add(ExpectationMismatch.failed(
                            one.length(), one.line(), "rule", index.title(rule) + " failed: " + Text.clean(reason))));
            fired = simulator.fired();
            metrics = simulator.metrics();
        }
        CaseResult result = new CaseResult(
                file,
                one.line(),
                one.name(),
                mismatches,
                observed.timeline().events(),
                fired,
                one.length(),
                Duration.ofNanos(System.nanoTime() - began));
        return new Played(result, observed, metrics);
    }

    /** Receivers exist that people of the case have; what rules route to a rota goes there only. */
    private Recipients recipients(Scenario.Case one, RuleSet under) {
        OnCallSettings onCall = one.onCall();
        Set<String> all = new TreeSet<>(under.routes().rows().isEmpty() ? receiversOfRules : receivers);
        for (Scenario.TimedAction action : one.timeline()) {
            if (action.action() instanceof Scenario.UseRoutes routes) {
                routes.table()
                        .table()
                        .rows()
                        .forEach(row -> all.addAll(row.target().receivers()));
            }
        }
        if (routesToRota && List.of(rules, withoutExceptions, withoutSiteTables).contains(under)) {
            all.add(DefaultRoute.ROTA);
        }
        all.addAll(under.stepNames());
        all.addAll(one.pagerDuty());
        all.addAll(onCall.defaultRoutes().keySet());
        all.removeAll(onCall.rotas().keySet());
        all.removeAll(onCall.people().keySet());
        onCall.people().values().forEach(contacts -> contacts.forEach(contact -> all.add(contact.receiver())));
        onCall.rotas().values().stream()
                .flatMap(rota -> rota.layers().stream())
                .flatMap(layer -> layer.people().stream())
                .filter(person -> !onCall.people().containsKey(person))
                .forEach(all::add);
        return new Recipients(all, onCall, List.of());
    }

    /** The recovery actions of a case: those that rules need, and those that the case expects. */
    private Set<String> actions(Scenario.Case one) {
        Set<String> actions = new TreeSet<>(rules.recoveryActions());
        for (Scenario.TimedAction action : one.timeline()) {
            if (action.action() instanceof Scenario.Expect expect && expect.recoveries() != null) {
                expect.recoveries().forEach(recovery -> {
                    if (recovery.get("action") instanceof String name) {
                        actions.add(name);
                    }
                });
            }
        }
        return actions;
    }

    private static void add(ObservedChanges observed, Scenario.TimedAction action, String what, String text) {
        observed.timeline().add(action.at(), what, text, action.line());
    }

    private static List<ExpectationMismatch> act(
            ScenarioSimulator simulator, ObservedChanges observed, Scenario.TimedAction action, Conversion conversion) {
        if (action.action() instanceof Scenario.Send send) {
            observed.timeline().sent(action.at(), send);
            simulator.send(send);
        } else if (action.action() instanceof Scenario.Scrape scrape) {
            observed.timeline().scraped(action.at(), scrape);
            simulator.scrape(scrape, conversion);
        } else if (action.action() instanceof Scenario.Respond response) {
            return command(observed, action, response, simulator);
        } else if (action.action() instanceof Scenario.AddSilence silence) {
            add(
                    observed,
                    action,
                    "silence",
                    silence.matchers().stream().map(LabelMatcher::toString).collect(Collectors.joining(" ")));
            simulator.silence(silence);
        } else if (action.action() instanceof Scenario.UseRoutes routes) {
            add(
                    observed,
                    action,
                    "routes",
                    Text.counted(routes.table().table().rows().size(), "row"));
            simulator.useRoutes(routes);
        } else if (action.action() instanceof Scenario.TakeOver shift) {
            add(observed, action, "takeover", shift.person() + " is on call for " + shift.rota());
            simulator.takeOver(shift);
        } else if (action.action() instanceof Scenario.Away away) {
            add(observed, action, "away", away.person() + " is away");
            simulator.away(away);
        } else {
            add(observed, action, "restart", "killed and restored from the store");
            simulator.restart();
        }
        return List.of();
    }

    private static List<ExpectationMismatch> command(
            ObservedChanges observed,
            Scenario.TimedAction action,
            Scenario.Respond response,
            ScenarioSimulator simulator) {
        String name = response.name();
        Map<String, Object> match = response.match();
        List<Alert> open = observed.alerts().stream().filter(Alert::open).toList();
        List<Alert> matching = open.stream()
                .filter(alert -> alert.state() != AlertState.PENDING)
                .filter(alert -> ListComparison.matches(match, ObservedChanges.json(alert)))
                .toList();
        add(observed, action, name, FactText.item(match));
        String problem;
        if (matching.size() == 1) {
            Alert alert = matching.get(0);
            problem = simulator
                    .execute(alert.cluster(), response.command().apply(alert.id()))
                    .reason();
        } else if (matching.isEmpty()) {
            problem = "no open alert matches " + FactText.item(match) + "; "
                    + (open.isEmpty() ? "no alert is open" : "open: " + titles(open));
        } else {
            problem = matching.size() + " open alerts match: " + titles(matching) + "; name node or subject too";
        }
        return problem == null
                ? List.of()
                : List.of(ExpectationMismatch.failed(action.at(), action.line(), name, Text.clean(problem)));
    }

    private static String titles(List<Alert> alerts) {
        return alerts.stream()
                .limit(MAX_ALERTS_NAMED)
                .map(alert -> alert.alertType() + ' ' + alert.subject() + " ("
                        + alert.state().wire() + ')')
                .collect(Collectors.joining(", "));
    }

    private static List<ExpectationMismatch> compare(
            FailureExplanation why, ObservedChanges observed, Scenario.TimedAction action, Scenario.Expect expect) {
        List<ExpectationMismatch> mismatches = new ArrayList<>();
        if (expect.alerts() != null) {
            compare(why, action, "alerts", expect.alerts(), observed.changedAlerts(), mismatches);
            mismatches.removeIf(one -> one.expected() == null && observed.optional(one.got()));
        }
        if (expect.notifications() != null) {
            compare(why, action, "notifications", expect.notifications(), observed.notifications(), mismatches);
        }
        if (expect.delivered() != null) {
            compare(why, action, "delivered", expect.delivered(), observed.delivered(), mismatches);
        }
        if (expect.escalations() != null) {
            compare(why, action, "escalations", expect.escalations(), observed.escalations(), mismatches);
        }
        if (expect.recoveries() != null) {
            compare(why, action, "recoveries", expect.recoveries(), observed.recoveries(), mismatches);
        }
        if (expect.firing() != null) {
            mismatches.addAll(observed.firing().compare(expect.firing(), action, why));
        }
        observed.firing().expected(action.at());
        observed.clear();
        return mismatches;
    }

    private static void compare(
            FailureExplanation why,
            Scenario.TimedAction action,
            String list,
            List<Map<String, Object>> expected,
            List<JsonObject> got,
            List<ExpectationMismatch> mismatches) {
        ListComparison comparison = ListComparison.of(expected, got);
        for (ListComparison.Pair pair : comparison.missing()) {
            mismatches.add(new ExpectationMismatch(
                    action.at(),
                    action.line(),
                    list,
                    pair.expected(),
                    pair.got(),
                    why.missing(list, pair.expected(), pair.got())));
        }
        for (JsonObject extra : comparison.extra()) {
            mismatches.add(
                    new ExpectationMismatch(action.at(), action.line(), list, null, extra, why.extra(list, extra)));
        }
    }
}
