package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.parse.MatcherList;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.routes.EscalationStep;
import io.tocsin.evaluate.routes.RouteRow;
import io.tocsin.evaluate.routes.RowCondition;
import io.tocsin.evaluate.routes.RowHours;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Escalation;
import io.tocsin.model.Limit;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.tracking.GroupKey;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the columns of one line of a table of routes, and reports each that is wrong. */
final class RouteRowParser {
    @Limit("characters of a cell of a table of routes")
    private static final int LONGEST_CELL = 4000;

    private static final int LONGEST_NAME_PART = 100;
    private static final Duration SHIPPED_GROUP_WAIT = Duration.ofSeconds(30);
    private static final Duration LONGEST_GROUP_WAIT = Duration.ofHours(1);
    private static final Duration LONGEST_DELAY = Duration.ofDays(1);
    private static final String NOBODY = "nobody";
    private static final List<String> SEVERITIES = List.of("info", "warning", "critical");
    private static final List<RouteColumn> FIELDS = List.of(RouteColumn.CLUSTER, RouteColumn.NODE, RouteColumn.TYPE);

    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}_.@/-]*");
    private static final Pattern STEP =
            Pattern.compile("(?i)(\\S.*?)(?<!\\s)\\s++after\\s++(\\S++)(?:\\s++every\\s++(\\S++))?");

    /** The matchers of one exception: they end at a semicolon that is not in quotes. */
    private static final Pattern EXCEPTION = Pattern.compile("(?:\"(?:[^\"\\\\]|\\\\.)*+\"?|[^;\"])++");

    private final TableLine line;
    private final Map<RouteColumn, Integer> columns;
    private final List<RuleProblem> problems;

    /** Those of the columns {@code labels} and {@code unless}. */
    private final List<LabelMatcher> written = new ArrayList<>();

    /**
     * For one line.
     *
     * @param columns the position of each column that the table has
     * @param problems gets the errors and warnings of the line
     */
    RouteRowParser(TableLine line, Map<RouteColumn, Integer> columns, List<RuleProblem> problems) {
        this.line = line;
        this.columns = columns;
        this.problems = problems;
    }

    /**
     * The row; null if it has an error.
     *
     * @param unique gives a name that no other row has
     */
    RouteRow row(UnaryOperator<String> unique) {
        RowCondition condition = condition();
        if (cell(RouteColumn.RECEIVERS).isEmpty()) {
            problems.add(problem(RouteColumn.RECEIVERS, "receivers is empty; write names, or nobody"));
        }
        List<String> receivers = read(RouteColumn.RECEIVERS, List.of(), RouteRowParser::receivers);
        List<String> groupBy = read(RouteColumn.GROUP_BY, List.of(), RouteRowParser::groupBy);
        Duration groupWait = read(RouteColumn.GROUP_WAIT, SHIPPED_GROUP_WAIT, cell -> wait(cell, LONGEST_GROUP_WAIT));
        Duration delay = read(RouteColumn.DELAY, Duration.ZERO, cell -> wait(cell, LONGEST_DELAY));
        boolean heartbeat = read(RouteColumn.HEARTBEAT, false, RouteRowParser::yes);
        List<EscalationStep> escalation = read(RouteColumn.ESCALATE, null, RouteRowParser::escalation);
        if (heartbeat
                && (escalation == null
                        || escalation.stream().allMatch(step -> step.every().isZero()))) {
            problems.add(problem(
                            RouteColumn.HEARTBEAT,
                            "heartbeat has no effect, as the row has no reminders; write a step such as"
                                    + " \"NAME after 1m every 1m\" in the column escalate")
                    .asWarning());
        }
        boolean continues = read(RouteColumn.CONTINUE, false, RouteRowParser::yes);
        if (!problems.stream().allMatch(RuleProblem::warning)) {
            return null;
        }
        String name = unique.apply(name(receivers));
        boolean single = cell(RouteColumn.GROUP_BY).equalsIgnoreCase("none");
        return new RouteRow(
                new RuleRef(name, line.file(), line.number()),
                line.text(),
                condition,
                new RowTarget(
                        name,
                        receivers,
                        single ? Duration.ZERO : groupWait,
                        groupBy,
                        escalation,
                        delay,
                        heartbeat,
                        null),
                continues);
    }

    /** Adds the names by which the {@link #row} selects alerts. */
    void addNames(RowNames names, RuleRef row) {
        for (RouteColumn field : FIELDS) {
            String[] values =
                    Arrays.stream(cell(field).split("\\|")).map(String::strip).toArray(String[]::new);
            names.addPatterns("", field == RouteColumn.TYPE ? RowNames.TYPE : field.wire(), row, values);
        }
        written.forEach(matcher -> names.addMatcher("", matcher, row));
    }

    /** {@code alerts with severity critical, team=db go to db-oncall}. */
    private String name(List<String> receivers) {
        List<String> parts = new ArrayList<>();
        for (RouteColumn column : EnumSet.range(RouteColumn.CLUSTER, RouteColumn.HOURS)) {
            if (!cell(column).isEmpty()) {
                parts.add((column == RouteColumn.LABELS ? "" : column.wire() + " ")
                        + cell(column).replace("\"", ""));
            }
        }
        return (parts.isEmpty() ? "all alerts" : "alerts with " + Text.cut(String.join(", ", parts), LONGEST_NAME_PART))
                + " go to "
                + (receivers.isEmpty() ? NOBODY : Text.cut(String.join(", ", receivers), LONGEST_NAME_PART));
    }

    private RowCondition condition() {
        List<LabelMatcher> matchers = new ArrayList<>();
        for (RouteColumn field : FIELDS) {
            matchers.addAll(read(field, List.of(), values -> List.of(field(field, values))));
        }
        matchers.addAll(read(RouteColumn.LABELS, List.of(), cell -> labels(RouteColumn.LABELS, cell)));
        Set<Severity> severities = read(RouteColumn.SEVERITY, Set.of(Severity.values()), RouteRowParser::severities);
        ZoneId zone = read(RouteColumn.ZONE, null, RouteRowParser::zone);
        RowHours hours = read(RouteColumn.HOURS, RowHours.ALWAYS, text -> hours(text, zone));
        try {
            RowCondition condition = RowCondition.of(matchers, severities, hours);
            return read(RouteColumn.UNLESS, condition, cell -> condition.unless(exceptions(cell)));
        } catch (IllegalArgumentException invalid) {
            problems.add(problem(RouteColumn.LABELS, invalid.getMessage()));
            return null;
        }
    }

    private LabelMatcher field(RouteColumn field, String values) {
        if (values.matches("(?>.*?[,=\"]).*|(?>.*?[-_]\\.\\*).*|\\.\\*.*")
                || Arrays.stream(values.split("\\|", -1)).anyMatch(String::isBlank)) {
            throw new IllegalArgumentException(quoted(values) + " is no list of values; write a|b, with * for any"
                    + " characters; matchers and expressions belong in the column labels");
        }
        warn(field, CellSpelling.ofValues(field, values));
        return RowCondition.ofField(field.wire(), values);
    }

    private List<List<LabelMatcher>> exceptions(String cell) {
        return EXCEPTION
                .matcher(cell)
                .results()
                .map(found -> labels(RouteColumn.UNLESS, found.group().strip()))
                .toList();
    }

    private List<LabelMatcher> labels(RouteColumn column, String cell) {
        return MatcherList.parse(cell, (matcher, quoted) -> {
            written.add(matcher);
            if (RowCondition.isAlwaysTrue(matcher)) {
                problems.add(problem(
                                RouteColumn.LABELS,
                                "every alert satisfies " + matcher + ", also one without that label; write "
                                        + matcher.name() + "=~.+ for those that have it, or leave it out")
                        .asWarning());
            }
            if (!quoted) {
                warn(column, CellSpelling.ofMatcher(matcher, cell));
            }
        });
    }

    private static Set<Severity> severities(String cell) {
        Set<Severity> found = EnumSet.noneOf(Severity.class);
        for (String word : cell.toLowerCase(Locale.ROOT).split("(?:(?<!\\s)\\s++)?[|,]\\s*", -1)) {
            if (word.equals("*")) {
                return Set.of(Severity.values());
            }
            if (!SEVERITIES.contains(word)) {
                throw new IllegalArgumentException(
                        quoted(word) + " is unknown" + DidYouMean.hintWithAll(word, SEVERITIES));
            }
            found.add(Severity.valueOf(word.toUpperCase(Locale.ROOT)));
        }
        return found;
    }

    private static ZoneId zone(String cell) {
        try {
            return ZoneId.of(cell);
        } catch (DateTimeException unknown) {
            throw new IllegalArgumentException(
                    quoted(cell) + " is not a time zone; write one such as Europe/Vienna or UTC", unknown);
        }
    }

    private static RowHours hours(String cell, ZoneId zone) {
        RowHours hours = RowHours.parse(cell, zone);
        if (hours.minutes().isEmpty()) {
            throw new IllegalArgumentException("the row never applies, as the hours after not leave none");
        }
        return hours;
    }

    private static List<String> receivers(String cell) {
        return cell.equalsIgnoreCase(NOBODY) ? List.of() : names(cell);
    }

    private static List<String> names(String text) {
        List<String> names = words(text);
        for (String name : names) {
            if (name.equalsIgnoreCase(NOBODY)) {
                throw new IllegalArgumentException("nobody is not allowed here; it stands alone in receivers");
            }
            if (!NAME.matcher(name).matches()) {
                throw notAName(name);
            }
        }
        if (names.isEmpty()) {
            throw notAName(text);
        }
        return names;
    }

    private static IllegalArgumentException notAName(String found) {
        return new IllegalArgumentException(quoted(found)
                + " is not a name; write receivers, rotas or people of the configuration, with spaces between them");
    }

    private static List<String> words(String text) {
        return Arrays.stream(text.split("[\\s,]+"))
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
    }

    /** The alerts of a group always have one cluster, and one type unless the cell says otherwise. */
    private static List<String> groupBy(String cell) {
        List<String> labels = new ArrayList<>(cell.equalsIgnoreCase("none") ? List.of() : words(cell));
        for (String label : labels) {
            if (label.equalsIgnoreCase("none") || !label.matches("[\\p{L}_][^=!~\"|;]*")) {
                throw new IllegalArgumentException(quoted(label)
                        + " is not the name of a label; write names with spaces between them, which may include "
                        + GroupKey.ANY_TYPE + ", or none");
            }
        }
        labels.replaceAll(label -> label.equalsIgnoreCase(GroupKey.ANY_TYPE) ? GroupKey.ANY_TYPE : label);
        if (labels.remove("alertname") && labels.contains(GroupKey.ANY_TYPE)) {
            throw new IllegalArgumentException(
                    "alertname keeps the types apart, and " + GroupKey.ANY_TYPE + " joins them; write one of the two");
        }
        labels.sort(null);
        return labels;
    }

    private static Duration wait(String cell, Duration longest) {
        Duration wait = cell.equals("0") ? Duration.ZERO : Text.duration(cell);
        if (wait.compareTo(longest) > 0) {
            throw new IllegalArgumentException(cell + " is too long; allowed: 0s to " + Text.duration(longest));
        }
        return wait;
    }

    private static List<EscalationStep> escalation(String cell) {
        List<EscalationStep> steps = new ArrayList<>();
        for (String text : cell.equalsIgnoreCase("never") ? new String[0] : cell.split(";", -1)) {
            Matcher step = STEP.matcher(text.strip());
            if (!step.matches() || words(step.group(1)).contains("after")) {
                throw new IllegalArgumentException(quoted(text.strip())
                        + " is not a step; write \"ann after 5m; ann bob after 15m every 15m\", or never");
            }
            Duration every = step.group(3) == null ? Duration.ZERO : Text.duration(step.group(3));
            if (step.group(3) != null && every.compareTo(Escalation.Step.SHORTEST_INTERVAL) < 0) {
                throw new IllegalArgumentException("every " + step.group(3) + " is too often; allowed: 1m or more");
            }
            steps.add(new EscalationStep(names(step.group(1)), Text.duration(step.group(2)), every));
        }
        return steps;
    }

    private static boolean yes(String cell) {
        return switch (cell.toLowerCase(Locale.ROOT)) {
            case "yes", "true" -> true;
            case "no", "false" -> false;
            default -> throw new IllegalArgumentException(quoted(cell) + " is unknown; allowed: yes, no");
        };
    }

    /** The value of a cell; {@code otherwise} if it is empty or, after reporting that, invalid. */
    private <T> T read(RouteColumn column, T otherwise, Function<String, T> reader) {
        String cell = cell(column);
        try {
            // a default row can except what hundreds of others take; the size of the file bounds that
            if (cell.length() > LONGEST_CELL && column != RouteColumn.UNLESS) {
                throw new IllegalArgumentException(cell.length() + " characters; allowed: at most " + LONGEST_CELL);
            }
            return cell.isEmpty() ? otherwise : reader.apply(cell);
        } catch (IllegalArgumentException invalid) {
            problems.add(problem(column, column.wire() + ": " + invalid.getMessage()));
            return otherwise;
        }
    }

    /** Text that is pasted into a spreadsheet often has no-break spaces. */
    private String cell(RouteColumn column) {
        Integer position = columns.get(column);
        return position == null
                ? ""
                : line.cell(position).replaceAll("\\h", " ").strip();
    }

    /** Reports a message of the form {@code what; hint} about a cell that keeps its meaning; nothing for null. */
    private void warn(RouteColumn column, String message) {
        if (message != null) {
            problems.add(problem(column, column.wire() + ": " + message).asWarning());
        }
    }

    /** An error whose message has the form {@code what; hint}, or no hint. */
    private RuleProblem problem(RouteColumn column, String message) {
        String[] parts = message.split("; ", 2);
        return line.problem(columns.getOrDefault(column, 0), parts[0], parts.length > 1 ? parts[1] : "");
    }

    private static String quoted(String found) {
        return '"' + Text.cut(found, 60) + '"';
    }
}
