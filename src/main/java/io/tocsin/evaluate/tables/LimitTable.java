package io.tocsin.evaluate.tables;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.evaluate.parse.RuleFile;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.model.Limit;
import io.tocsin.model.RuleRef;
import io.tocsin.sources.CounterRate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A limit table: a CSV file among the rules in which each row is a rule. Rows with an error are left out. */
public final class LimitTable {
    @Limit("rows of a limit table")
    private static final int MOST_ROWS = 20_000;

    /** Patterns with the same beginning are tested one after another for each reading. */
    @Limit("rows of a limit table with one metric, direction and severity whose node patterns begin alike")
    private static final int MOST_ALIKE = 1_000;

    /** A new series is tested against each window of its metric. */
    @Limit("windows of a limit table that differ in metric, labels or period")
    private static final int MOST_WINDOWS = 1_000;

    /** Errors of more rows have one cause, which the first of them show. */
    private static final int MOST_ERRORS = 100;

    private final String file;
    private final String family;
    private final List<RuleProblem> problems = new ArrayList<>();
    private final Map<String, LimitRow> rows = new LinkedHashMap<>();

    /** The rows by their {@link LimitRow#group}: of these the first that fits a series applies to it. */
    private final Map<List<Object>, NodeRows> groups = new LinkedHashMap<>();

    /** The rows by what they limit and their direction: the severities of one limit. */
    private final Map<List<Object>, List<LimitRow>> levels = new HashMap<>();

    private final List<ExternalReference> references = new ArrayList<>();

    /** The cells of the column {@code comment}, by the names of their rows. */
    private final Map<String, String> comments = new HashMap<>();

    private final Set<String> metrics = new HashSet<>();
    private final Set<WindowSpec> windows = new HashSet<>();
    private int errors;
    private LimitColumns columns = LimitColumns.PLAIN;
    private boolean header;
    private boolean ended;

    /** Reads the text of a table. Its mistakes are collected as problems, and not thrown. */
    public LimitTable(String file, String text) {
        this.file = file;
        this.family = RuleFile.family(file);
        TableText table = new TableText(file, text);
        table.skippedRows().forEach(this::report);
        Iterator<TableLine> lines = table.lines().iterator();
        while (!ended && lines.hasNext()) {
            read(lines.next());
        }
        if (!header) {
            report(RuleProblem.error(
                    file,
                    1,
                    1,
                    "the table has no header row",
                    "its first row is " + String.join(",", LimitColumns.REQUIRED)));
        } else if (rows.isEmpty() && errors == 0) {
            report(RuleProblem.error(
                            file, 1, 1, "the table has no row below its header", "write one, or delete the file")
                    .asWarning());
        }
    }

    private void read(TableLine written) {
        TableLine line = (columns.allowQuotes() ? written.withQuotesAsText() : written).upTo(columns.size());
        RuleProblem syntaxError = line.syntaxError();
        if (syntaxError != null) {
            header = true;
            report(syntaxError);
        } else if (!header) {
            header = true;
            columns = LimitColumns.of(line, this::report);
            // under another header every row would be wrong
            ended = columns == null;
        } else if (!columns.fit(line)) {
            report(line.wrongSize(columns.size(), "write a decimal point, and put a text with a comma into quotes"));
        } else {
            List<RuleProblem> found = new ArrayList<>();
            LimitRow row = new LimitRowParser(line, columns, found).row();
            found.forEach(this::report);
            if (found.stream().allMatch(RuleProblem::warning)) {
                add(row, line);
            }
        }
        endAtLimits(line);
    }

    private void report(RuleProblem problem) {
        problems.add(problem);
        errors += problem.warning() ? 0 : 1;
    }

    private void endAtLimits(TableLine line) {
        if (rows.size() > MOST_ROWS) {
            report(line.problem(0, "more than " + MOST_ROWS + " rows", "give several nodes one row: node web-*"));
            ended = true;
        } else if (errors >= MOST_ERRORS) {
            report(RuleProblem.error(
                    file, line.number() + 1, 1, "the rows below are not read, after " + MOST_ERRORS + " errors", ""));
            ended = true;
        }
    }

    private void add(LimitRow row, TableLine line) {
        LimitRow duplicate = rows.putIfAbsent(row.rule().name(), row);
        if (duplicate != null) {
            report(line.problem(
                    0,
                    "duplicate row: " + row.rule().name(),
                    "the first is in line " + duplicate.rule().line()));
            return;
        }
        int comment = columns.of(LimitColumns.COMMENT);
        if (comment >= 0 && comment < line.size()) {
            comments.put(row.rule().name(), line.cell(comment));
        }
        checkMetric(row, line);
        if (row.window() != null && windows.add(row.needs().spec()) && windows.size() > MOST_WINDOWS) {
            report(line.problem(
                    columns.of(LimitColumns.WINDOW),
                    "more than " + MOST_WINDOWS + " different windows",
                    "rows with the same metric, labels and period share one"));
            ended = true;
        }
        if (row.runbook() != null) {
            references.add(new ExternalReference(
                    ExternalReference.Kind.RUNBOOK,
                    row.runbook(),
                    file,
                    line.number(),
                    line.text().lastIndexOf(row.runbook()) + 1));
        }
        NodeRows group = groups.computeIfAbsent(row.group(), key -> new NodeRows());
        LimitRow above = group.covering(row);
        if (above != null) {
            report(line.problem(
                    columns.of("node"),
                    "the row has no effect, as line " + above.rule().line() + " matches all its "
                            + (row.labels().text().isEmpty() ? "nodes" : "series"),
                    "write the exception above the general row"));
        }
        if (group.add(row) > MOST_ALIKE) {
            report(line.problem(
                    columns.of("node"),
                    "more than " + MOST_ALIKE + " node patterns of " + row.metric() + " begin with \""
                            + row.node().beginning() + "\"",
                    "name the nodes, or give several patterns one row"));
            ended = true;
        }
        if (row.direction().shown != null) {
            List<LimitRow> others = levels.computeIfAbsent(
                    Arrays.asList(
                            row.alertType(),
                            row.figureName(),
                            row.window(),
                            row.direction().strict(),
                            row.node(),
                            row.labels().matchers()),
                    key -> new ArrayList<>());
            others.forEach(other -> checkOrder(row, other, line));
            others.add(row);
        }
    }

