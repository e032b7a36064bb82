package io.tocsin.tracking;

import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.tracking.Circumstance.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the facts that earlier releases stored only in the detail of a transition, a notification or an attempt. It is
 * asked only where the field for such a fact is absent, and its sentences are those of that time.
 */
public final class EarlierDetails {
    private static final Pattern RETURNED =
            Pattern.compile("(?<= \\()back after ((?:\\d{1,2}[ms]){1,2}), so its escalation goes on");
    private static final Pattern WITHDRAWN = Pattern.compile("unacknowledged at (\\S+): ");
    private static final Pattern RELEASED = Pattern.compile("(.+?) (?:(is over; the alert still stands)"
            + "|(is over; the alert is unconfirmed: no reading has arrived since)"
            + "|no longer (?:explains|matches) the alert|has not fired so far)");
    private static final Pattern STAND_IN =
            Pattern.compile("(?:^|; )(\\S++ (?:cannot be reached|is on call now, in place of [^\\s;]++))");
    private static final Pattern PAUSE = Pattern.compile("silence by .*|maintenance .*|flapping");
    private static final Pattern POSTED = Pattern.compile("posted (\\S+) (\\S+)");
    private static final Pattern ADDRESSES =
            Pattern.compile("(?:accepted for ([^;:]+)(?:; )?)?(?:refused for ([^;:]+))?.*");
    private static final Pattern SUBJECT = Pattern.compile("accepted.*; subject: (.+)");

    private EarlierDetails() {}

    /** Why a receiver was notified, by the detail of the notification; null if its kind of change says it. */
    public static ChangeReason reason(String detail) {
        if (detail == null) {
            return null;
        }
        if (detail.startsWith("now the cause of ")) {
            return ChangeReason.CONSEQUENCES;
        }
        if (detail.startsWith("during maintenance ")) {
            return ChangeReason.DURING_MAINTENANCE;
        }
        if (detail.contains(" is over; the alert still stands")) {
            return detail.startsWith("maintenance ") ? ChangeReason.MAINTENANCE_OVER : ChangeReason.RELEASED;
        }
        return null;
    }

    /** What a receiver needs to know of an attempt, by its result. */
    public static Map<String, String> progress(String detail) {
        if (detail == null) {
            return Map.of();
        }
        if (detail.startsWith("plain text follows: ")) {
            return Map.of("next", "plain text");
        }
        if (detail.startsWith("acknowledged incident closed, no new one yet: ")) {
            return Map.of("incident", "closed");
        }
        Matcher posted = POSTED.matcher(detail);
        if (posted.matches()) {
            return Map.of("channel", posted.group(1), "ts", posted.group(2));
        }
        Map<String, String> mail = new HashMap<>();
        Matcher addresses = ADDRESSES.matcher(detail);
        if (addresses.matches()) {
            put(mail, "accepted", addresses.group(1));
            put(mail, "refused", addresses.group(2));
        }
        Matcher subject = SUBJECT.matcher(detail);
        if (subject.matches()) {
            mail.put("subject", subject.group(1));
        }
        return mail;
    }

    private static void put(Map<String, String> mail, String name, String addresses) {
        if (addresses != null) {
            mail.put(name, addresses);
        }
    }

    /** @param notified the alert of a notification; null for a transition */
    static List<Circumstance> circumstances(ChangeKind change, String detail, Alert notified) {
        if (change == null || detail == null) {
            return List.of();
        }
        Matcher standIn = STAND_IN.matcher(detail);
        if (notified != null && (change == ChangeKind.FIRED || change == ChangeKind.ESCALATED) && standIn.find()) {
            return List.of(Circumstance.standsIn(standIn.group(1)));
        }
        if (notified == null && change == ChangeKind.ROUTED && handsOn(detail)) {
            return List.of(Circumstance.of(Kind.HANDED_ON));
        }
        return switch (change) {
            case ACKNOWLEDGED -> notified == null ? List.of() : ofAcknowledgement(detail, notified.ack());
            case RESOLVED ->
                detail.equals("the shift has ended, so only a message that still repeats is cancelled")
                        ? List.of(Circumstance.of(Kind.ONLY_CANCELS))
                        : List.of();
            case ACK_EXPIRED -> {
                Matcher withdrawn = WITHDRAWN.matcher(detail);
                yield withdrawn.lookingAt() ? List.of(Circumstance.withdrawnAt(withdrawn.group(1))) : List.of();
            }
            case RAISED, FELL ->
                detail.matches("from \\w++ to \\w++") ? List.of(Circumstance.mechanics(detail)) : List.of();
            case FIRED, ROUTED -> ofBeginning(detail);
            default -> List.of();
        };
    }

    private static List<Circumstance> ofAcknowledgement(String detail, Ack ack) {
        if (detail.endsWith(" is working on the cause of your alerts")) {
            return List.of(Circumstance.of(Kind.TAKEN));
        }
        if (detail.startsWith("a new label routes the alert to this receiver; ")) {
            return List.of(Circumstance.of(Kind.NEW_LABEL));
        }
        boolean silenced = ack != null && detail.startsWith("silenced by ") && detail.equals(ack.message());
        return silenced ? List.of(Circumstance.of(Kind.SILENCED)) : List.of();
    }

    private static List<Circumstance> ofBeginning(String detail) {
        if (detail.startsWith("silenced by ")) {
            return List.of(Circumstance.of(Kind.SILENCED));
        }
        if (detail.equals("waits no longer, as its likely cause has fired")) {
            return List.of(Circumstance.mechanics(detail));
        }
        Matcher returned = RETURNED.matcher(detail);
        if (returned.find()) {
            return List.of(new Circumstance(Kind.RETURNED, returned.group(), returned.group(1)));
        }
        Matcher released = RELEASED.matcher(detail);
        if (!released.lookingAt()) {
            return List.of();
        }
        String name = released.group(1);
        if (released.group(2) != null) {
            Kind kind = PAUSE.matcher(name).matches() ? Kind.OUTLASTED_PAUSE : Kind.OUTLASTED_CAUSE;
            return List.of(new Circumstance(kind, released.group(), name));
        }
        return List.of(
                released.group(3) == null
                        ? Circumstance.mechanics(released.group())
                        : new Circumstance(Kind.UNKNOWN_AFTER_CAUSE, released.group(), name));
    }

    private static boolean handsOn(String detail) {
        return detail.contains(" withdrawn by ") || detail.contains(" asks for the next person");
    }
}
