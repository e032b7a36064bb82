package io.tocsin.store.outbox;

import io.tocsin.model.BoundedMap;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Decides who gets the places of a receiver when more is due than it can take, so that a storm delays no unrelated alert. Within a
 * {@linkplain DeliveryPriority severity}:
 *
 * <ol>
 *   <li>What opens an incident, opens it again or raises its severity goes before what repeats an open one.
 *   <li>The types of alerts take turns, and within a type the clusters do. If 300 disks are full and then a database stops, the
 *       database is next, and the disks get every other place while both have more to send.
 *   <li>What is due the longest goes first.
 * </ol>
 *
 * The {@linkplain MergedTriggers triggers of one incident} need one place together. For one {@link DeliveryQueue}.
 */
final class DeliveryTurns {
    /** A type or cluster that is forgotten counts as one that has had no turn yet. */
    private static final int REMEMBERED = 1000;

    /** The number of the latest turn in this storm, by type, and by type and cluster. */
    private final Map<Object, Long> lastTurn = BoundedMap.lastUsed(REMEMBERED);

    private long turns;

    /** The notifications that need one place; the first is the most urgent. */
    private record Place(List<Notification> notifications) {
        Notification first() {
            return notifications.get(0);
        }

        Object type() {
            return first().alert().alertType();
        }

        Object typeInCluster() {
            return List.of(type(), first().alert().cluster());
        }
    }

    /**
     * The notifications that get the next places.
     *
     * @param due all that could be sent now, in the order of {@link DeliveryPriority}
     * @param incidents null unless the receiver keeps incidents
     */
    List<Notification> next(List<Notification> due, int places, IncidentOrder incidents) {
        List<Place> next = placesFor(due, incidents);
        if (due.size() <= places) {
            lastTurn.clear();
        } else {
            next = inOrder(next, incidents).stream().limit(places).toList();
            for (Place place : next) {
                lastTurn.put(place.type(), ++turns);
                lastTurn.put(place.typeInCluster(), turns);
            }
        }
        return next.stream().flatMap(place -> place.notifications.stream()).toList();
    }

    /** Leaves out the triggers that cannot join the first ones of their incident, which therefore have to be sent before them. */
    private static List<Place> placesFor(List<Notification> due, IncidentOrder incidents) {
        List<Place> places = new ArrayList<>();
        Map<String, Place> byIncident = new HashMap<>();
        for (Notification one : due) {
            String incident = incidents == null ? null : MergedTriggers.incidentOf(one);
            Place shared = byIncident.get(incident);
            if (shared == null) {
                Place own = new Place(new ArrayList<>(List.of(one)));
                places.add(own);
                if (incident != null) {
                    byIncident.put(incident, own);
                }
            } else if (shared.notifications.size() < MergedTriggers.MOST
                    && !incidents.isAnsweredBetween(shared.first(), one)) {
                shared.notifications.add(one);
            }
        }
        return places;
    }

    private List<Place> inOrder(List<Place> places, IncidentOrder incidents) {
        Comparator<Place> byRank = Comparator.<Place>comparingInt(place -> DeliveryPriority.of(place.first()))
                // its text may be the reason why it was given up
                .thenComparing(place -> place.first().timesGivenUp() > 1)
                .thenComparing(place -> place.notifications.stream().noneMatch(one -> opens(one, incidents)));
        Map<Place, List<Place>> ranks = new TreeMap<>(byRank);
        places.forEach(
                place -> ranks.computeIfAbsent(place, any -> new ArrayList<>()).add(place));
        UnaryOperator<List<Place>> byCluster = ofType -> inTurns(ofType, Place::typeInCluster, same -> same);
        return ranks.values().stream()
                .flatMap(rank -> inTurns(rank, Place::type, byCluster).stream())
                .toList();
    }

    private static boolean opens(Notification one, IncidentOrder incidents) {
        return DeliveryPlan.triggers(one)
                && (MergedTriggers.opensAgain(one)
                        || one.change() == ChangeKind.RAISED
                        || one.first() && (incidents == null || !incidents.isOpen(one)));
    }

    /**
     * Takes one place of each kind in turn, beginning with the kind whose last turn is the longest ago.
     *
     * @param withinKind orders the places of one kind
     */
    private List<Place> inTurns(
            List<Place> places, Function<Place, Object> kindOf, UnaryOperator<List<Place>> withinKind) {
        Map<Object, List<Place>> kinds = new LinkedHashMap<>();
        places.forEach(place -> kinds.computeIfAbsent(kindOf.apply(place), any -> new ArrayList<>())
                .add(place));
        List<Iterator<Place>> waiting = kinds.keySet().stream()
                .sorted(Comparator.comparingLong(kind -> lastTurn.getOrDefault(kind, 0L)))
                .map(kind -> withinKind.apply(kinds.get(kind)).iterator())
                .toList();
        List<Place> ordered = new ArrayList<>(places.size());
        while (!waiting.isEmpty()) {
            waiting.forEach(kind -> ordered.add(kind.next()));
            waiting = waiting.stream().filter(Iterator::hasNext).toList();
        }
        return ordered;
    }
}
