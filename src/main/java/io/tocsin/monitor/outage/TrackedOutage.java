package io.tocsin.monitor.outage;

import io.tocsin.evaluate.exceptions.AppliedExceptions;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Incident;
import io.tocsin.model.Outage;
import io.tocsin.model.Severity;
import io.tocsin.tracking.OutageResponse;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** The servers of one outage, and what is known about it between two {@linkplain OutageReview reviews}. */
final class TrackedOutage {
    /** They are lost within a minute, and each may have been last heard up to half a minute before it died. */
    static final Duration TOGETHER = Duration.ofSeconds(90);

    /** Once half of its servers are back and no further one has followed for so long, the rest are a problem of their own. */
    private static final Duration RETURNS_ARE_OVER = Duration.ofMinutes(5);

    /** So many servers make an outage; a reload can change that. */
    final IntSupplier fewest;

    final AlertKey key;
    final String name;
    final SortedSet<String> servers = new TreeSet<>();
    final SortedSet<String> down = new TreeSet<>();

    /** The servers that have left it in its present wave, because their loss has got worse than what people were shown. */
    final Set<String> stillDown = new HashSet<>();

    /** When each server was last heard, also those that are back. */
    private final NavigableSet<Map.Entry<Instant, String>> times =
            new TreeSet<>(Map.Entry.<Instant, String>comparingByKey().thenComparing(Map.Entry.comparingByValue()));

    /** When each server became part of it, as far as that is known. */
    private final Map<String, Instant> joinedAt = new HashMap<>();

    Instant began;

    /** Until when a return of a flapping outage may take to reach the size of an outage; null unless one is awaited. */
    Instant returnExpectedUntil;

    /** Null before the first review. */
    Severity severity;

    /** Since when no server has been as severe as {@link #severity}; null while one is. */
    Instant milderSince;

    /** Null if they have to be worked out again. */
    List<String> sharedLabels;

    int clusterSize;

    /** The size that its stored alert names, as nothing tells a web site from a server right after a restart; null for none. */
    Integer storedClusterSize;

    boolean answering = true;
    final Set<String> parts = new HashSet<>();
    String cause;

    /** Whether it has got servers since the last review, which its {@link #cause} may not explain. */
    boolean hasGrown;

    /** Whether the last review found it ongoing. */
    boolean wasOngoing;

    /** How many servers the last review found down, and since when that has been so. */
    private int foundDown;

    private Instant foundDownSince;

    /** Whether it has ended although enough of its servers for an outage stay down. */
    private boolean leavesRest;

    Instant reviewedAt = Instant.MIN;

    /** When it is reviewed next; null if only a change of its servers or its alert calls for that. */
    Instant due;

    /** The acknowledgements and silences that stood when they were last looked at. */
    List<OutageResponse> responses = List.of();

    /** Whether its alert has changed since then. A silence has to be recorded before its servers change. */
    boolean mayHaveNewResponse;

    /** The ids of the alerts that must not be its consequences, as they stand for servers that it has left out. */
    Set<String> causesOfOthers = Set.of();

    /** Whether its alert has escalated, and its own route has not responded. */
    boolean escalates;

    /** Its last alert, once that has resolved; null before. */
    StoredAlert resolved;

    /** Whether it was restored between two waves, so that {@link #began} is that of one which is over. */
    private boolean isBetweenWaves;

    TrackedOutage(AlertKey key, IntSupplier fewest) {
        this.fewest = fewest;
        this.key = key;
        this.name = key.subject();
    }

    /** The outage of a stored alert. None of its servers counts as down yet. */
    static TrackedOutage of(StoredAlert life, IntSupplier fewest) {
        Alert alert = life.alert();
        TrackedOutage outage = new TrackedOutage(alert.key(), fewest);
        outage.began = Outage.beganOf(alert);
        outage.severity = AppliedExceptions.ruleSeverity(alert);
        // a response covers what the message has said, and a death is news after any other wording
        outage.answering = Outage.isAnswering(alert);
        outage.servers.addAll(alert.namedNodes());
        outage.servers.addAll(Outage.returnedOf(alert));
        outage.storedClusterSize =
                alert.symptom().context().get("cluster_size") instanceof Number size ? size.intValue() : null;
        outage.responses = life.tracking().responses();
        outage.isBetweenWaves = life.tracking().isNormal();
        return outage;
    }

