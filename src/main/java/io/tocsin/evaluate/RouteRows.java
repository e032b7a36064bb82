package io.tocsin.evaluate;

import io.tocsin.evaluate.routes.OutageRouting;
import io.tocsin.evaluate.routes.RouteTable;
import io.tocsin.evaluate.routes.RowHours;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.evaluate.routes.RowSettings;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Applies the tables of routes to the open alerts of a session: when an alert changes, and when hours begin or end on which the
 * rows of some alert depend. Readings do not concern it.
 */
final class RouteRows {
    private final Conclusions conclusions;
    private final Function<String, List<Map<String, String>>> labelsOfNode;
    private RowSettings settings;

    /** The hours that were asked for since {@link #reapply}. */
    private final Map<RowHours, HoursState> hours = new HashMap<>();

    private RouteTable table;

    /** When the first of these hours begins or ends. */
    private Instant nextChange = Instant.MAX;

    private record HoursState(boolean inside, Instant until) {}

    RouteRows(
            RouteTable table,
            Conclusions conclusions,
            Function<String, List<Map<String, String>>> labelsOfNode,
            ZoneId zone) {
        this.labelsOfNode = labelsOfNode;
        this.table = table;
        this.conclusions = conclusions;
        this.settings = RowSettings.in(zone);
    }

    /** Another table counts from the next {@link #reapply} on. */
    void use(RouteTable other) {
        table = other;
    }

    /** Other settings count from the next {@link #reapply} on. */
    void use(RowSettings other) {
        settings = other;
    }

    RowSettings settings() {
        return settings;
    }

    /** Concludes what the rows say about the latest revision of an alert; one that is pending or over has no rows. */
    void apply(Alert alert, long now) {
        if (table.rows().isEmpty()) {
            return;
        }
        RowRouting routing = alert.open() && alert.state() != AlertState.PENDING ? routing(alert, now) : null;
        if (conclusions.alerts().route(alert.id(), routing) && routing != null) {
            routing.targets().forEach(target -> conclusions.countFiring(target.rule(), now));
        }
    }

    /** Null if the alert is routed as if there were no table. */
    private RowRouting routing(Alert alert, long now) {
        RowRouting ofOutage = OutageRouting.concerns(alert)
                ? OutageRouting.of(
                        alert, table, settings, labelsOfNode, asked -> include(asked, Instant.ofEpochMilli(now)))
                : null;
        if (ofOutage != null) {
            return ofOutage;
        }
        List<RowTarget> targets = targets(alert, now);
        if (targets.isEmpty()) {
            return null;
        }
        List<Alert> sets = alert.perLabelSet();
        return sets.size() > 1
                ? new RowRouting(
                        alert,
                        targets,
                        sets.stream().map(one -> targets(one, now)).toList())
                : new RowRouting(alert, targets);
    }

    private List<RowTarget> targets(Alert alert, long now) {
        return settings.targets(table.applyingTo(alert, asked -> include(asked, Instant.ofEpochMilli(now))));
    }

    private boolean include(RowHours asked, Instant now) {
        HoursState state = hours.get(asked);
        if (state == null || !now.isBefore(state.until)) {
            state = new HoursState(asked.include(now, settings), asked.nextChange(now, settings));
            hours.put(asked, state);
            nextChange = state.until.isBefore(nextChange) ? state.until : nextChange;
        }
        return state.inside;
    }

    /** When to {@link #reapply}, milliseconds since 1970; {@link Long#MAX_VALUE} for never. */
    long nextChange() {
        return hours.isEmpty() ? Long.MAX_VALUE : nextChange.toEpochMilli();
    }

    /** Applies the rows to all open alerts again. */
    void reapply(AlertFacts alerts, long now) {
        hours.clear();
        nextChange = Instant.MAX;
        alerts.each(alert -> apply(alert, now));
    }
}
