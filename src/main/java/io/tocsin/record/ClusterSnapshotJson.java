package io.tocsin.record;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.ARRAY;
import static io.tocsin.record.SettingsCodec.map;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Change;
import io.tocsin.model.Reading;
import io.tocsin.model.Severity;
import io.tocsin.platform.json.OrEmpty;
import io.tocsin.platform.json.Required;
import io.tocsin.sources.SeenSource;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.store.SourceLabelsJson;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.json.StoredAlertJson;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The JSON of a {@link RecordingEntry.Opened} entry: the state of a monitor and the texts of its rules. */
record ClusterSnapshotJson(
        @Required long epoch,
        List<AlertTexts> open,
        List<AlertTexts> muted,
        @OrEmpty List<AlertTexts> recovered,
        @OrEmpty List<AlertTexts> unreported,
        @OrEmpty List<AlertTexts> interrupted,
        @OrEmpty List<Map<String, Object>> changes,
        @OrEmpty List<String> readings,
        List<CountJson> lives,
        long lifeFloor,
        List<SourceJson> sources,
        List<FiredJson> fired,
        @Required Map<String, String> texts) {
    private static final StoredAlertJson STORED = new StoredAlertJson();

    /** The stored texts of an alert. */
    record AlertTexts(String alert, String tracking, String because) {
        static AlertTexts of(StoredAlert life) {
            return new AlertTexts(
                    Redaction.alertOrReasons(life, STORED.alert(life.alert())),
                    Redaction.tracking(life, STORED.tracking(life.tracking())),
                    Redaction.alertOrReasons(life, STORED.because(life.because())));
        }

        StoredAlert life() {
            return new StoredAlert(STORED.alert(alert), STORED.tracking(tracking), STORED.because(because));
        }
    }

    @JsonFormat(shape = ARRAY)
    record CountJson(
            String alertType, String subject, @Required long life) {}

    record SourceJson(
            String node,
            String check,
            @Required Instant lastSeen,
            @Required boolean silent,
            @Required long ttlMs,
            int transience,
            String labels) {
        static SourceJson of(SeenSource one) {
            return new SourceJson(
                    one.node(),
                    one.check(),
                    one.lastSeen(),
                    one.silent(),
                    one.ttlMillis(),
                    one.transientNodesId(),
                    SourceLabelsJson.write(one.labels()));
        }

        SeenSource source() {
            return new SeenSource(node, check, lastSeen, silent, ttlMs, transience, SourceLabelsJson.read(labels));
        }
    }

    /** In recordings of earlier versions, it ends after {@code at}. */
    @JsonFormat(shape = ARRAY)
    record FiredJson(
            String alertType,
            String subject,
            String node,
            @Required Instant at,
            Severity severity,
            Instant ended) {
        static FiredJson of(ClusterSnapshot.Fired one) {
            return new FiredJson(
                    one.key().alertType(), one.key().subject(), one.node(), one.at(), one.severity(), one.ended());
        }

        ClusterSnapshot.Fired fired(String cluster) {
            return new ClusterSnapshot.Fired(new AlertKey(cluster, alertType, subject), node, at, severity, ended);
        }
    }

    static ClusterSnapshotJson of(RecordingEntry.Opened opened) {
        ClusterSnapshot snapshot = opened.snapshot();
        return new ClusterSnapshotJson(
                snapshot.epoch(),
                map(snapshot.open(), AlertTexts::of),
                map(snapshot.muted(), AlertTexts::of),
                map(snapshot.recovered(), AlertTexts::of),
                map(snapshot.unreported(), AlertTexts::of),
                map(snapshot.interrupted(), AlertTexts::of),
                map(snapshot.changes(), Change::encode),
                map(snapshot.readings(), one -> STORED.telemetry(Redaction.telemetry(one))),
                map(
                        snapshot.lives().entrySet(),
                        one -> new CountJson(
                                one.getKey().alertType(), one.getKey().subject(), one.getValue())),
                snapshot.lifeFloor(),
                map(snapshot.sources(), SourceJson::of),
                map(snapshot.fired(), FiredJson::of),
                opened.ruleTexts());
    }

    /** @param state the part that has frames of its own */
    ClusterSnapshot snapshot(String cluster, Map<Integer, byte[]> state) {
        Map<AlertKey, Long> counts = new HashMap<>();
        lives.forEach(one -> counts.put(new AlertKey(cluster, one.alertType(), one.subject()), one.life()));
        return new ClusterSnapshot(
                epoch,
                map(open, AlertTexts::life),
                counts,
                map(sources, SourceJson::source),
                map(fired, one -> one.fired(cluster)),
                map(muted, AlertTexts::life),
                map(recovered, AlertTexts::life),
                lifeFloor,
                map(unreported, AlertTexts::life),
                state,
                map(interrupted, AlertTexts::life),
                map(changes, Change::decode),
                map(readings, one -> (Reading) STORED.telemetry(one)));
    }
}
