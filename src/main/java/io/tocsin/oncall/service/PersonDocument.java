package io.tocsin.oncall.service;

import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.StoredWays;
import io.tocsin.oncall.StoredWays.Choice;
import io.tocsin.oncall.StoredWays.Report;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.json.OrEmpty;
import io.tocsin.platform.json.Required;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.DocumentStore;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** What the store has about one person, as JSON; changed in place and then written back. */
final class PersonDocument {
    /** The name of the document is this, followed by that of the person. */
    static final String PREFIX = "person/";

    private final JsonObject json;

    /** The keys that hold {@link StoredWays}. A report may be about a way that only a later version knows. */
    private record WaysJson(
            ChoiceJson choice,
            String phone,
            @OrEmpty Map<String, Report> reports,
            @OrEmpty Map<String, String> failing) {}

    private record ChoiceJson(
            List<Contact> contacts,
            String quietHours,
            boolean neverQuiet,
            @Required ZoneId zone) {
        static ChoiceJson of(Choice choice) {
            QuietHours quiet = choice.quietHours();
            return new ChoiceJson(
                    choice.contacts(), quiet == null ? null : quiet.text(), choice.neverQuiet(), choice.zone());
        }

        Choice choice() {
            return new Choice(
                    contacts, quietHours == null ? null : QuietHours.parse(quietHours, zone), zone, neverQuiet);
        }
    }

    /** @param text as stored; null if there is none */
    PersonDocument(String text) {
        json = text == null ? new JsonObject() : new JsonObject(text);
    }

    /**
     * Changes the document of a person in the store alone. That is enough for tests and responses, which no member keeps in force.
     *
     * @param change quick, and may be called several times; its last result is returned
     */
    static <T> Future<T> change(
            DocumentStore documents, Context context, String person, Function<PersonDocument, T> change) {
        AtomicReference<T> result = new AtomicReference<>();
        return Future.fromCompletionStage(
                        documents.update(PREFIX + person, text -> {
                            PersonDocument document = new PersonDocument(text);
                            result.set(change.apply(document));
                            return document.text();
                        }),
                        context)
                .map(stored -> result.get());
    }

    String text() {
        return json.encode();
    }

    StoredWays ways() {
        WaysJson ways = JsonBinder.fromJson(json, WaysJson.class);
        Map<ContactMethodKind, Report> reports = new EnumMap<>(ContactMethodKind.class);
        for (ContactMethodKind way : ContactMethodKind.values()) {
            reports.compute(way, (_, _) -> ways.reports().get(way.wire()));
        }
        return new StoredWays(
                ways.choice() == null ? null : ways.choice().choice(), ways.phone(), reports, ways.failing());
    }

    void set(StoredWays ways) {
        Map<String, Report> reports = new LinkedHashMap<>();
        ways.reports().forEach((way, report) -> reports.put(way.wire(), report));
        ChoiceJson choice = ways.choice() == null ? null : ChoiceJson.of(ways.choice());
        json.mergeIn(JsonBinder.toJson(new WaysJson(choice, ways.phone(), reports, new HashMap<>(ways.failing()))));
    }

    /** The number that waits for its code; null if none does. */
    PendingNumber pending() {
        return JsonBinder.fromJson(json.getValue("pending"), PendingNumber.class);
    }

    /** @param pending null for none */
    void set(PendingNumber pending) {
        json.put("pending", JsonBinder.toJson(pending));
    }

    /** The last test of the person's ways; null if there was none. */
    WayTestResults test() {
        return JsonBinder.fromJson(json.getValue("test"), WayTestResults.class);
    }

    void set(WayTestResults test) {
        json.put("test", JsonBinder.toJson(test));
    }

    /** When the person last responded to a test page or an alert, by the contact method. */
    Map<String, Instant> responses() {
        JsonObject stored = json.getJsonObject("responses", new JsonObject());
        Map<String, Instant> responses = new TreeMap<>();
        stored.fieldNames().forEach(receiver -> responses.put(receiver, stored.getInstant(receiver)));
        return responses;
    }

    /** The latest of the {@link #responses}; empty if there is none. */
    Optional<Map.Entry<String, Instant>> lastResponse() {
        return responses().entrySet().stream().max(Map.Entry.comparingByValue());
    }

    /** Notes a response, unless a later one has come through the same contact method. */
    void responded(String receiver, Instant at) {
        if (at.isAfter(responses().getOrDefault(receiver, Instant.MIN))) {
            json.put(
                    "responses",
                    json.getJsonObject("responses", new JsonObject()).put(receiver, at));
        }
    }

    /** When the person got the last test page before a shift; null for never. */
    Instant shiftTestAt() {
        return shiftTest().getInstant("at");
    }

    /** The same, but null if the person has responded since. */
    Instant unansweredTestAt() {
        Instant at = shiftTestAt();
        return at == null
                        || lastResponse()
                                .filter(last -> !last.getValue().isBefore(at))
                                .isPresent()
                ? null
                : at;
    }

    /** Notes a test page before a shift, of whose outcome nobody has been told. */
    void setShiftTest(WayTestResults test) {
        set(test);
        json.put("shift_test", JsonObject.of("at", test.at(), "notices", new JsonObject()));
    }

    /** Whether a reader has yet to be told that the last test page before a shift got no response, and an attempt is due. */
    boolean owesNotice(String reader, Instant now) {
        JsonObject notice = shiftTest().getJsonObject("notices").getJsonObject(reader);
        return notice == null || !notice.getInstant("retry_at", Instant.MAX).isAfter(now);
    }

    /** Counts an attempt to tell a reader, which is the last unless {@link #retryNotice} follows. Returns how many there were. */
    int countNotice(String reader) {
        JsonObject notices = shiftTest().getJsonObject("notices");
        int attempts = notices.getJsonObject(reader, new JsonObject()).getInteger("attempts", 0) + 1;
        notices.put(reader, JsonObject.of("attempts", attempts));
        return attempts;
    }

    /** Has a notice that was not delivered sent again. */
    void retryNotice(String reader, Instant at) {
        shiftTest()
                .getJsonObject("notices")
                .getJsonObject(reader, new JsonObject())
                .put("retry_at", at);
    }

    private JsonObject shiftTest() {
        return json.getJsonObject("shift_test", JsonObject.of("notices", new JsonObject()));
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
}
