package io.tocsin.tracking.json;

import io.tocsin.bus.Choices;
import io.tocsin.bus.Fields;
import io.tocsin.bus.Times;
import io.tocsin.model.Severity;
import io.tocsin.tracking.LastNotification;
import io.tocsin.tracking.PagingState;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The stored form of {@link PagingState}, within that of an alert's tracking. Earlier releases ignore it. */
final class PagingStateJson {
    private static final String LAST_WORDS = "last_words";
    private static final Choices<LastNotification.Kind> KIND = Choices.of(LastNotification.Kind.values());
    private static final Choices<Severity> SEVERITY = Choices.of(Severity.values());

    private PagingStateJson() {}

    /** Adds it to the stored form of the tracking, unless there is nothing to say. */
    static void write(PagingState paging, JsonObject tracking) {
        if (!paging.lastWords().isEmpty()) {
            JsonArray words = new JsonArray();
            new TreeMap<>(paging.lastWords())
                    .forEach((receiver, word) -> words.add(JsonObject.of(
                            "to",
                            receiver,
                            "kind",
                            word.kind().wire(),
                            "severity",
                            word.severity().wire())));
            tracking.put(LAST_WORDS, words);
        }
        // 0.3.0 reads only this part of the last words, and drops the rest when it stores the alert
        Set<String> relieved = paging.relieved();
        if (!paging.hasPeople() && relieved.isEmpty()) {
            return;
        }
        JsonArray people = new JsonArray();
        new TreeMap<>(paging.people())
                .forEach((name, person) -> people.add(JsonObject.of("name", name, "person", person)));
        JsonArray reported = new JsonArray();
        paging.reported().stream()
                .sorted(Comparator.comparing(PagingState.Report::receiver).thenComparing(PagingState.Report::person))
                .forEach(one -> reported.add(JsonObject.of("receiver", one.receiver(), "person", one.person())));
        tracking.put(
                "paging",
                JsonObject.of("people", people, "waiting", json(paging.waiting()), "reported", reported)
                        .put("passed_over", List.copyOf(new TreeSet<>(paging.passedOver())))
                        .put("relieved", List.copyOf(new TreeSet<>(relieved))));
    }

    static JsonArray json(Map<String, PagingState.Wait> waits) {
        JsonArray waiting = new JsonArray();
        new TreeMap<>(waits)
                .forEach((receiver, wait) -> waiting.add(JsonObject.of("receiver", receiver, "person", wait.person())
                        .put("from", Times.text(wait.from()))
                        .put("due", Times.text(wait.due()))));
        return waiting;
    }

    static Map<String, PagingState.Wait> waiting(Fields owner) {
        Map<String, PagingState.Wait> waiting = new HashMap<>();
        for (Fields one : owner.objects("waiting")) {
            waiting.put(
                    one.text("receiver"), new PagingState.Wait(one.text("person"), one.time("from"), one.time("due")));
        }
        return waiting;
    }

    static PagingState read(Fields tracking) {
        PagingState paging = withoutLastWords(tracking);
        if (tracking.get(LAST_WORDS) == null) {
            return paging;
        }
        Map<String, LastNotification> words = new HashMap<>();
        for (Fields one : tracking.objects(LAST_WORDS)) {
            words.put(one.text("to"), new LastNotification(one.choice("kind", KIND), one.choice("severity", SEVERITY)));
        }
        return paging.withLastWords(words);
    }

    private static PagingState withoutLastWords(Fields tracking) {
        if (tracking.get("paging") == null) {
            return PagingState.NONE;
        }
        Fields paging = tracking.object("paging");
        Map<String, String> people = new HashMap<>();
        paging.objects("people").forEach(one -> people.put(one.text("name"), one.text("person")));
        Set<PagingState.Report> reported = new HashSet<>();
        for (Fields one : paging.objects("reported")) {
            reported.add(new PagingState.Report(one.text("receiver"), one.text("person")));
        }
        return new PagingState(
                people,
                waiting(paging),
                reported,
                new HashSet<>(paging.names("passed_over")),
                new HashSet<>(paging.names("relieved")));
    }
}
