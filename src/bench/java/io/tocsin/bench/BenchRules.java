package io.tocsin.bench;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Generates rules in the form of the shipped ones, as many as a measurement needs. */
public final class BenchRules {
    /** The number of metrics, and of threshold rules: one per metric. */
    public static final int COUNT = 50;

    /** The names of the metrics. */
    public static final List<String> METRICS =
            IntStream.range(0, COUNT).mapToObj(BenchRules::name).toList();

    static final List<Integer> LADDER_MINUTES = List.of(5, 10, 15);

    private static final String HEADER = """
            package rules;
            import io.tocsin.model.*;
            import java.util.List;
            import static io.tocsin.model.Rules.*;
            """;
    private static final String THRESHOLD = """
            rule "%1$s is above %2$d"
            when
                $m : Metric(name == "%1$s", value > %2$d)
            then
                insertLogical(Finding.of("%1$s_high", $m)
                    .%3$s("%1$s at " + fig($m.value()))
                    .value($m.value()).max(%2$d)
                    .holdFor("%4$s")
                    .runbook("docs/runbooks/%1$s.md"));
            end
            """;
    private static final String WINDOW = """
            rule "the mean of %1$s over %3$s is above %2$d"
            when
                $w : Window(metric == "%1$s", over == "%3$s", mean > %2$d)
            then
                insertLogical(Finding.of("%1$s_high_%3$s", $w).warning("%1$s at " + fig($w.mean())));
            end
            """;

    private static final String ROUTE = """
            rule "every alert%1$s goes to %2$s"
            when
                $a : Alert(state != AlertState.PENDING%3$s)
            then
                insertLogical(new Route($a.id(), "%2$s"));
            end
            """;
    private static final String ESCALATION = """
            rule "alert is not acknowledged on level %1$d"
            when
                $a : Alert(severity == Severity.CRITICAL, state == AlertState.FIRING, level == %1$d)
            then
                insertLogical(new Escalation($a.id(), %2$d, minutes(%3$d), List.of("oncall"), "No acknowledgment after %3$d minutes"));
            end
            """;

    private final TreeMap<String, String> files = new TreeMap<>();

    private BenchRules() {}

    private static String name(int metric) {
        return "figure_" + metric;
    }

    /**
     * The value above which a metric alerts.
     *
     * @param metric its index in {@link #METRICS}
     */
    public static int limit(int metric) {
        return 50 + metric;
    }

    /**
     * One threshold rule per metric.
     *
     * @param severity {@code warning} or {@code critical}
     * @param hold how long the condition must hold, such as {@code 30s}
     */
    public static BenchRules thresholds(String severity, String hold) {
        return thresholds(List.of(severity), hold);
    }

    /** One threshold rule per metric, with these severities in turn. */
    public static BenchRules thresholds(List<String> severities, String hold) {
        return thresholds(COUNT, severities, hold);
    }

    /** Threshold rules for that many metrics; {@link Traffic} has readings of the first {@link #COUNT} only. */
    static BenchRules thresholds(int metrics, List<String> severities, String hold) {
        BenchRules rules = new BenchRules();
        StringBuilder text = new StringBuilder(HEADER);
        for (int i = 0; i < metrics; i++) {
            text.append(THRESHOLD.formatted(name(i), limit(i), severities.get(i % severities.size()), hold));
        }
        rules.files.put("threshold/figures.drl", text.toString());
        return rules;
    }

    /**
     * Adds two rules for each metric, on its mean over five minutes and over an hour.
     *
     * @param prefix of the names of the metrics; empty for those that {@link Traffic} has
     */
    BenchRules windowed(String prefix) {
        StringBuilder text = new StringBuilder(HEADER);
        for (int i = 0; i < COUNT; i++) {
            text.append(WINDOW.formatted(prefix + name(i), limit(i), "5m"));
            text.append(WINDOW.formatted(prefix + name(i), limit(i), "1h"));
        }
        files.put("threshold/windows.drl", text.toString());
        return this;
    }

    /** Marks the limits of the threshold rules, as the default rules do. */
    BenchRules marked() {
        files.compute(
                "threshold/figures.drl",
                (name, text) -> text.replaceAll("value > (\\d+)", "value > limit($1)")
                        .replaceAll("max\\(\\d+\\)", "max(limit())"));
        return this;
    }

    /**
     * Adds exceptions for marked rules with a hold of 30 seconds, which select by node, by wildcard and by a regular expression in
     * turn. They repeat the rules' own values, so that the same readings raise the same alerts as without them.
     */
    BenchRules excepted(int rows) {
        List<String> selectors = List.of("node-%05d,", "node-*%03d,", ",node=~.*-0%04d");
        StringBuilder table = new StringBuilder("alert,node,labels,limit,hold\n");
        for (int row = 0; row < rows; row++) {
            String selector = selectors.get(row % selectors.size()).formatted(row);
            table.append("%s_high,%s,%d,30s\n".formatted(name(row % COUNT), selector, limit(row % COUNT)));
        }
        files.put("site/exceptions.csv", table.toString());
        return this;
    }

    /** Adds a rule that routes every alert to the log. */
    public BenchRules routed() {
        return routed("log");
    }

    /** Adds a rule that routes every alert to a receiver. */
    public BenchRules routed(String receiver) {
        files.put("routing/" + receiver + ".drl", HEADER + ROUTE.formatted("", receiver, ""));
        return this;
    }

    /** Adds a rule that routes the alerts of one monitored cluster to a receiver. */
    public BenchRules routed(String cluster, String receiver) {
        String of = " of " + cluster;
        files.put(
                "routing/" + receiver + ".drl",
                HEADER + ROUTE.formatted(of, receiver, ", cluster == \"" + cluster + "\""));
        return this;
    }

    /** Adds three levels of escalation after {@link #LADDER_MINUTES}. */
    BenchRules laddered() {
        StringBuilder text = new StringBuilder(HEADER);
        for (int level = 0; level < LADDER_MINUTES.size(); level++) {
            text.append(ESCALATION.formatted(level, level + 1, LADDER_MINUTES.get(level)));
        }
        files.put("escalation/ladder.drl", text.toString());
        return this;
    }

    /** Writes the rules as files into a folder. */
    public void write(Path folder) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
    }

    RuleSet compiled() {
        try {
            return RuleSet.of(files);
        } catch (RuleProblems impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
