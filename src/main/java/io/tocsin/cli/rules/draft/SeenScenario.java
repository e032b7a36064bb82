package io.tocsin.cli.rules.draft;

import io.tocsin.cli.rules.tune.CaseWriter;
import io.tocsin.display.RuleInfo;
import io.tocsin.model.Limit;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.record.Excerpt;
import io.tocsin.record.MetricExcerpt;
import io.tocsin.record.ReadingSelection;
import io.tocsin.replay.ReplayedAlert;
import io.tocsin.scenario.ScenarioRunner;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Writes what a trial has shown as a scenario. For each rule, it has a case in which its latest alert fires, and one with a group,
 * node or series that it reads, for which none does. Only cases that pass are written.
 */
final class SeenScenario {
    private static final Duration MARGIN = Duration.ofMinutes(2);
    private static final int MAX_ATTEMPTS = 3;
    private static final String QUIET = "usual readings raise no ";

    @Limit("characters of a case that try --save writes")
    private static final int MAX_CASE = 40_000;

    @Limit("rules for which try --save writes cases")
    private static final int MAX_RULES = 10;

    private final TriedRules rules;
    private final List<MetricExcerpt> clusters;
    private final ReadingSelection selection;
    private final ScenarioRunner runner;

    /** @param subject of the alert that has to fire; null if none of the type may */
    private record Case(
            Excerpt excerpt, Predicate<Reading> series, Instant from, Instant until, String type, String subject) {}

    SeenScenario(TriedRules rules, List<MetricExcerpt> clusters) {
        this.rules = rules;
        this.clusters = clusters;
        this.selection = rules.needs().selection();
        this.runner = new ScenarioRunner(rules.all());
    }

    /** The cases for the rules of an answer, each as an item of YAML. */
    List<String> cases(List<ReplayedAlert> fired, Consumer<String> notes) {
        Map<String, String> byName = new LinkedHashMap<>();
        Set<String> allTypes = new TreeSet<>();
        for (RuleInfo rule : rules.shown().stream().limit(MAX_RULES).toList()) {
            String name = rule.ref().name();
            List<ReplayedAlert> own = fired.stream()
                    .filter(alert -> alert.reasons().stream()
                            .anyMatch(one -> one.rule().name().equals(name)))
                    .sorted(Comparator.comparing(ReplayedAlert::firedAt).reversed())
                    .toList();
            Set<String> types = new TreeSet<>(TriedRules.alertTypes(rule, rules.all()));
            own.stream().limit(1).forEach(alert -> types.add(alert.key().alertType()));
            byName.computeIfAbsent(
                    name,
                    title ->
                            firstPassing(title, own.stream().limit(MAX_ATTEMPTS).flatMap(this::firing)));
            if (!byName.containsKey(name) && !types.isEmpty()) {
                notes.accept("the scenario has no case in which \"" + name + "\" fires, as "
                        + (own.isEmpty() ? "it has not" : "no small set of readings shows that"));
            }
            types.forEach(type ->
                    byName.computeIfAbsent(QUIET + type, title -> firstPassing(title, quiet(rule, type, fired))));
            allTypes.addAll(types);
        }
        allTypes.stream()
                .filter(type -> !byName.containsKey(QUIET + type))
                .forEach(type -> notes.accept("the scenario has no case in which " + type
                        + " stays quiet, as no small set of readings shows that; add one with does_not_fire"));
        if (rules.shown().size() > MAX_RULES) {
            notes.accept("the scenario has cases only for the first " + MAX_RULES + " of "
                    + rules.shown().size() + " rules");
        }
        return List.copyOf(byName.values());
    }

    /** With the series that the rules have matched, with those of the node, and with all. */
    private Stream<Case> firing(ReplayedAlert alert) {
        Excerpt excerpt = clusters.stream()
                .map(MetricExcerpt::excerpt)
                .filter(one -> one.cluster().equals(alert.key().cluster()))
                .findFirst()
                .orElseThrow();
        return Stream.<Predicate<Reading>>of(
                        one -> alert.reasons().stream().anyMatch(reason -> reason.reads(one.key())),
                        one -> Objects.equals(one.node(), alert.last().node()),
                        one -> true)
                .map(series -> new Case(
                        excerpt,
                        series,
                        alert.since().minus(rules.needs().lookBack()).minus(MARGIN),
                        alert.firedAt().plus(MARGIN),
                        alert.key().alertType(),
                        alert.key().subject()));
    }

    /** The last minutes of some series that the rule reads. */
    private Stream<Case> quiet(RuleInfo rule, String type, List<ReplayedAlert> fired) {
        QuietSeries quiet = new QuietSeries(
                rules,
                rule,
                fired.stream()
                        .filter(alert -> alert.key().alertType().equals(type))
                        .toList());
        Duration hold = fired.stream()
                .map(alert -> Duration.between(alert.since(), alert.firedAt()))
                .max(Comparator.naturalOrder())
                .orElse(MARGIN);
        return clusters.stream().map(MetricExcerpt::excerpt).flatMap(excerpt -> {
            Instant from =
                    excerpt.to().minus(rules.needs().lookBack()).minus(hold).minus(MARGIN);
            Map<String, Reading> series = new LinkedHashMap<>();
            for (Telemetry one : excerpt.readings()) {
                if (one instanceof Reading reading
                        && selection.includes(one)
                        && !one.receivedAt().isBefore(from)) {
                    series.put(reading.key(), reading);
                }
            }
            return quiet.among(series.values(), MAX_ATTEMPTS)
                    .map(keys -> new Case(excerpt, one -> keys.contains(one.key()), from, excerpt.to(), type, null));
        });
    }

    private String firstPassing(String name, Stream<Case> candidates) {
        return candidates
                .flatMap(one -> Stream.of(false, true).map(exact -> text(name, one, exact)))
                .filter(this::passes)
                .findFirst()
                .orElse(null);
    }

    private String text(String name, Case one, boolean exact) {
        List<Telemetry> readings = one.excerpt.readings().stream()
                .filter(any -> any instanceof Reading reading
                        && selection.includes(reading)
                        && one.series.test(reading)
                        && !any.receivedAt().isAfter(one.until))
                .toList();
        if (readings.isEmpty()) {
            return null;
        }
        Instant begin =
                Collections.max(List.of(one.from, readings.get(0).receivedAt())).truncatedTo(ChronoUnit.SECONDS);
        CaseWriter writer = new CaseWriter(one.excerpt.header(), readings, begin, exact, true);
        Instant end = one.until.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        String type = writer.redacted(one.type);
        return writer.item(
                writer.redacted(name),
                one.subject == null
                        ? writer.expect(null, end, "does_not_fire", type, null, null)
                        : writer.expect(null, end, "fires", type, writer.redacted(one.subject), null));
    }

    private boolean passes(String item) {
        return item != null && item.length() <= MAX_CASE && CaseWriter.passes(runner, file(List.of(item)));
    }

    /** The text of a file with some cases. */
    static String file(List<String> cases) {
        return "description: real readings, as tocsin try has seen them\ncases:\n" + String.join("", cases);
    }
}