    /** When its present wave began, in whole seconds as its alert stores it; null between two waves, and while a return is uncertain. */
    Instant wave() {
        return isOngoing() && returnExpectedUntil == null && !isBetweenWaves
                ? began.truncatedTo(ChronoUnit.SECONDS)
                : null;
    }

    /**
     * Until when a further death can be the rest of its present wave; null unless that has one and has fired.
     *
     * @param life its open alert; null if it has none
     */
    Instant waveEnd(StoredAlert life) {
        return life == null || life.alert().firedAt() == null || wave() == null
                ? null
                : Collections.max(List.of(wave(), life.alert().firedAt())).plus(Incident.ONE_OUTAGE);
    }

    /** Whether a cause that explains some of the servers that were lost together explains them as a whole. */
    static boolean isExplained(int explained, int all, int fewest) {
        return explained * 2 > all && all - explained < fewest;
    }

    /** An outage of five does not end with the first server that is back, as the other four would then be four messages. */
    boolean isOngoing() {
        return returnExpectedUntil != null
                || !leavesRest && (down.size() >= fewest.getAsInt() || down.size() * 2 > servers.size());
    }

    /** Ends it if, say, 280 of 300 servers are back. Nobody would otherwise be told of the 20, as it is acknowledged by then. */
    void followReturns(Instant now) {
        if (foundDownSince == null || foundDown != down.size()) {
            foundDown = down.size();
            foundDownSince = now;
        }
        if (returnExpectedUntil == null && isOngoing() && foundDown * 2 <= servers.size()) {
            Instant end = foundDownSince.plus(RETURNS_ARE_OVER);
            leavesRest = !end.isAfter(now);
            reviewBy(leavesRest ? null : end);
        }
    }

    /**
     * Whether a node that was last heard at an instant belongs to it. With a size of five, that needs four of its servers nearby, so an outage grows while
     * servers keep dying at that pace, but a rolling reboot does not prolong it.
     */
    boolean admits(Instant lastHeard) {
        return isOngoing()
                && !times.isEmpty()
                && !lastHeard.isBefore(lastNeeded(times.iterator()).minus(TOGETHER))
                && !lastHeard.isAfter(lastNeeded(times.descendingIterator()).plus(TOGETHER))
                && !lastHeard.isAfter(times.first().getKey().plus(Incident.ONE_OUTAGE));
    }

    private Instant lastNeeded(Iterator<Map.Entry<Instant, String>> entries) {
        Instant time = null;
        for (int i = 1; i < fewest.getAsInt() && entries.hasNext(); i++) {
            time = entries.next().getKey();
        }
        return time;
    }

    /** Whether a server became part of it after an instant, in whole microseconds as messages and the store have them. */
    boolean hasJoinedAfter(String node, Instant at) {
        return joinedAt.containsKey(node)
                && joinedAt.get(node).truncatedTo(ChronoUnit.MICROS).isAfter(at);
    }

    /** Forgets that some servers were ever part of it. */
    void exclude(Set<String> nodes) {
        Stream.of(servers, down, joinedAt.keySet()).forEach(all -> all.removeAll(nodes));
        times.removeIf(time -> nodes.contains(time.getValue()));
        sharedLabels = null;
    }

    void add(String node, Instant lastHeard, Instant at) {
        joinedAt.putIfAbsent(node, at);
        servers.add(node);
        down.add(node);
        times.add(Map.entry(lastHeard, node));
        hasGrown = true;
        sharedLabels = null;
        if (returnExpectedUntil != null && times.size() >= fewest.getAsInt()) {
            confirm();
        }
    }

    /** Forgets when its servers were lost the last time, as they are being lost again. */
    void expectReturn(Instant until) {
        times.clear();
        stillDown.clear();
        milderSince = null;
        leavesRest = false;
        foundDownSince = null;
        returnExpectedUntil = until;
    }

    /** Makes it the outage of the servers that are down now. Until then, it says what it said the last time. */
    private void confirm() {
        returnExpectedUntil = null;
        isBetweenWaves = false;
        storedClusterSize = null;
        servers.retainAll(down);
        joinedAt.keySet().retainAll(down);
        began = times.first().getKey();
        severity = null;
        answering = true;
    }

    /** Has it reviewed by an instant at the latest; null changes nothing. */
    void reviewBy(Instant at) {
        due = due == null || at != null && at.isBefore(due) ? at : due;
    }
}
