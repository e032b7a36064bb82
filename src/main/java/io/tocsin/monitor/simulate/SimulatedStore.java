package io.tocsin.monitor.simulate;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.Change;
import io.tocsin.model.Outage;
import io.tocsin.model.Reading;
import io.tocsin.sources.SeenSource;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.store.Transaction;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Keeps in memory what a monitor of one cluster needs to be restored, and nothing else of its transactions. */
public final class SimulatedStore {

    private final Map<String, StoredAlert> open = new HashMap<>();
    private final Map<String, StoredAlert> muted = new HashMap<>();
    private final Map<String, StoredAlert> unreported = new HashMap<>();
    private final Map<String, StoredAlert> recovered = new LinkedHashMap<>();
    private final Map<AlertKey, StoredAlert> interrupted = new LinkedHashMap<>();
    private final Map<AlertKey, StoredAlert> outages = BoundedMap.lastAdded(ClusterSnapshot.MAX_OUTAGES);
    private final Map<AlertKey, Long> lives = new HashMap<>();
    private final Map<String, SeenSource> sources = new TreeMap<>();
    private final Map<String, Reading> readings = new LinkedHashMap<>();
    private final Deque<Alert> resolved = new ArrayDeque<>();
    private List<ClusterSnapshot.Fired> firedBefore = List.of();
    private List<Change> changesBefore = List.of();
    private Map<Integer, byte[]> state = Map.of();
    private long lifeFloor;
    private long epoch = 1;

    /** Replaces all that it holds. */
    public void restore(ClusterSnapshot from) {
        open.clear();
        muted.clear();
        unreported.clear();
        recovered.clear();
        interrupted.clear();
        outages.clear();
        lives.clear();
        sources.clear();
        readings.clear();
        resolved.clear();
        from.open().forEach(life -> open.put(life.alert().id(), life));
        from.muted().forEach(life -> muted.put(life.alert().id(), life));
        from.unreported().forEach(life -> unreported.put(life.alert().id(), life));
        from.recovered().forEach(life -> recovered.put(life.alert().id(), life));
        from.interrupted()
                .forEach(life -> (outlastsTheGap(life) ? outages : interrupted)
                        .put(life.alert().key(), life));
        lives.putAll(from.lives());
        from.sources().forEach(source -> sources.put(source.name(), source));
        from.readings().forEach(reading -> readings.put(reading.key(), reading));
        firedBefore = from.fired();
        changesBefore = from.changes();
        lifeFloor = from.lifeFloor();
        epoch = from.epoch();
        state = from.state();
    }

    /** Replaces the trends, windows and totals. */
    public void saveState(Map<Integer, byte[]> blocks) {
        state = blocks;
    }

    /** Applies a transaction, whatever its epoch. */
    public void commit(Transaction transaction) {
        transaction.changes().forEach(this::commit);
        if (transaction.lifeFloor() > 0) {
            lifeFloor = transaction.lifeFloor();
            lives.values().removeIf(life -> life <= lifeFloor);
        }
        transaction.sources().forEach(source -> sources.put(source.name(), source));
        transaction.gone().forEach(sources::remove);
        transaction.readings().forEach(reading -> readings.put(reading.key(), reading));
        transaction.goneSeries().forEach(readings::remove);
        for (String node : transaction.forgotten()) {
            resolved.removeIf(alert -> node.equals(alert.node()));
            changesBefore = changesBefore.stream()
                    .filter(one -> !node.equals(one.node()))
                    .toList();
            firedBefore =
                    firedBefore.stream().filter(one -> !node.equals(one.node())).toList();
        }
    }

    private void commit(Transaction.Change change) {
        StoredAlert life = change.life();
        Alert alert = life.alert();
        if (!change.discarded() && alert.open()) {
            open.put(alert.id(), life);
        } else {
            open.remove(alert.id());
        }
        if (!change.discarded() && life.mutes()) {
            muted.put(alert.id(), life);
        } else {
            muted.remove(alert.id());
        }
        if (life.unreported()) {
            unreported.put(alert.id(), life);
        } else {
            unreported.remove(alert.id());
        }
        if (!change.discarded() && alert.state() != AlertState.PENDING) {
            lives.merge(alert.key(), life.tracking().life(), Math::max);
            keepInterruption(life);
        }
        // without transitions, an alert that has ended before is stored once more
        if (alert.resolution() != null
                && alert.firedAt() != null
                && !change.transitions().isEmpty()) {
            resolved.addLast(alert);
            forgetInterruptionsOverAt(alert.resolution().at());
            Instant oldest = alert.resolution().at().minus(ClusterSnapshot.RECENT);
            while (!resolved.peekFirst().resolution().at().isAfter(oldest)) {
                resolved.removeFirst();
            }
            recovered.values().removeIf(one -> !one.alert().resolution().at().isAfter(oldest));
            if (!life.tracking().recovery().attempts().isEmpty()) {
                recovered.put(alert.id(), life);
            }
        }
    }

    private void keepInterruption(StoredAlert life) {
        Alert alert = life.alert();
        // an earlier alert of the key is stored once more when its maintenance is reported
        if (life.tracking().life() < lives.get(alert.key())) {
            return;
        }
        interrupted.remove(alert.key());
        outages.remove(alert.key());
        if (outlastsTheGap(life)) {
            outages.put(alert.key(), life);
        } else if (life.mayBeContinued()) {
            interrupted.put(alert.key(), life);
        }
    }

    private static boolean outlastsTheGap(StoredAlert life) {
        return !life.alert().open() && Outage.isAbout(life.alert()) || life.hasEndedUnderAResponse();
    }

    private void forgetInterruptionsOverAt(Instant now) {
        Iterator<StoredAlert> oldest = interrupted.values().iterator();
        while (oldest.hasNext() && !oldest.next().mayBeContinued(now)) {
            oldest.remove();
        }
    }

    /** What a monitor is restored from, as after a crash. */
    public ClusterSnapshot snapshot() {
        Stream<ClusterSnapshot.Fired> firedSince = resolved.stream()
                .map(alert -> new ClusterSnapshot.Fired(
                        alert.key(),
                        alert.node(),
                        alert.firedAt(),
                        alert.severity(),
                        alert.resolution().at()));
        return new ClusterSnapshot(
                epoch,
                open.values().stream().sorted(StoredAlert.OLDEST_FIRST).toList(),
                lives,
                List.copyOf(sources.values()),
                Stream.concat(firedBefore.stream(), firedSince)
                        .sorted(Comparator.comparing(ClusterSnapshot.Fired::at))
                        .toList(),
                muted.values().stream()
                        .sorted(Comparator.comparing(
                                        (StoredAlert life) -> life.tracking().life())
                                .thenComparing(life -> life.alert().id()))
                        .toList(),
                List.copyOf(recovered.values()),
                lifeFloor,
                unreported.values().stream().sorted(StoredAlert.OLDEST_FIRST).toList(),
                state,
                Stream.concat(interrupted.values().stream(), outages.values().stream())
                        .toList(),
                Stream.concat(changesBefore.stream(), resolved.stream().map(Change::of))
                        .filter(Objects::nonNull)
                        .toList(),
                List.copyOf(readings.values()));
    }
}
