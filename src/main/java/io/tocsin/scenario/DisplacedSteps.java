package io.tocsin.scenario;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.routes.FallbackWarning;
import io.tocsin.evaluate.stuck.WorkTracker;
import io.tocsin.model.Alert;
import io.tocsin.model.Escalation;
import io.tocsin.model.Finding;
import io.tocsin.model.Reading;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Text;
import io.tocsin.model.Total;
import io.tocsin.model.Trend;
import io.tocsin.model.Window;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.simulate.ClusterSimulator;
import io.tocsin.oncall.Recipients;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Plays an alert for each escalation rule of a site, and warns of the names that it reaches late or never, because another rule comes first. All
 * conclusions {@code new Escalation(…)} about an alert share one level and one clock, so a reminder every three minutes keeps the default
 * escalation from ever waiting its five.
 */
public final class DisplacedSteps {
    /** A Wednesday morning, so that the warnings do not depend on when somebody checks. */
    private static final Instant START = Instant.parse("2026-01-07T10:00:00Z");

    private static final Duration FOLLOWED_FOR = Duration.ofDays(1);
    private static final int MOST_LEVELS = 40;

    private static final Pattern FACT = Pattern.compile("\\b([A-Z]\\w++)\\s*+\\(");
    private static final String REMEDY =
            "conclude Escalation.step($a).to(\"NAME\").after(\"10m\"), which keeps its own time, and leave out any condition on level";

    private final RuleSet rules;
    private final ClusterSimulator simulator;
    /** When each name was first notified. */
    private final Map<String, Instant> reached = new HashMap<>();
    /** By the name of a rule, the first time that its escalation was put off or withdrawn. */
    private final Map<String, Loss> losses = new LinkedHashMap<>();

    /** @param by the rule or row that has escalated instead */
    private record Loss(Planned planned, String by) {}

    private record Planned(List<String> names, Instant due) {}

    private DisplacedSteps(RuleSet rules, ClusterSimulator simulator) {
        this.rules = rules;
        this.simulator = simulator;
    }

    /** Whether a rule of the site escalates in a way that depends on the level. Without such a rule, nothing is played. */
    public static boolean mayCompete(RuleInfo rule) {
        return concern(rule)
                && (rule.text().contains("level") || RightSide.of(rule.text()).first("new Escalation") != null);
    }

    private static boolean concern(RuleInfo rule) {
        return rule.text().contains("Escalation")
                && !rule.text().contains("@fallback")
                && RightSide.of(rule.text()).escalates();
    }

    /** The warnings, each at the site's rule that has to change. Blocks. */
    public static List<RuleProblem> warnings(RuleSet rules, CaseThreads threads) {
        Map<String, RuleProblem> byPlace = new TreeMap<>();
        Set<List<Object>> played = new HashSet<>();
        Set<String> tried = ConcurrentHashMap.newKeySet();
        for (RuleInfo rule :
                rules.rules().stream().filter(DisplacedSteps::mayCompete).toList()) {
            SampleAlerts samples = new SampleAlerts(rules, rule);
            try {
                for (Finding sample : samples.findings()) {
                    if (played.add(List.of(samples.cluster(), sample))) {
                        threads.run(tracker -> play(rules, samples.cluster(), sample, tried, tracker))
                                .forEach(one -> byPlace.putIfAbsent(one.file() + ":" + one.line(), one));
                    }
                }
                if (!tried.contains(rule.ref().name()) && asksForReadings(rule)) {
                    String what =
                            "this escalation asks for a reading, so it was not tried; another rule may take its level first";
                    byPlace.putIfAbsent(rule.ref().place(), warning(rule.ref(), what, REMEDY));
                }
            } catch (CaseThreads.StuckException | RuntimeException fault) {
                byPlace.put(
                        rule.ref().place(),
                        warning(
                                rule.ref(),
                                "this escalation was not tried: " + fault.getMessage(),
                                "try it with ./tocsin route test"));
            }
        }
        return List.copyOf(byPlace.values());
    }

    private static boolean asksForReadings(RuleInfo rule) {
        return FACT.matcher(rule.text())
                .results()
                .map(name -> FactTypes.type(name.group(1)))
                .anyMatch(type -> type != null
                        && Stream.of(Reading.class, Window.class, Trend.class, Total.class)
                                .anyMatch(read -> read.isAssignableFrom(type)));
    }

