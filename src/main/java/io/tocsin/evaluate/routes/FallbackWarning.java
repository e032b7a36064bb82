package io.tocsin.evaluate.routes;

import io.tocsin.model.Severity;
import io.tocsin.oncall.DefaultRoute;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the rows of teams that leave their escalation to the shipped rules, although the rota that these name does not exist. */
public final class FallbackWarning {
    /** The name that the shipped rules escalate to first. */
    public static final String ROTA = DefaultRoute.ROTA;

    /** What is wrong with such a row. */
    public static final String WHAT = "the row has no escalate, so its alerts escalate as shipped to \"" + ROTA
            + "\", which is not a rota, person or receiver";

    /** What to do about it. */
    public static final String HINT =
            "write the team's steps in the column escalate, such as \"db-oncall after 15m\", or never;"
                    + " or add oncall.rotas." + ROTA + " to the configuration";

    private FallbackWarning() {}

    /**
     * The warning for one alert, with the place of the row; empty if there is nothing to warn of.
     *
     * @param applying the rows that apply to it
     * @param knows whether a name is that of a receiver, rota or person
     */
    public static Optional<String> of(List<RouteRow> applying, Severity severity, Predicate<String> knows) {
        if (severity == Severity.INFO || knows.test(ROTA) || applying.stream().anyMatch(FallbackWarning::escalates)) {
            return Optional.empty();
        }
        return applying.stream()
                .filter(row -> row.target().notifies())
                .findFirst()
                .map(row -> row.rule().place() + ": " + WHAT + "; " + HINT);
    }

    /** The rows of teams that leave the escalation of some of their alerts to the shipped rules. */
    public static List<RouteRow> rows(RouteTable table) {
        return table.rows().stream()
                .filter(row -> !escalates(row) && row.target().notifies())
                .filter(row -> Stream.of(Severity.WARNING, Severity.CRITICAL)
                        .filter(row.condition().severities()::contains)
                        .anyMatch(severity -> !isEscalatedByOthers(row, severity, table)))
                .toList();
    }

    /** Whether another row that says how to escalate applies whenever this one does. */
    private static boolean isEscalatedByOthers(RouteRow row, Severity severity, RouteTable table) {
        Stream<RouteRow> below = row.continues() ? table.moreGeneralBelow(row).stream() : Stream.empty();
        return Stream.concat(table.moreGeneralAbove(row).stream().filter(RouteRow::continues), below)
                .anyMatch(other -> escalates(other)
                        && other.condition().severities().contains(severity)
                        && (other.condition().hours().isAlways()
                                || other.condition()
                                        .hours()
                                        .equals(row.condition().hours())));
    }

    private static boolean escalates(RouteRow row) {
        return row.target().escalation() != null;
    }
}
