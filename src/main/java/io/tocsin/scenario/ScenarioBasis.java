package io.tocsin.scenario;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.cache.TextDigest;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.ReadMetrics;
import io.tocsin.evaluate.tables.LimitGroup;
import io.tocsin.evaluate.tables.LimitRow;
import io.tocsin.model.Statistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies all in a rule set that can decide whether a scenario passes. A default scenario runs without the site's tables of routes and
 * exceptions, and a row of a limit table cannot match without a reading of its metric, unless it asks for the absence of one.
 */
final class ScenarioBasis {
    private final String ofDefaults;
    private final String ofOthers;
    private final List<Row> rows;

    /** @param stem begins the names of all readings that it can judge; empty if it needs none */
    private record Row(String stem, String text) {}

    /** @param receivers those that a default scenario has under these rules */
    ScenarioBasis(RuleSet rules, String receivers) {
        Map<String, String> texts = new TreeMap<>(rules.texts());
        texts.keySet().removeIf(RuleFolder::isTable);
        ReadMetrics read = rules.readMetrics();
        texts.put("(metrics)", read.all() + " " + new TreeSet<>(read.names()));
        texts.put("(receivers)", receivers);
        ofDefaults = TextDigest.of(texts);
        ofOthers = rules.hash();
        rows = rules.limits().stream()
                .flatMap(group -> group.rows().stream().map(row -> new Row(stem(group), describe(row))))
                .toList();
    }

    /** The text of a line means something else below another header, so this also has the cells that its name leaves out. */
    private static String describe(LimitRow row) {
        return Stream.of(
                        row.rule().file(),
                        row.rule().name(),
                        row.text(),
                        row.limit(),
                        row.clear(),
                        row.hold(),
                        row.runbook(),
                        row.work())
                .map(String::valueOf)
                .collect(Collectors.joining(" "));
    }

    /** A row may name a counter, whose readings are called {@code x_per_second}. */
    private static String stem(LimitGroup group) {
        return group.absence() || group.metric().equals(Statistics.HEALTH_CHECK)
                ? ""
                : group.metric().replaceFirst("_(total|per_second)$", "");
    }

    /**
     * Equal under two rule sets if a scenario that passes at its first run under the one does so under the other.
     *
     * @param file the path of the scenario
     * @param metrics those of the readings that its cases send
     */
    String of(String file, Set<String> metrics) {
        if (ShippedRules.scenarioAt(file).isEmpty()) {
            return ofOthers;
        }
        return digest(rows.stream()
                .filter(row -> row.stem.isEmpty() || metrics.stream().anyMatch(name -> name.startsWith(row.stem))));
    }

    /** The same for all default scenarios, whatever they send. */
    String ofAllDefaults() {
        return digest(rows.stream());
    }

    private String digest(Stream<Row> applying) {
        return TextDigest.of(Map.of(ofDefaults, applying.map(Row::text).collect(Collectors.joining("\n"))));
    }
}
