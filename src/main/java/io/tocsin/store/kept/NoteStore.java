package io.tocsin.store.kept;

import io.tocsin.model.Alert;
import io.tocsin.model.Limit;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Keeps the notes on alerts. Any member may write one, as a note changes no alert and notifies nobody. Methods that return a
 * stage never block, and the stage fails while the store is unavailable. The others block.
 */
public interface NoteStore {
    /** The most notes that one alert can have. */
    @Limit("notes on an alert")
    int MOST_PER_ALERT = 200;

    /**
     * Stores a note. Its time is moved past that of the last note of its key, so that the note written last is the newest even if
     * the clocks of members differ. A note that only repeats the last one of its alert within ten minutes is not stored again.
     *
     * @return the note as stored; empty if its alert has {@link #MOST_PER_ALERT} notes already
     */
    CompletionStage<Optional<Note>> add(Note note);

    /** Deletes a note, if it is stored. */
    CompletionStage<Void> remove(String id);

    /** The note with an id. */
    Optional<Note> find(String id);

    /** The notes on an alert, oldest first. */
    List<Note> of(String alertId);

    /** The last note on an earlier alert of the same cluster, type and subject. A note with a text goes before a bare verdict. */
    Optional<Note> previous(Alert alert);

    /** The verdict of each alert that was judged at an instant or later, by the alert's id. */
    Map<String, Note.Verdict> verdicts(Instant since);

    /**
     * A page of notes, newest first.
     *
     * @throws IllegalArgumentException if the cursor is invalid or the limit out of range; the message is for the client
     */
    Page page(Query query);

    /**
     * A filter for notes; null matches any value.
     *
     * @param since the earliest time at which a note was written
     * @param cursor {@link Page#next} of the page before; null for the first page
     * @param limit 1 to 1000
     */
    record Query(String alertType, Instant since, String cursor, int limit) {}

    /**
     * A page of notes.
     *
     * @param next the cursor of the next page; null on the last
     */
    record Page(List<Note> notes, String next) {}
}
