package io.tocsin.model;

/**
 * Reads the facts that earlier releases stored as sentences only. It is asked only where the field for such a fact is absent, and its
 * sentences are those of that time.
 */
final class EarlierTexts {
    private EarlierTexts() {}

    /** A removal by a source has that source's own words, so it cannot be told from a recovery. */
    static Resolution.Basis basis(String because, String by) {
        if (by != null) {
            return Resolution.Basis.REMOVAL;
        }
        String said = String.valueOf(because);
        return switch (said) {
            case "policy changed" -> Resolution.Basis.RULES;
            case "no news since stale_after; the last known state is unknown now" -> Resolution.Basis.NO_DATA;
            case "its series has ended: the source no longer reports it" -> Resolution.Basis.SERIES_ENDED;
            default ->
                said.endsWith(", and nothing has confirmed a repair")
                        ? Resolution.Basis.TIMEOUT
                        : Resolution.Basis.RECOVERY;
        };
    }

    /** The cause that the comment of a consequence names; null if it names none. */
    static Suppression.CauseName causeName(String comment) {
        int space = comment == null ? -1 : AlertNames.endOfType(comment);
        return space < 0 ? null : new Suppression.CauseName(comment.substring(0, space), comment.substring(space + 1));
    }

    /** Whether the message of an outage says anything else than that its servers are dead. */
    static boolean saysAnswering(String message) {
        return !message.contains(" went down ");
    }
}
