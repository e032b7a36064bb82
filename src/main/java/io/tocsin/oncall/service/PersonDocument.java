package io.tocsin.oncall.service;

import io.tocsin.model.WayKind;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.StoredWays;
import io.tocsin.oncall.StoredWays.Choice;
import io.tocsin.oncall.StoredWays.Report;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What the store has about one person, as JSON; changed in place and then written back. */
final class PersonDocument {
    /** The name of the document is this, followed by that of the person. */
    static final String PREFIX = "person/";

    private final JsonObject json;

    /** @param text as stored; null if there is none */
    PersonDocument(String text) {
        json = text == null ? new JsonObject() : new JsonObject(text);
    }

    String text() {
        return json.encode();
    }

    StoredWays ways() {
        Map<WayKind, Report> reports = new EnumMap<>(WayKind.class);
        for (WayKind way : WayKind.values()) {
            JsonObject report = json.getJsonObject("reports", new JsonObject()).getJsonObject(way.wire());
            if (report != null) {
                reports.put(way, new Report(report.getString("problem"), report.getString("number")));
            }
        }
        JsonObject choice = json.getJsonObject("choice");
        Map<String, String> failing = new HashMap<>();
        json.getJsonObject("failing", new JsonObject())
                .forEach(one -> failing.put(one.getKey(), (String) one.getValue()));
        return new StoredWays(choice == null ? null : choice(choice), json.getString("phone"), reports, failing);
    }

    private static Choice choice(JsonObject json) {
        ZoneId zone = ZoneId.of(json.getString("zone"));
        String quiet = json.getString("quiet_hours");
        return new Choice(
                OnCallJson.contacts(json.getJsonArray("contacts")),
                quiet == null ? null : QuietHours.parse(quiet, zone),
                zone,
                json.getBoolean("never_quiet", false));
    }

    void set(StoredWays ways) {
        JsonObject reports = new JsonObject();
        ways.reports()
                .forEach((way, report) ->
                        reports.put(way.wire(), JsonObject.of("problem", report.problem(), "number", report.number())));
        json.put("choice", ways.choice() == null ? null : json(ways.choice()))
                .put("phone", ways.phone())
                .put("reports", reports)
                .put("failing", new JsonObject(new HashMap<>(ways.failing())));
    }

    /** The number that waits for its code; null if none does. */
    PendingNumber pending() {
        JsonObject pending = json.getJsonObject("pending");
        return pending == null
                ? null
                : new PendingNumber(
                        pending.getString("number"),
                        pending.getString("code_hash"),
                        pending.getInstant("sent_at"),
                        pending.getInteger("wrong_tries"),
                        result(pending.getJsonObject("result")));
    }

    /** @param pending null for none */
    void set(PendingNumber pending) {
        json.put(
                "pending",
                pending == null
                        ? null
                        : new JsonObject()
                                .put("number", pending.number())
                                .put("code_hash", pending.codeHash())
                                .put("sent_at", pending.sentAt())
                                .put("wrong_tries", pending.wrongTries())
                                .put("result", json(pending.result())));
    }

    /** The last test of the person's ways; null if there was none. */
    WayTestResults test() {
        JsonObject test = json.getJsonObject("test");
        return test == null
                ? null
                : new WayTestResults(
                        test.getInstant("at"),
                        test.getJsonArray("results").stream()
                                .map(one -> result((JsonObject) one))
                                .toList());
    }

    void set(WayTestResults test) {
        JsonArray results = new JsonArray();
        test.results().forEach(one -> results.add(json(one)));
        json.put("test", new JsonObject().put("at", test.at()).put("results", results));
    }

    /**
     * Counts a message that costs money, unless there were too many lately.
     *
     * @param kind the name under which they are counted
     * @return null if it is counted, else when the next one can be
     */
    Instant count(String kind, int most, Duration within, Instant now) {
        List<Instant> recent = json.getJsonArray(kind, new JsonArray()).stream()
                .map(one -> Instant.parse((String) one))
                .filter(at -> at.plus(within).isAfter(now))
                .toList();
        if (recent.size() >= most) {
            return recent.get(0).plus(within);
        }
        JsonArray all = new JsonArray();
        recent.forEach(at -> all.add(at.toString()));
        json.put(kind, all.add(now.toString()));
        return null;
    }

    private static SendResult result(JsonObject json) {
        return new SendResult(
                json.getString("receiver"),
                SendResult.State.valueOf(json.getString("state")),
                json.getString("answer"));
    }

    private static JsonObject json(SendResult result) {
        return JsonObject.of(
                "receiver", result.receiver(), "state", result.state().name(), "answer", result.answer());
    }

    private static JsonObject json(Choice choice) {
        return new JsonObject()
                .put("contacts", OnCallJson.write(choice.contacts()))
                .put(
                        "quiet_hours",
                        choice.quietHours() == null ? null : choice.quietHours().text())
                .put("never_quiet", choice.neverQuiet())
                .put("zone", choice.zone().getId());
    }
}
