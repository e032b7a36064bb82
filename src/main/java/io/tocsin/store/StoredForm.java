package io.tocsin.store;

import io.tocsin.model.AlertKey;
import io.tocsin.model.Change;
import io.tocsin.model.Reading;
import io.tocsin.sources.SeenSource;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.json.StoredAlertJson;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Gives a snapshot as a database would return it, for simulations that have none. Alerts are packed and unpacked as in the store,
 * so whatever the store does not keep is lost here too, and no text is the object that a rule once made.
 */
public final class StoredForm {
    private static final PackedLife PACKED = new PackedLife();
    private static final StoredAlertJson JSON = new StoredAlertJson();

    private StoredForm() {}

    /** The snapshot after it was written and read again. Its trends, windows and totals are bytes already. */
    public static ClusterSnapshot of(ClusterSnapshot written) {
        return new ClusterSnapshot(
                written.epoch(),
                lives(written.open()),
                written.lives().entrySet().stream()
                        .collect(Collectors.toMap(one -> key(one.getKey()), Map.Entry::getValue)),
                written.sources().stream().map(StoredForm::source).toList(),
                written.fired().stream().map(StoredForm::fired).toList(),
                lives(written.muted()),
                lives(written.recovered()),
                written.lifeFloor(),
                lives(written.unreported()),
                written.state(),
                lives(written.interrupted()),
                written.changes().stream().map(StoredForm::change).toList(),
                written.readings().stream()
                        .map(one -> (Reading) JSON.telemetry(JSON.telemetry(one)))
                        .toList());
    }

    private static List<StoredAlert> lives(List<StoredAlert> lives) {
        return lives.stream().map(life -> PACKED.life(PACKED.pack(life))).toList();
    }

    private static SeenSource source(SeenSource source) {
        return new SeenSource(
                text(source.node()),
                text(source.check()),
                time(source.lastSeen()),
                source.silent(),
                source.ttlMillis(),
                source.transientNodesId(),
                SourceLabelsJson.read(SourceLabelsJson.write(source.labels())));
    }

    private static ClusterSnapshot.Fired fired(ClusterSnapshot.Fired one) {
        return new ClusterSnapshot.Fired(
                key(one.key()), text(one.node()), time(one.at()), one.severity(), time(one.ended()));
    }

    private static Change change(Change one) {
        return new Change(text(one.alertId()), text(one.alertType()), text(one.node()), one.at(), text(one.message()));
    }

    private static AlertKey key(AlertKey key) {
        return new AlertKey(text(key.cluster()), text(key.alertType()), text(key.subject()));
    }

    private static String text(String text) {
        return text == null ? null : new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    private static Instant time(Instant time) {
        return time == null ? null : MicrosColumn.at(MicrosColumn.of(time));
    }
}
