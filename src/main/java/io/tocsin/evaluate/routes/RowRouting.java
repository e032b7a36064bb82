package io.tocsin.evaluate.routes;

import io.tocsin.model.Alert;
import io.tocsin.model.Route;
import io.tocsin.model.Severity;
import io.tocsin.silence.MatcherSet;
import io.tocsin.tracking.GroupKey;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the rows that apply to an alert conclude about it, and which conclusions of the shipped rules they replace.
 *
 * @param alert the alert, in the revision that the rows were applied to
 * @param targets of these rows; at least one, except for an {@linkplain OutageRouting outage} that is left to its teams
 * @param sets the same for each label set of the alert; a set that no row applies to is routed as if there were no table
 */
public record RowRouting(Alert alert, List<RowTarget> targets, List<List<RowTarget>> sets) {
    /** The receiver that gets every alert and notifies no one. */
    public static final String LOG = "log";

    /** For an alert with one set of labels. */
    public RowRouting(Alert alert, List<RowTarget> targets) {
        this(alert, targets, List.of(targets));
    }

    /** Equal if the conclusions are, whatever else has changed in the alert. */
    @Override
    public boolean equals(Object other) {
        return other instanceof RowRouting that
                && alert.id().equals(that.alert.id())
                && alert.severity() == that.alert.severity()
                && alert.labels().equals(that.alert.labels())
                && sets.equals(that.sets);
    }

    @Override
    public int hashCode() {
        return alert.id().hashCode();
    }

    /**
     * Whether the shipped routes hold too: the alert is critical and the rows reach only the log, without saying {@code nobody}.
     *
     * @param reaches whether a name leads to a receiver at present
     */
    public boolean keepsShippedRoutes(Predicate<String> reaches) {
        for (List<RowTarget> set : sets) {
            if (set.isEmpty() || reachNoOne(set, reaches)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the alert is critical, and none of the people in the rows and their steps can be reached. A channel of the team does
     * not make up for that, as it wakes no one.
     *
     * @param deserted whether names lead to people who cannot be reached, and to no one who can
     */
    public boolean wakesNoOne(Predicate<Collection<String>> deserted) {
        return alert.severity() == Severity.CRITICAL
                && sets.stream()
                        .anyMatch(set -> deserted.test(set.stream()
                                .flatMap(row -> row.names().stream())
                                .toList()));
    }

    private boolean reachNoOne(List<RowTarget> targets, Predicate<String> reaches) {
        if (alert.severity() != Severity.CRITICAL) {
            return false;
        }
        boolean nobody = false;
        boolean missing = false;
        for (RowTarget target : targets) {
            nobody |= target.receivers().isEmpty();
            for (String name : target.receivers()) {
                if (!name.equals(LOG)) {
                    if (reaches.test(name)) {
                        return false;
                    }
                    missing = true;
                }
            }
        }
        return missing || !nobody;
    }

    /**
     * Whether the shipped escalation stands in for the steps of the rows: the alert {@linkplain #keepsShippedRoutes keeps the
     * shipped routes}, and no step reaches more than the log either. {@code never} has no steps, so it holds.
     */
    public boolean needsShippedEscalation(Predicate<String> reaches) {
        return sets.stream().allMatch(set -> stepsReachNoOne(set, reaches));
    }

    /** Whether the shipped escalation counts: for some label set no row says how to escalate, or its steps reach no one. */
    public boolean keepsShippedEscalation(Predicate<String> reaches) {
        return sets.stream().anyMatch(set -> !escalate(set) || stepsReachNoOne(set, reaches));
    }

    /** The receivers, rotas and people of the rows that leave their escalation to the shipped rules. */
    public Stream<String> withShippedSteps() {
        return sets.stream()
                .filter(set -> !escalate(set))
                .flatMap(List::stream)
                .flatMap(row -> row.receivers().stream());
    }

    private boolean stepsReachNoOne(List<RowTarget> targets, Predicate<String> reaches) {
        if (!reachNoOne(targets, reaches)) {
            return false;
        }
        List<String> names = targets.stream()
                .flatMap(target -> target.steps().stream())
                .flatMap(step -> step.to().stream())
                .toList();
        return !names.isEmpty() && names.stream().noneMatch(name -> !name.equals(LOG) && reaches.test(name));
    }

    /** Whether one of some rows says how to escalate, so that the shipped escalation does not count. */
    public static boolean escalate(List<RowTarget> targets) {
        return targets.stream().anyMatch(target -> target.escalation() != null);
    }

    /** Visits the routes, each with the name of its row. */
    public void eachRoute(BiConsumer<Route, String> visitor) {
        for (RowTarget target : targets) {
            String group = group(target);
            for (String name : target.receivers()) {
                Duration wait = name.equals(LOG) ? Duration.ZERO : target.groupWait();
                visitor.accept(new Route(alert.id(), name, wait, group), target.rule());
            }
        }
    }

    private String group(RowTarget target) {
        String spansTypes = target.groupBy().contains(GroupKey.ANY_TYPE) ? GroupKey.ANY_TYPE : "";
        return target.groupBy().isEmpty()
                ? ""
                : spansTypes
                        + target.groupBy().stream()
                                .filter(label -> !label.equals(GroupKey.ANY_TYPE))
                                .map(label -> label + "=" + MatcherSet.label(alert, label))
                                .toList()
                                .toString();
    }
}
