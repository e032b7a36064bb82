package io.tocsin.record;

import io.tocsin.bus.LabelsJson;
import io.tocsin.bus.LifeJson;
import io.tocsin.evaluate.ResumePoint;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Change;
import io.tocsin.model.Life;
import io.tocsin.model.Reading;
import io.tocsin.model.SeenSource;
import io.tocsin.model.Severity;
import io.tocsin.store.ClusterSnapshot;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The JSON of a {@link RecordingEntry.Opened} entry: the state of a monitor and the texts of its rules. */
final class ClusterSnapshotJson {
    private final LifeJson lifeJson = new LifeJson();

    String write(RecordingEntry.Opened opened) {
        ClusterSnapshot snapshot = opened.snapshot();
        JsonArray lives = new JsonArray();
        snapshot.lives()
                .forEach((key, life) -> lives.add(
                        new JsonArray().add(key.alertType()).add(key.subject()).add(life)));
        JsonArray sources = new JsonArray();
        snapshot.sources()
                .forEach(source -> sources.add(new JsonObject()
                        .put("node", source.node())
                        .put("check", source.check())
                        .put("last_seen", source.lastSeen().toString())
                        .put("silent", source.silent())
                        .put("ttl_ms", source.ttlMillis())
                        .put("transience", source.transientNodesId())
                        .put("labels", LabelsJson.write(source.labels()))));
        JsonArray fired = new JsonArray();
        snapshot.fired()
                .forEach(one -> fired.add(new JsonArray()
                        .add(one.key().alertType())
                        .add(one.key().subject())
                        .add(one.node())
                        .add(one.at().toString())
                        .add(one.severity() == null ? null : one.severity().wire())
                        .add(one.ended() == null ? null : one.ended().toString())));
        return new JsonObject()
                .put("epoch", snapshot.epoch())
                .put("open", encodeLives(snapshot.open()))
                .put("muted", encodeLives(snapshot.muted()))
                .put("recovered", encodeLives(snapshot.recovered()))
                .put("unreported", encodeLives(snapshot.unreported()))
                .put("interrupted", encodeLives(snapshot.interrupted()))
                .put(
                        "changes",
                        new JsonArray(
                                snapshot.changes().stream().map(Change::encode).toList()))
                .put(
                        "readings",
                        new JsonArray(snapshot.readings().stream()
                                .map(one -> lifeJson.telemetry(Redaction.telemetry(one)))
                                .toList()))
                .put("lives", lives)
                .put("life_floor", snapshot.lifeFloor())
                .put("sources", sources)
                .put("fired", fired)
                .put("texts", new JsonObject(new LinkedHashMap<>(opened.ruleTexts())))
                .encode();
    }

    ClusterSnapshot readSnapshot(String cluster, JsonObject json) {
        Map<AlertKey, Long> lives = new HashMap<>();
        for (Object one : json.getJsonArray("lives")) {
            JsonArray life = (JsonArray) one;
            lives.put(new AlertKey(cluster, life.getString(0), life.getString(1)), life.getLong(2));
        }
        List<SeenSource> sources = new ArrayList<>();
        for (Object one : json.getJsonArray("sources")) {
            JsonObject source = (JsonObject) one;
            sources.add(new SeenSource(
                    source.getString("node"),
                    source.getString("check"),
                    Instant.parse(source.getString("last_seen")),
                    source.getBoolean("silent"),
                    source.getLong("ttl_ms"),
                    source.getInteger("transience", 0),
                    LabelsJson.read(source.getString("labels"))));
        }
        List<ClusterSnapshot.Fired> fired = new ArrayList<>();
        for (Object one : json.getJsonArray("fired")) {
            JsonArray firing = (JsonArray) one;
            fired.add(new ClusterSnapshot.Fired(
                    new AlertKey(cluster, firing.getString(0), firing.getString(1)),
                    firing.getString(2),
                    Instant.parse(firing.getString(3)),
                    // recordings of earlier versions end here
                    firing.size() < 6 || firing.getString(4) == null
                            ? null
                            : Severity.valueOf(firing.getString(4).toUpperCase(Locale.ROOT)),
                    firing.size() < 6 || firing.getString(5) == null ? null : Instant.parse(firing.getString(5))));
        }
        return new ClusterSnapshot(
                        json.getLong("epoch"),
                        decodeLives(json.getJsonArray("open")),
                        lives,
                        sources,
                        fired,
                        decodeLives(json.getJsonArray("muted")),
                        // recordings of earlier versions have none
                        decodeLives(json.getJsonArray("recovered", new JsonArray())),
                        json.getLong("life_floor", 0L),
                        decodeLives(json.getJsonArray("unreported", new JsonArray())))
                .withInterrupted(decodeLives(json.getJsonArray("interrupted", new JsonArray())))
                .withChanges(json.getJsonArray("changes", new JsonArray()).stream()
                        .map(one -> Change.decode(((JsonObject) one).getMap()))
                        .toList())
                .withReadings(json.getJsonArray("readings", new JsonArray()).stream()
                        .map(one -> (Reading) lifeJson.telemetry((String) one))
                        .toList());
    }