    /** @param tried takes the names of the rules that have planned an escalation for the sample */
    private static List<RuleProblem> play(
            RuleSet rules, String cluster, Finding sample, Set<String> tried, WorkTracker tracker) {
        WorkTracker.Work work = tracker.begin("an escalation", rules);
        Set<String> receivers = new HashSet<>(rules.routedReceivers());
        rules.routes().rows().forEach(row -> receivers.addAll(row.target().names()));
        receivers.add(FallbackWarning.ROTA + Recipients.NEXT);
        try (ClusterSimulator simulator =
                ClusterSimulator.forSample(rules, cluster, receivers, ZoneOffset.UTC, START)) {
            simulator.assume(sample, START);
            DisplacedSteps trial = new DisplacedSteps(rules, simulator);
            simulator.monitor().openAlerts().stream()
                    .filter(alert -> alert.alertType().equals(sample.alertType()))
                    .forEach(alert -> trial.follow(alert.id(), tried));
            return trial.warnings(sample);
        } finally {
            tracker.end(work);
        }
    }

    private void follow(String alertId, Set<String> tried) {
        ClusterMonitor monitor = simulator.monitor();
        Map<String, Planned> before = Map.of();
        while (monitor.registry().life(alertId) != null) {
            simulator.commit();
            Alert alert = monitor.registry().life(alertId).alert();
            Map<String, Planned> after = new TreeMap<>();
            monitor.routing()
                    .nextEscalations(alertId, monitor.now())
                    .forEach((next, rule) -> after.putIfAbsent(
                            rule, new Planned(next.to(), alert.levelSince().plus(next.after()))));
            tried.addAll(after.keySet());
            compare(before, after, monitor.registry().lastEscalations(alertId));
            before = after;
            Instant next = alert.nextEscalationAt();
            if (next == null
                    || !next.isAfter(monitor.now())
                    || next.isAfter(START.plus(FOLLOWED_FOR))
                    || alert.level() >= MOST_LEVELS) {
                return;
            }
            monitor.advance(next);
        }
    }

    private void compare(Map<String, Planned> before, Map<String, Planned> after, Map<Escalation, String> taken) {
        taken.keySet()
                .forEach(one -> one.to()
                        .forEach(name ->
                                reached.putIfAbsent(name, simulator.monitor().now())));
        before.forEach((rule, planned) -> {
            if (!taken.isEmpty() && !taken.containsValue(rule) && !planned.equals(after.get(rule))) {
                losses.putIfAbsent(
                        rule, new Loss(planned, taken.values().iterator().next()));
            }
        });
    }

    private List<RuleProblem> warnings(Finding sample) {
        Map<String, Set<String>> unreached = new LinkedHashMap<>();
        Map<String, String> reasons = new HashMap<>();
        losses.forEach((rule, loss) -> {
            boolean isOwn = isOwn(rule);
            String blamed = isOwn ? rule : loss.by;
            List<String> names = loss.planned.names.stream()
                    .filter(name -> reached.getOrDefault(name, Instant.MAX).isAfter(loss.planned.due))
                    .toList();
            if (!names.isEmpty() && isOwn(blamed) && !rules.isRouteRow(rules.rule(rule))) {
                unreached.computeIfAbsent(blamed, any -> new LinkedHashSet<>()).addAll(names);
                reasons.putIfAbsent(
                        blamed,
                        isOwn
                                ? rules.ref(loss.by).place() + " takes the next level before this rule does"
                                : "this rule takes the next level before "
                                        + rules.ref(rule).place() + " does");
            }
        });
        return unreached.entrySet().stream()
                .map(one -> warning(
                        rules.ref(one.getKey()),
                        "an alert of severity " + sample.severity().wire() + " loses its step to "
                                + Text.clean(String.join(", ", one.getValue())) + ", as "
                                + reasons.get(one.getKey()),
                        REMEDY))
                .toList();
    }

    private boolean isOwn(String rule) {
        return concern(rules.rule(rule))
                && !simulator.monitor().session().concluded().isFallback(rule);
    }

    private static RuleProblem warning(RuleRef rule, String what, String hint) {
        return new RuleProblem(rule.file(), rule.line(), 1, what, hint, true);
    }
}
