package io.tocsin.record;

import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Posting;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The context of an {@link ExternalAlert} in a recording. It also holds the fields that the type did not have at first, so that
 * earlier versions read the message and new ones read theirs.
 */
final class AlertContext {
    /** Precedes the names of these fields; no received name contains it. */
    private static final char FIELD = '\u0001';

    private static final String REPEATED_BY = FIELD + "repeated_by";
    private static final String ENDED = FIELD + "ended";
    private static final String POSTING = FIELD + "posting";

    private AlertContext() {}

    static Map<String, Object> of(ExternalAlert alert) {
        if (alert.repeatedBy() == null && !alert.ended()) {
            return alert.context();
        }
        Map<String, Object> context = new LinkedHashMap<>(alert.context());
        if (alert.repeatedBy() != null) {
            context.put(REPEATED_BY, alert.repeatedBy());
        }
        if (alert.ended()) {
            context.put(ENDED, true);
        }
        if (alert.posting() != null) {
            context.put(POSTING, alert.posting().encode());
        }
        return context;
    }

    /** The alert with the fields that its context holds. */
    static ExternalAlert restored(ExternalAlert alert) {
        if (!alert.context().containsKey(REPEATED_BY) && !alert.context().containsKey(ENDED)) {
            return alert;
        }
        Map<String, Object> context = new LinkedHashMap<>(alert.context());
        Object repeatedBy = context.remove(REPEATED_BY);
        boolean ended = Boolean.TRUE.equals(context.remove(ENDED));
        Posting posting = Posting.decode(context.remove(POSTING));
        return new ExternalAlert(
                // the key was made without these fields
                alert.head().without(alert.head().infoLabels()),
                alert.alertType(),
                alert.severity(),
                alert.message(),
                context,
                repeatedBy == null ? null : repeatedBy.toString(),
                ended,
                posting);
    }
}
