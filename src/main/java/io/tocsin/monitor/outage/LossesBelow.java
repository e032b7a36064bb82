package io.tocsin.monitor.outage;

import io.tocsin.evaluate.SessionView;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Outage;
import io.tocsin.tracking.StoredAlert;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The alerts that stand behind one about several lost servers, such as {@code nodes_down} or {@code nodes_silent}. No reading is under
 * such an alert itself, so these say whether a person may resolve it. If it ended alone, each of them would be notified.
 *
 * @param all the alerts that say its servers are lost, and all that it holds back, also through others; in the order of their ids
 * @param restating those of them that only say the same for one server or one rack, and so are resolved with it. A degraded array is not
 *     among them, as that person has not been told of it
 */
public record LossesBelow(List<StoredAlert> all, List<StoredAlert> restating) {
    /**
     * Finds them. Both lists are empty for any other alert. One whose problem is gone stands for no server, so it has only the first signs
     * of its return.
     *
     * @param open an open alert by its id; null if there is none
     */
    public static LossesBelow of(StoredAlert several, SessionView session, Function<String, StoredAlert> open) {
        Alert alert = several.alert();
        if (!Outage.isAbout(alert) && !NodeLosses.isAboutSeveral(alert)) {
            return new LossesBelow(List.of(), List.of());
        }
        if (several.tracking().isNormal()) {
            return new LossesBelow(signsOfReturn(alert, session, open), List.of());
        }
        Set<String> servers = new HashSet<>(session.nodesOf(alert));
        // a large outage lists its latest servers only after a moment
        session.concluded().consequences(alert.id()).stream()
                .map(open)
                .filter(life -> life != null && NodeLosses.isLoss(life.alert().alertType()) && isHeldBack(life.alert()))
                .forEach(life -> servers.add(life.alert().node()));
        Map<String, StoredAlert> found = new TreeMap<>();
        servers.stream()
                .flatMap(node -> session.alertsAbout(node).stream())
                .map(open)
                .filter(life -> life != null
                        && NodeLosses.isLoss(life.alert().alertType())
                        && life.alert().state() != AlertState.PENDING)
                .forEach(life -> found.put(life.alert().id(), life));
        Deque<String> causes = new ArrayDeque<>(found.keySet());
        causes.add(alert.id());
        while (!causes.isEmpty()) {
            String cause = causes.poll();
            session.concluded().consequences(cause).stream()
                    .filter(id -> !id.equals(alert.id()))
                    .map(open)
                    .filter(Objects::nonNull)
                    .filter(life -> isHeldBack(life.alert())
                            && found.putIfAbsent(life.alert().id(), life) == null)
                    .forEach(life -> causes.add(life.alert().id()));
        }
        List<StoredAlert> restating = found.values().stream()
                .filter(life -> restates(life.alert(), servers))
                .toList();
        return new LossesBelow(List.copyOf(found.values()), restating);
    }

    /** The alerts about the checks of its servers, unless the loss of that server is known, and so pages without it. */
    private static List<StoredAlert> signsOfReturn(
            Alert several, SessionView session, Function<String, StoredAlert> open) {
        return session.nodesOf(several).stream()
                .map(node -> session.alertsAbout(node).stream()
                        .map(open)
                        .filter(life -> life != null && NodeLosses.matters(life.alert()))
                        .toList())
                .filter(lives -> lives.stream()
                        .noneMatch(life -> NodeLosses.isLoss(life.alert().alertType()) && NodeLosses.isPresent(life)))
                .flatMap(List::stream)
                .sorted(Comparator.comparing(life -> life.alert().id()))
                .toList();
    }

    private static boolean isHeldBack(Alert alert) {
        return alert.suppression() != null && alert.suppression().isByAlert();
    }

    private static boolean restates(Alert alert, Set<String> servers) {
        return alert.node() == null
                ? Outage.isAbout(alert) || NodeLosses.isAboutSeveral(alert)
                : NodeLosses.matters(alert) && servers.contains(alert.node());
    }
}
