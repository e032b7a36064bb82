package io.tocsin.notify;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertNames;
import io.tocsin.model.Resolution;
import io.tocsin.model.Text;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.Notification;
import java.util.regex.Pattern;

/** Words the {@link Circumstance}s of a notification for somebody who needs to know about the fault, and not about Tocsin. */
final class DetailText {
    private static final Pattern LEFT_OVER = Pattern.compile("^(?:; | )++| ?\\(\\)|; (?=; |$)");

    private DetailText() {}

    /** A detail with the stored phrase of each circumstance replaced. Its other clauses stay. */
    static String reworded(String detail, Notification notification) {
        String text = detail;
        for (Circumstance one : notification.circumstances()) {
            text = text.replace(one.phrase(), words(one, notification.alert()));
        }
        return text.equals(detail)
                ? detail
                : LEFT_OVER.matcher(text).replaceAll("").replaceFirst("^\\(([^()]*+)\\)$", "$1");
    }

    private static String words(Circumstance one, Alert alert) {
        return switch (one.kind()) {
            case RETURNED -> "failing again after " + Text.roughly(Text.duration(one.value()));
            case OUTLASTED_CAUSE -> "still failing after the end of " + AlertNames.of(one.value(), alert);
            case UNKNOWN_AFTER_CAUSE -> "unconfirmed: no data since the end of " + AlertNames.of(one.value(), alert);
            case OUTLASTED_PAUSE -> "still failing after the " + one.value();
            case AFFECTS_TEAM -> "it affects your services";
            case FLAPS -> "it comes and goes, so you will not hear of every change";
            case MECHANICS -> "";
            case TAKEN, NEW_LABEL, SILENCED, ONLY_CANCELS, WITHDRAWN_AT, STANDS_IN, ANY_TYPE, ASKS, HANDED_ON ->
                one.phrase();
        };
    }

    /** Why an alert has ended. Without a good reading, it says that the problem may still be there. */
    static String ending(Resolution end) {
        return switch (end.basis()) {
            case RECOVERY, TIMEOUT -> reason(end);
            default -> reason(end) + ", and nothing has confirmed a repair";
        };
    }

    /** Why an alert has ended, in a few words. */
    static String reason(Resolution end) {
        return switch (end.basis()) {
            case RECOVERY, TIMEOUT, REMOVAL -> end.because();
            case RULES -> "the rules were changed";
            case NO_DATA -> "no data has arrived for a long time";
            case SERIES_ENDED -> "it is no longer reported";
        };
    }
}
