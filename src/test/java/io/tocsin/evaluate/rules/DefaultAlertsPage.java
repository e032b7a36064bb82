package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.parse.RuleFile;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.tables.LimitRow;
import io.tocsin.evaluate.tables.RaisedAlert;
import io.tocsin.model.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the page of the manual that lists the default alerts, from the rules and from the pages that the drills have saved. */
final class DefaultAlertsPage {
    private static final String INTRODUCTION = """
            # Default alerts

            These are the alerts that the default rules raise, by their folder in `rules/`. A rule does nothing until its metrics arrive,
            and `./tocsin targets` shows [which are watched](../guides/node-exporter.md#what-is-watched) on each of your targets. Each name leads to
            its runbook. To change a limit, a hold or a severity, write a [limit exception](rules/exceptions.md). Alerts that Tocsin passes on
            from other systems, and those that it raises about itself without a rule, are not listed.

            A time in brackets is the hold, for which the condition must last. *Proved on* says how we know that the alert works:

            * **real program**: a drill broke the program itself. The build plays what its exporter said through the rules. For a fault
              of a machine, such as a broken disk, the real exporter read a copy of `/proc` and `/sys` in which we wrote the fault.
            * **written page**: the build plays a page of metrics that we wrote, so a real exporter may differ from it.
            * **no drill**: no page of an exporter is played for it. It has only the scenarios and tests of its rule.

            This page is [generated from the rules](../development/tests.md#the-list-of-default-alerts).
            """;

    private static final Pattern ALERT = Pattern.compile("(?m)^# alert: (\\S+) (\\S+)");

    private final RuleFiles rules;
    private final Map<String, LimitRow> rows = new HashMap<>();
    private final Map<String, RuleOutline> outlines = new HashMap<>();

    /** The severities that were proved, by the type of the alert. */
    private final Map<String, Set<String>> recorded;

    private final Map<String, Set<String>> written;

    /** @param drills the text of each file of pages */
    DefaultAlertsPage(RuleFiles rules, List<String> drills) {
        this.rules = rules;
        rules.limits()
                .forEach(
                        group -> group.rows().forEach(row -> rows.put(row.rule().name(), row)));
        rules.outlines().forEach(rule -> outlines.put(rule.info().ref().name(), rule));
        recorded = proved(drills, "# recorded:");
        written = proved(drills, "# written:");
    }

    private static Map<String, Set<String>> proved(List<String> drills, String mark) {
        return drills.stream()
                .filter(text -> text.lines().anyMatch(line -> line.startsWith(mark)))
                .flatMap(text -> ALERT.matcher(text).results())
                .collect(Collectors.groupingBy(
                        line -> line.group(1).replaceFirst(".*(_work_stopped|_replica_stalled)$", "*$1"),
                        Collectors.mapping(line -> line.group(2), Collectors.toCollection(TreeSet::new))));
    }

    String markdown() {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        rules.raised().stream()
                .filter(alert -> opens(alert) || raises(alert))
                .sorted(Comparator.comparing(RaisedAlert::alertType)
                        .thenComparing(RaisedAlert::severity, Comparator.nullsLast(Comparator.naturalOrder()))
                        .thenComparing(alert -> alert.rule().line()))
                .collect(Collectors.groupingBy(
                        alert -> RuleFile.family(alert.rule().file()),
                        TreeMap::new,
                        Collectors.groupingBy(this::name, LinkedHashMap::new, Collectors.toList())))
                .forEach((folder, alerts) -> {
                    page.append("\n## rules/" + folder
                            + "\n\n| Alert | Severity and condition | Proved on |\n|---|---|---|\n");
                    alerts.forEach((name, ways) ->
                            page.append("| %s | %s | %s |\n".formatted(name, conditions(ways), proof(ways))));
                });
        return page.toString();
    }

    /** A rule that needs an alert of its own type only keeps that open. */
    private boolean opens(RaisedAlert alert) {
        RuleOutline rule = outlines.get(alert.rule().name());
        return rule == null || !rule.continuesAlert(alert.alertType());
    }

