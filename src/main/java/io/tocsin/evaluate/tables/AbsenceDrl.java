package io.tocsin.evaluate.tables;

import static io.tocsin.evaluate.tables.LimitDrl.quoted;

import io.tocsin.model.Text;
import java.util.List;
import java.util.Map;

/** The DRL for rows with the direction {@code absent}, as {@link LimitDrl} has it for the others. */
final class AbsenceDrl {
    /** The third keeps an alert open after its node has been silent for so long that it is no longer known. */
    static final List<String> NAMES = List.of(
            "a row expects its metric from the node that it names",
            "a row expects its metric from a known node",
            "a row expects its metric from the node of its alert",
            "the metric that a row expects is missing",
            "the alert of a missing metric stays while pages are skipped");

    private static final String RULES = """
            rule "%1$s"
            when
                $l : LimitGroup(absence)
                $c : ExpectedMetric.Cluster()
                $e : ExpectedMetric() from $l.expectedOfNamedNodes($c)
            then
                insertLogical($e);
            end
            rule "%2$s"
            when
                $l : LimitGroup(absence)
                $c : ExpectedMetric.Cluster()
                $s : Source(check == null, $l.expects($c, node))
            then
                insertLogical($l.expected($c, $s.node()));
            end
            rule "%3$s"
            when
                $l : LimitGroup(absence, $type : alertType)
                $c : ExpectedMetric.Cluster()
                $a : Alert(alertType == $type, $l.expects($c, node))
            then
                insertLogical($l.expected($c, $a.node()));
            end
            rule "%4$s"
            when
                $e : ExpectedMetric($n : node)
                not Reading(metric != null, fresh, node == $n, $e.isMetBy(this))
                not HealthCheck(pagesSkipped, fresh, node == $n)
            then
                insertLogical($e.finding());
            end
            rule "%5$s"
            when
                $e : ExpectedMetric($n : node)
                exists HealthCheck(pagesSkipped, fresh, node == $n)
                exists Alert(state != AlertState.PENDING, node == $n, $e.isReportedBy(this))
                not Reading(metric != null, fresh, node == $n, $e.isMetBy(this))
            then
                insertLogical($e.finding());
            end
            """;

    private static final String OF_ROW = """
            /** Stands for %s while its node is known. */
            rule "%s"
            when
                $r : Source(check == null%s, $n : node)
                not %s, node == $n, fresh)
                not HealthCheck(pagesSkipped, fresh, node == $n)
            then
                insertLogical(Finding.of("%s", $n).subject($r.name() + %s)
                    .%s(%s)
                    %s);
            end
            """;

    private AbsenceDrl() {}

    /** The rules that evaluate all such rows; empty if there are none. */
    static String rules(List<LimitGroup> groups) {
        return groups.stream().anyMatch(LimitGroup::absence) ? RULES.formatted(NAMES.toArray()) : "";
    }

    /**
     * The rule that a row stands for.
     *
     * @param nodes the constraints on its nodes, each after a comma
     * @param readings the pattern of its readings, without the closing bracket
     */
    static String of(LimitRow row, String nodes, String readings) {
        Map<String, String> labels = ExpectedMetric.labels(row);
        String calls = new AddedLabels(labels).calls()
                + row.optionCalls()
                + ".holdFor(" + quoted(Text.duration(row.hold())) + ")"
                + (row.runbook() == null ? "" : ".runbook(" + quoted(row.runbook()) + ")");
        return OF_ROW.formatted(
                row.rule().place(),
                row.rule().name(),
                nodes,
                readings,
                row.alertType(),
                quoted("/" + ExpectedMetric.series(row)),
                row.severity().wire(),
                row.message(false)
                        .drl(
                                row,
                                "",
                                false,
                                name -> name.equals("node") ? "$n" : quoted(labels.getOrDefault(name, ""))),
                calls);
    }
}