    /** A detail without its settings and readings. */
    String write(RecordingEntry.Detail detail) {
        JsonObject json = new JsonObject()
                .put("quarantined", new JsonObject(new TreeMap<>(detail.quarantined())))
                .put("whole", detail.whole());
        ResumePoint resume = detail.resume();
        if (resume != null) {
            JsonArray sources = new JsonArray();
            resume.sources()
                    .forEach(one -> sources.add(new JsonArray()
                            .add(one.name())
                            .add(one.lastSeen())
                            .add(one.shownLastSeen())
                            .add(one.graceUntil())
                            .add(one.silent())
                            .add(one.silentSince())
                            .add(one.heard())
                            .add(new JsonObject(new TreeMap<>(one.labels())))));
            json.put("started_at", resume.startedAt().toString())
                    .put("expiry", resume.expiryEnabled())
                    .put("sources", sources)
                    .put(
                            "alerts",
                            new JsonArray(resume.alerts().stream()
                                    .map(one -> Redaction.alert(one, lifeJson.alert(one)))
                                    .toList()));
        }
        return json.encode();
    }

    RecordingEntry.Detail readDetail(JsonObject json, RecordedSettings settings, List<Reading> readings) {
        ResumePoint resume = null;
        if (json.containsKey("started_at")) {
            List<ResumePoint.SourceTimes> sources = json.getJsonArray("sources").stream()
                    .map(JsonArray.class::cast)
                    .map(one -> new ResumePoint.SourceTimes(
                            one.getString(0),
                            one.getLong(1),
                            one.getLong(2),
                            one.getLong(3),
                            one.getBoolean(4),
                            one.getLong(5),
                            one.getBoolean(6),
                            SettingsCodec.texts(one.getJsonObject(7))))
                    .toList();
            resume = new ResumePoint(
                    Instant.parse(json.getString("started_at")),
                    json.getBoolean("expiry"),
                    readings,
                    sources,
                    json.getJsonArray("alerts").stream()
                            .map(one -> lifeJson.alert((String) one))
                            .toList());
        }
        return new RecordingEntry.Detail(
                settings, SettingsCodec.texts(json.getJsonObject("quarantined")), resume, json.getBoolean("whole"));
    }

    private JsonArray encodeLives(List<Life> lives) {
        JsonArray json = new JsonArray();
        lives.forEach(life -> json.add(new JsonObject()
                .put("alert", Redaction.alertOrReasons(life, lifeJson.alert(life.alert())))
                .put("tracking", Redaction.tracking(life, lifeJson.tracking(life.tracking())))
                .put("because", Redaction.alertOrReasons(life, lifeJson.because(life.because())))));
        return json;
    }

    private List<Life> decodeLives(JsonArray json) {
        List<Life> lives = new ArrayList<>();
        for (Object one : json) {
            JsonObject life = (JsonObject) one;
            lives.add(new Life(
                    lifeJson.alert(life.getString("alert")),
                    lifeJson.tracking(life.getString("tracking")),
                    lifeJson.because(life.getString("because"))));
        }
        return lives;
    }

    Map<String, String> readRuleTexts(JsonObject json) {
        Map<String, String> texts = new HashMap<>();
        json.getJsonObject("texts").forEach(text -> texts.put(text.getKey(), (String) text.getValue()));
        return texts;
    }
}
