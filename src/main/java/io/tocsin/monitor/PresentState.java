package io.tocsin.monitor;

import io.tocsin.evaluate.StateBlocks;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What another monitor needs to go on in the place of a present one, as a new owner does after a takeover.
 *
 * @param snapshot alerts, sources, trends, windows and totals
 * @param readings the newest of each series, to be put first
 */
public record PresentState(ClusterSnapshot snapshot, List<Telemetry> readings) {
    public PresentState {
        readings = List.copyOf(readings);
    }

    /** The state of a monitor. */
    public static PresentState of(ClusterMonitor monitor) {
        return new PresentState(
                snapshot(monitor).withState(monitor.saved().state().copy()),
                new ArrayList<>(monitor.session().readings()));
    }

    /** The alerts, sources and lasting readings of a monitor. */
    public static ClusterSnapshot snapshot(ClusterMonitor monitor) {
        List<StoredAlert> open = monitor.registry().openLives().stream()
                .sorted(StoredAlert.OLDEST_FIRST)
                .toList();

        List<ClusterSnapshot.Fired> fired = new ArrayList<>();
        monitor.session()
                .eachFiring((key, node, at) -> fired.add(new ClusterSnapshot.Fired(key, node, at, null, null)));
        return new ClusterSnapshot(
                        monitor.epoch(),
                        open,
                        monitor.registry().lifeNumbers(),
                        monitor.session().sources().all(),
                        fired,
                        monitor.registry().mutedLives(),
                        List.of(),
                        monitor.registry().lifeFloor(),
                        monitor.parts().notifications.unreportedLives())
                .withInterrupted(continuable(monitor))
                .withChanges(monitor.parts().changes.all())
                .withReadings(monitor.parts()
                        .webhookKeys
                        .addAllTo(monitor.parts()
                                .replicas
                                .addAllTo(monitor.saved()
                                        .events()
                                        .addAllTo(monitor.saved().lasting().all()))));
    }

    /** As {@link ClusterSnapshot#interrupted}. */
    private static List<StoredAlert> continuable(ClusterMonitor monitor) {
        Map<AlertKey, StoredAlert> lives = new LinkedHashMap<>();
        monitor.parts()
                .outages
                .endedAlerts()
                .forEach(life -> lives.put(life.alert().key(), life));
        monitor.parts()
                .endedPlaces
                .alerts()
                .forEach(life -> lives.put(life.alert().key(), life));
        monitor.registry()
                .continuableLives()
                .forEach(life -> lives.put(life.alert().key(), life));
        return List.copyOf(lives.values());
    }

    /**
     * The same by a clock that has jumped: holds, quiet times, escalations and times to live last as long as planned.
     *
     * @param by how far the clock has jumped, negative for back
     * @param now the time after the jump
     */
    public PresentState afterJump(Duration by, Instant now) {
        return new PresentState(
                MovedInstants.afterJump(snapshot, by, now).withState(StateBlocks.shifted(snapshot.state(), by)),
                readings.stream()
                        .map(one -> (Telemetry) MovedInstants.afterJump((Reading) one, by, now))
                        .toList());
    }
}
