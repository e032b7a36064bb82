package io.tocsin.store.kept;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Actions of users and programs. Entries are added, never changed, and deleted after their retention. */
public interface AuditLog {
    /** Forgets everything. */
    AuditLog NONE = new AuditLog() {
        @Override
        public CompletionStage<Void> append(Entry entry) {
            return CompletableFuture.completedStage(null);
        }

        @Override
        public Page entries(Query wanted) {
            return new Page(List.of(), null);
        }
    };

    /** Stores an entry; storing it twice changes nothing. Never blocks; the stage fails if the store is unavailable. */
    CompletionStage<Void> append(Entry entry);

    /** The same for several entries, in their order. If the stage fails, some of them may be stored. */
    default CompletionStage<Void> appendAll(List<Entry> entries) {
        CompletionStage<Void> all = CompletableFuture.completedStage(null);
        for (Entry entry : entries) {
            all = all.thenCompose(stored -> append(entry));
        }
        return all;
    }

    /**
     * A page of entries, newest first. Blocks.
     *
     * @throws IllegalArgumentException if the cursor is invalid or the limit out of range; the message is for the client
     */
    Page entries(Query wanted);

    /**
     * An action.
     *
     * @param id unique
     * @param at when
     * @param actor the user or program; null if unknown
     * @param verified whether the actor was authenticated, not only named
     * @param action one word, such as {@code ack}
     * @param target what was acted on, such as an alert's id; null for none
     * @param outcome {@code ok}, {@code refused} or {@code failed}
     * @param detail more about it; null for nothing
     * @param client the origin: an address, {@code bus}, or null for this process
     * @param request the id of the HTTP request; null for none
     * @param member the member that wrote the entry
     */
    record Entry(
            String id,
            Instant at,
            String actor,
            boolean verified,
            String action,
            String target,
            String outcome,
            String detail,
            String client,
            @JsonProperty("request_id") String request,
            String member) {}

    /**
     * A filter for entries; null matches any value.
     *
     * @param since the earliest time
     * @param cursor {@link Page#next} of the page before; null for the first page
     * @param limit 1 to 1000
     */
    record Query(String actor, String action, Instant since, String cursor, int limit) {}

    /**
     * A page of entries.
     *
     * @param next the cursor of the next page; null on the last
     */
    record Page(
            List<Entry> entries,
            @JsonProperty("next_cursor") String next) {}
}
