package io.tocsin.oncall.service;

import io.tocsin.oncall.KnownDuties;
import io.tocsin.platform.json.JsonBinder;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** What the store has about the duties that people know of, as JSON; changed in place and then written back. */
final class ShiftNoticeDocument {
    static final String NAME = "shift notices";

    private final JsonObject json;
    private final JsonObject people;

    /** @param text as stored; null if there is none */
    ShiftNoticeDocument(String text) {
        json = text == null ? JsonObject.of("people", new JsonObject()) : new JsonObject(text);
        people = json.getJsonObject("people");
    }

    /**
     * One in which nobody knows of a duty until an instant.
     *
     * @param onlyCovers whether it is going to have only the duties in place of people who are away
     */
    static ShiftNoticeDocument empty(boolean onlyCovers, Instant until) {
        ShiftNoticeDocument document = new ShiftNoticeDocument(null);
        document.json.put("only_covers", onlyCovers);
        document.lookedUntil(until);
        return document;
    }

    boolean hasOnlyCovers() {
        return json.getBoolean("only_covers", false);
    }

    String text() {
        return json.encode();
    }

    /** Makes the text differ from that of any other writer, who can tell by it whose change was stored. */
    void sign(String writer) {
        json.put("writer", writer);
    }

    /** The people who know of duties. */
    Set<String> people() {
        return Set.copyOf(people.fieldNames());
    }

    /** Notes the end of the time in which all others are known to have no duty. */
    void lookedUntil(Instant until) {
        json.put("until", until);
    }

    KnownDuties known(String person) {
        JsonObject entry = people.getJsonObject(person);
        return entry == null
                ? new KnownDuties(List.of(), json.getInstant("until"), Instant.EPOCH, List.of())
                : JsonBinder.fromJson(entry, KnownDuties.class);
    }

    /** Replaces all about a person; call {@link #lookedUntil} first. */
    void set(String person, KnownDuties known) {
        if (known.duties().isEmpty() && known.until().equals(json.getInstant("until"))) {
            people.remove(person);
        } else {
            people.put(person, JsonBinder.toJson(known));
        }
    }

    /** Forgets all people but these, with their notices that wait for another attempt. */
    void retain(Set<String> names) {
        people.fieldNames().retainAll(names);
    }

    /**
     * Goes back to what a person knew before a notice that was not delivered.
     *
     * @param failures how many attempts have failed in a row
     */
    void setUndelivered(String person, KnownDuties known, int failures, Instant retryAt) {
        people.put(person, JsonBinder.toJson(known).put("failures", failures).put("retry_at", retryAt));
    }

    int failures(String person) {
        return people.getJsonObject(person, new JsonObject()).getInteger("failures", 0);
    }

    boolean awaitsRetry(String person, Instant now) {
        return people.getJsonObject(person, new JsonObject())
                .getInstant("retry_at", now)
                .isAfter(now);
    }
}
