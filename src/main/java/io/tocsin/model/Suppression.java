package io.tocsin.model;

import java.time.Duration;
import java.time.Instant;

/**
 * Why receivers are not notified of an alert. {@code AlertPhase} says what it may still do meanwhile.
 *
 * @param kind what suppresses it
 * @param id identifies the cause: the id of a silence, the name of a maintenance window
 * @param by the person or program that is responsible; null if the configuration is
 * @param comment the reason, for people; empty if none was given
 * @param since when it began for this alert, or when the alert began to {@linkplain #awaitsReading wait for a reading}
 * @param until when it ends; null if that is unknown
 * @param waitAfter how long a consequence stays suppressed after the end of its cause, whatever its readings say; null if its next
 *     reading decides. The rule that says so no longer matches by then, so this is stored with the alert. It is not sent.
 * @param likely whether the cause is only a guess, as its rule says with {@code @likely}. Such a cause suppresses an alert only while it
 *     is pending, except in what 0.2.0 has stored. It is stored, and not sent.
 * @param cause that of a consequence, read from the comment if it is not given; null for other kinds. It is stored, and not sent.
 */
public record Suppression(
        Kind kind,
        String id,
        String by,
        String comment,
        Instant since,
        Instant until,
        Duration waitAfter,
        boolean likely,
        CauseName cause) {
    /** The beginning of {@link #notSent}. */
    public static final String NOT_SENT = "suppressed: ";

    /** The end of {@link #ended()}. */
    public static final String OVER = " is over; the alert still stands";

    /** The beginning of {@link #ended()} after a maintenance. */
    public static final String MAINTENANCE = "maintenance ";

    /** The beginning of {@code Notification.detail} for {@code ChangeReason.DURING_MAINTENANCE}. */
    public static final String DURING = "during maintenance ";

    /** Why an alert is no longer suppressed if it has waited for a likely cause, and not in vain. */
    public static final String CAUSE_HAS_FIRED = "waits no longer, as its likely cause has fired";

    private static final String SILENCED_BY = "silenced by ";

    /** The type and the subject of a cause. */
    public record CauseName(String type, String subject) {
        /** Those of an alert. */
        public static CauseName of(Alert alert) {
            return new CauseName(alert.alertType(), alert.subject());
        }
    }

    public Suppression {
        cause = cause == null && kind == Kind.CONSEQUENCE ? EarlierTexts.causeName(comment) : cause;
    }

    /** One without {@link #waitAfter}. */
    public Suppression(Kind kind, String id, String by, String comment, Instant since, Instant until) {
        this(kind, id, by, comment, since, until, null, false, null);
    }

    /** What can suppress an alert. */
    public enum Kind implements Wire {
        /** A {@code Silence}. */
        SILENCE,
        /** A maintenance window of the configuration. */
        MAINTENANCE,
        /** Another alert, which is the cause; its id and, as the comment, its name. */
        CONSEQUENCE,
        /** The same, while the other alert is pending. */
        POSSIBLE_CONSEQUENCE,
        /** The state of the alert changes too often; the comment says how often. */
        FLAPPING
    }

    /** How a suppression ends. */
    public enum End {
        /** What suppressed the alert is over. */
        OVER,
        /** What suppressed the alert goes on, but does not apply to it any more. */
        NO_LONGER_APPLIES,
        /** The cause is over, and no reading has shown in time whether the alert is too. */
        UNCONFIRMED
    }

    /** Whether both have the same cause, end and comment; of an alert that flaps, the same beginning. */
    public boolean sameAs(Suppression other) {
        return kind == Kind.FLAPPING
                ? other != null && other.kind == kind && other.since.equals(since)
                : other != null
                        && equals(new Suppression(
                                other.kind,
                                other.id,
                                other.by,
                                other.comment,
                                since,
                                other.until,
                                waitAfter,
                                other.likely,
                                cause));
    }

    /** The same with another beginning. */
    public Suppression since(Instant other) {
        return lasting(other, until);
    }

    /** The same with another beginning and end. */
    public Suppression lasting(Instant from, Instant to) {
        return new Suppression(kind, id, by, comment, from, to, waitAfter, likely, cause);
    }

    /** The same with another {@link #waitAfter}. */
    public Suppression waitingAfter(Duration other) {
        return new Suppression(kind, id, by, comment, since, until, other, likely, cause);
    }

    /**
     * What suppresses the alert: {@code silenced by ann until 2026-03-01T16:00:00Z: new disks}, {@code consequence of
     * node_failure n3}.
     */
    public String text() {
        return switch (kind) {
            case SILENCE -> SILENCED_BY + by + end() + reason();
            case MAINTENANCE -> "in maintenance " + id + end() + reason();
            case CONSEQUENCE -> "consequence of " + comment + end();
            case POSSIBLE_CONSEQUENCE -> "waits" + end() + " for " + comment + ", which is pending";
            case FLAPPING -> "flapping, " + comment;
        };
    }

    private String end() {
        return until == null ? "" : " until " + Rules.time(until);
    }

    private String reason() {
        return comment.isEmpty() ? "" : ": " + comment;
    }

    /** Why the alert is not suppressed any longer: {@code silence by ann is over; the alert still stands}. */
    public String ended() {
        return ended(End.OVER);
    }

    /** The same for any way in which it ends. */
    public String ended(End end) {
        String name = name();
        return switch (end) {
            case OVER -> name + (kind == Kind.POSSIBLE_CONSEQUENCE ? " has not fired so far" : OVER);
            case NO_LONGER_APPLIES ->
                name + (isByAlert() ? " no longer explains" : " no longer matches") + " the alert";
            case UNCONFIRMED -> name + " is over; the alert is unconfirmed: no reading has arrived since";
        };
    }

    /** What suppresses the alert, as a sentence names it: {@code silence by ann}. */
    public String name() {
        return switch (kind) {
            case SILENCE -> "silence by " + by;
            case MAINTENANCE -> MAINTENANCE + id;
            case CONSEQUENCE, POSSIBLE_CONSEQUENCE -> comment;
            case FLAPPING -> "flapping";
        };
    }

    /** Why a notification is not sent while this lasts. */
    public String notSent() {
        return NOT_SENT + text();
    }

    /** Whether the cause has ended, at {@link #since}, and the alert waits for its next reading. */
    public boolean awaitsReading() {
        return kind == Kind.CONSEQUENCE && until != null;
    }

    /** Whether a cause that has fired suppresses an alert. */
    public static boolean isConsequence(Alert alert) {
        return alert.suppression() != null && alert.suppression().kind() == Kind.CONSEQUENCE;
    }

    /** Whether that cause is only a {@linkplain #likely guess}, which only an alert from 0.2.0 can say. */
    public static boolean isLikelyConsequence(Alert alert) {
        return isConsequence(alert) && alert.suppression().likely;
    }

    /** Whether another alert suppresses it, pending or not. */
    public boolean isByAlert() {
        return kind == Kind.CONSEQUENCE || kind == Kind.POSSIBLE_CONSEQUENCE;
    }
}