    /** Such a rule is listed all the same if it alone gives the alert a higher severity, after a hold of its own. */
    private boolean raises(RaisedAlert alert) {
        return alert.severity() != null
                && alert.hold() != null
                && !alert.hold().isZero()
                && rules.raised().stream()
                        .filter(other -> other.alertType().equals(alert.alertType()) && opens(other))
                        .allMatch(other ->
                                other.severity() != null && other.severity().compareTo(alert.severity()) < 0);
    }

    /** The type of an alert, as a link to its runbook. */
    private String name(RaisedAlert alert) {
        LimitRow row = rows.get(alert.rule().name());
        String runbook = row == null ? runbook(alert) : row.runbook();
        String name = "`" + alert.alertType() + "`";
        return runbook == null ? name : "[" + name + "](" + runbook.replaceFirst("^docs/", "../") + ")";
    }

    /** A line for each severity. A figure that the condition before has named is "it", as in "critical: it is above 97". */
    private String conditions(List<RaisedAlert> ways) {
        Map<String, List<String>> bySeverity = new LinkedHashMap<>();
        String named = null;
        for (RaisedAlert alert : ways) {
            LimitRow row = rows.get(alert.rule().name());
            String figure = row == null ? null : figure(row);
            String condition = row == null
                    ? alert.rule().name() + (alert.limit() == null ? "" : ", limit " + Text.number(alert.limit()))
                    : (figure.equals(named) ? "it" : figure) + comparison(row);
            bySeverity
                    .computeIfAbsent(severity(alert), severity -> new ArrayList<>())
                    .add(condition.replace("|", "\\|") + hold(alert.hold()));
            named = figure;
        }
        return bySeverity.entrySet().stream()
                .map(line -> "**" + line.getKey() + ":** " + String.join("; or ", line.getValue()))
                .collect(Collectors.joining("<br>"));
    }

    private static String severity(RaisedAlert alert) {
        return alert.severity() == null ? "varies" : alert.severity().wire();
    }

    private String runbook(RaisedAlert alert) {
        return outlines.get(alert.rule().name()).right().findings().stream()
                .filter(finding -> finding.raises(alert.alertType()))
                .findFirst()
                .map(finding -> finding.first(".runbook"))
                .map(call -> call.argument(0).code().startsWith("runbookOf(")
                        ? "docs/runbooks/component.md"
                        : call.argument(0).literal())
                .orElse(null);
    }

    private static String figure(LimitRow row) {
        String figure = row.figureName();
        return figure.substring(0, figure.length() - row.metric().length()) + "`" + row.metric() + "`"
                + (row.labels().text().isEmpty() ? "" : " with `" + row.labels().text() + "`")
                + (row.node().text().equals("*") ? "" : " on `" + row.node().text() + "`")
                + (row.window() == null ? "" : " over " + row.window().over());
    }

    private static String comparison(LimitRow row) {
        String limit = row.limitText();
        return switch (row.direction()) {
            case MAX -> " is above " + limit;
            case MIN -> " is below " + limit;
            case EQUALS -> " is " + limit;
            case AT_LEAST -> " is at least " + limit;
            case AT_MOST -> " is at most " + limit;
            case NOT_EQUALS -> " is not " + limit;
            case ABSENT -> " does not arrive";
        };
    }

    private static String hold(Duration hold) {
        return hold == null ? " (varies)" : hold.isZero() ? "" : " (" + Text.duration(hold) + ")";
    }

    /** A type that was proved with only some of its severities names those. */
    private String proof(List<RaisedAlert> ways) {
        String type = ways.get(0).alertType();
        Set<String> severities = ways.stream().map(DefaultAlertsPage::severity).collect(Collectors.toSet());
        Set<String> real = recorded.getOrDefault(type, Set.of());
        Set<String> onPage = new TreeSet<>(written.getOrDefault(type, Set.of()));
        onPage.removeAll(real);
        List<String> proofs = new ArrayList<>();
        if (!real.isEmpty()) {
            proofs.add("real program" + asSome(real, severities));
        }
        if (!onPage.isEmpty() && !real.containsAll(severities)) {
            proofs.add("written page" + asSome(onPage, severities));
        }
        return proofs.isEmpty() ? "no drill" : String.join("; ", proofs);
    }

    private static String asSome(Set<String> proved, Set<String> severities) {
        return proved.containsAll(severities) ? "" : ", as " + String.join(" and ", proved);
    }
}