    /** A metric that is nearly called like a figure of the appliance is probably meant to be that one. */
    private void checkMetric(LimitRow row, TableLine line) {
        if (row.metric().equals("up")) {
            String cells = row.direction() == LimitDirection.ABSENT
                    ? ""
                    : ", the window \"failures over 1m\", max and the limit 0";
            report(line.problem(
                            columns.of("metric"),
                            "a target's up becomes a health check and no metric, so this row never sees it",
                            "write the metric health_check with the labels job=JOB" + cells)
                    .asWarning());
        }
        TreeSet<String> typed = LimitDrl.typedMetrics();
        if (metrics.add(row.metric())
                && !typed.contains(row.metric())
                && row.metric().length() > 4) {
            FactTypes.nearest(row.metric(), typed)
                    .ifPresent(near -> report(line.problem(
                                    columns.of("metric"),
                                    "no built-in metric is called " + row.metric()
                                            + ", so it is read as a metric of your own",
                                    "did you mean " + near + "?")
                            .asWarning()));
        }
    }

    /** A warning whose limit lies behind the critical one would never be seen. */
    private void checkOrder(LimitRow row, LimitRow other, TableLine line) {
        boolean otherIsWorse = other.severity().compareTo(row.severity()) > 0;
        LimitRow worse = otherIsWorse ? other : row;
        LimitRow milder = otherIsWorse ? row : other;
        if (worse.crossed(milder.limit()) || worse.limit() == milder.limit()) {
            report(line.problem(
                    columns.of("limit"),
                    milder.severity().wire() + " " + LimitDrl.number(milder.limit()) + " is not before "
                            + worse.severity().wire() + " " + LimitDrl.number(worse.limit()),
                    "the other row is line " + other.rule().line()));
        }
    }

    /** The errors and warnings, row by row. */
    public List<RuleProblem> problems() {
        return problems;
    }

    /** The rows as facts for the rules that evaluate them. */
    public List<LimitGroup> groups() {
        return groups.values().stream().map(LimitGroup::new).toList();
    }

    /** The rows as rules; the text of each is its line. */
    public List<RuleInfo> rules() {
        return rows.values().stream()
                .map(row -> new RuleInfo(
                        row.rule(), family, comments.getOrDefault(row.rule().name(), ""), row.text()))
                .toList();
    }

    /** The types of the alerts that the rows raise, each with the first row that raises it. */
    public Map<String, RuleRef> alertTypes() {
        Map<String, RuleRef> types = new LinkedHashMap<>();
        rows.values().forEach(row -> types.putIfAbsent(row.alertType(), row.rule()));
        return types;
    }

    /**
     * Warns of rows whose nodes all have a row of another table too, one for each metric, direction and severity: an exception
     * applies only within its table.
     */
    public List<RuleProblem> repeatedIn(LimitTable other) {
        List<RuleProblem> repeated = new ArrayList<>();
        groups.forEach((limit, group) -> group.all().stream()
                .filter(row -> other.covering(limit, row) != null)
                .findFirst()
                .ifPresent(row -> repeated.add(RuleProblem.error(
                                file,
                                row.rule().line(),
                                1,
                                other.covering(limit, row).rule().place() + " applies to the same nodes too",
                                "join the tables: only rows of one table exclude one another")
                        .asWarning())));
        return repeated;
    }

    /** The row that applies to all nodes of another table's row; null if there is none, or it has the same name. */
    private LimitRow covering(List<Object> limit, LimitRow row) {
        NodeRows group = groups.get(limit);
        LimitRow covering = group == null ? null : group.covering(row);
        return covering == null || covering.rule().name().equals(row.rule().name()) ? null : covering;
    }

    /**
     * Adds the metrics, nodes and labels that the rows name.
     *
     * @param ofCounters the windows that take the rate of their metric for any rule, and therefore for all
     */
    public void addNames(RowNames names, Set<WindowSpec> ofCounters) {
        for (LimitRow row : rows.values()) {
            boolean takesRate = row.direction() == LimitDirection.ABSENT
                    || row.window() != null && ofCounters.contains(row.needs().spec());
            names.addMetrics(
                    takesRate ? List.of(row.metric(), CounterRate.nameOf(row.metric())) : List.of(row.metric()),
                    row.rule());
            names.addPatterns(
                    row.metric(), RowNames.NODE, row.rule(), row.node().text());
            row.labels().matchers().forEach(matcher -> names.addMatcher(row.metric(), matcher, row.rule()));
        }
    }

    /** The runbooks of the rows. */
    public List<ExternalReference> references() {
        return references;
    }
}
