package io.tocsin.api;

import io.tocsin.model.AlertKey;
import io.tocsin.store.kept.Note;
import java.time.Instant;
import java.util.List;

/** A {@link Note} as the API shows it. */
public record NoteResponse(
        String id,
        String alertId,
        String key,
        String cluster,
        String alertType,
        String subject,
        Instant createdAt,
        String createdBy,
        Note.Verdict verdict,
        String message) {
    /**
     * The response of {@code GET /api/v1/alerts/{id}/notes}. A verdict is null if no note has one.
     *
     * @param previous the last note on an earlier alert with the same key; null if there is none
     */
    public record OfAlert(
            String alertId,
            Note.Verdict verdict,
            List<NoteResponse> notes,
            NoteResponse previous,
            Note.Verdict previousVerdict) {}

    static NoteResponse of(Note note) {
        AlertKey key = note.key();
        return new NoteResponse(
                note.id(),
                note.alertId(),
                key.toString(),
                key.cluster(),
                key.alertType(),
                key.subject(),
                note.at(),
                note.author(),
                note.verdict(),
                note.message());
    }
}
