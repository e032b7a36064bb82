package io.tocsin.monitor.escalation;

import io.tocsin.evaluate.AlertConclusions;
import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.AlertState;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.StoredAlert;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the rows and the steps of rules by which an alert's own route escalates. A leader takes on the steps of its followers. So if 300 sites
 * follow a dead Redis and a rule adds {@code web-lead} to each, that person gets one message, which names the whole fault.
 *
 * @param dependents gives the open alerts that follow one, among others
 */
public record OwnRows(SessionView session, Function<String, List<StoredAlert>> dependents) {
    /** The rows of tables come first. A pending alert has none of either kind. */
    List<RowTarget> of(StoredAlert life) {
        AlertConclusions concluded = session.concluded();
        String id = life.alert().id();
        if (!concluded.hasSteps() || life.alert().state() == AlertState.PENDING) {
            return concluded.targets(id);
        }
        Stream<RowTarget> ofFollowers = dependents.apply(id).stream()
                .filter(one -> id.equals(one.link().leaderId()))
                .flatMap(this::leftToLeader);
        return Stream.concat(concluded.targetsAndSteps(id).stream(), ofFollowers.distinct())
                .toList();
    }

    /** Whether a follower has a step that is not yet in the schedule of its leader. */
    public boolean addsStepTo(StoredAlert leader, StoredAlert follower) {
        EscalationSchedule schedule = leader.tracking().schedule();
        return leftToLeader(follower)
                .map(step -> schedule.row(step.key()))
                .anyMatch(row -> row == null || row.names().isEmpty());
    }

    private Stream<RowTarget> leftToLeader(StoredAlert follower) {
        boolean waits = follower.tracking().group().paused()
                && follower.alert().state() == AlertState.FIRING
                && !follower.tracking().isNormal();
        return waits ? session.concluded().ruleSteps(follower.alert().id()).stream() : Stream.empty();
    }
}
