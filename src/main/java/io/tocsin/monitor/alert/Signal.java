package io.tocsin.monitor.alert;

import io.tocsin.model.Ack;
import io.tocsin.model.Escalation;
import io.tocsin.model.FlapDetection;
import io.tocsin.model.Resolution;
import io.tocsin.model.Suppression;
import io.tocsin.model.Text;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.RecoveryLog;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** An input of {@link Lifecycle} that may change an alert. */
public sealed interface Signal {
    /**
     * The findings of the alert's key after the rules have settled. Also sent when they are unchanged but time has
     * passed.
     *
     * @param standing the findings
     * @param lost reasons of the alert that have no finding any more although no reading contradicts them. Any other
     *     reason without a finding is over: a fresh reading or a change of rules ended it
     * @param cause what made the rules run
     * @param fresh whether a reading behind the findings is fresh; null if there is no reading behind them. Without findings it
     *     is true if the lost reasons have fresh readings and only lack coverage
     * @param expired whether nothing behind the alert has reported for {@code rules.stale_after}
     * @param noReadingsUntil holds that ended before this instant end then, as no reading could arrive until then; null if
     *     there was no such time
     * @param validUntil until when the readings under a finding are valid; null for a finding that needs none
     * @param outcome how the findings have ended; null for {@link Outcome#UNKNOWN}
     */
    record Findings(
            List<ActiveFinding> standing,
            List<StoredFinding> lost,
            TransitionCause cause,
            Boolean fresh,
            boolean expired,
            Instant noReadingsUntil,
            Function<ActiveFinding, Instant> validUntil,
            Outcome outcome)
            implements Signal {
        public Findings {
            standing = List.copyOf(standing);
            lost = List.copyOf(lost);
            outcome = outcome == null ? Outcome.UNKNOWN : outcome;
        }

        /** When a hold ends that would end at an instant. */
        Instant endOf(Instant hold) {
            return noReadingsUntil != null && hold.isBefore(noReadingsUntil) ? noReadingsUntil : hold;
        }

        /**
         * Whether a finding has lasted until an instant that has passed: by a reading that arrived since, or was valid then.
         * Silence proves it only to a rule on silence.
         */
        boolean lastsUntil(ActiveFinding one, Instant end) {
            Instant valid = validUntil.apply(one);
            return valid == null || !valid.isBefore(end);
        }
    }

    /**
     * What the resolution of an alert tells.
     *
     * @param value the present value of the reading that the alert is about; null if unknown
     * @param ended its reasons if it is over because a series has ended, with the readings marked as such; otherwise empty
     */
    record Outcome(Double value, List<StoredFinding> ended) {
        static final Outcome UNKNOWN = new Outcome(null, List.of());
    }

    /**
     * A user acknowledges the alert.
     *
     * @param by name of the user
     * @param message a note; empty if there is none
     * @param expiresAfter after how long escalation resumes; null for never
     * @param auto whether a rule or an integration acknowledges, not a person
     * @param via as in {@link io.tocsin.model.Ack}
     */
    record Acknowledge(String by, String message, Duration expiresAfter, boolean auto, String via) implements Signal {
        /** The acknowledgement, if it is given now. */
        public Ack at(Instant now) {
            return new Ack(now, by, message, expiresAfter == null ? null : now.plus(expiresAfter), auto, via);
        }

        /** One line for the history. */
        public String detail() {
            return withNote(by, message);
        }
    }

    /**
     * A user gives an acknowledgement another duration. It stays that of the person who gave it.
     *
     * @param message replaces the note of the user's own acknowledgement, unless it is empty
     * @param lasts from now on; null for no limit
     */
    record ChangeAck(String by, String message, Duration lasts) implements Signal {
        /** A program repeats a request whose response it has missed within this time. */
        private static final Duration RETRIED_WITHIN = Duration.ofMinutes(1);

        /** Whether an acknowledgement would end later than it does now. */
        public boolean prolongs(Ack ack, Instant now) {
            return ack.expiresAt() != null && (lasts == null || now.plus(lasts).isAfter(ack.expiresAt()));
        }

        /** The acknowledgement after the change; the same one if this only repeats the request that gave it. */
        public Ack applyTo(Ack ack, Instant now) {
            String note = message.isEmpty() || !by.equals(ack.by()) ? ack.message() : message;
            boolean isRetry = lasts != null
                    && by.equals(ack.by())
                    && ack.at().plus(lasts).equals(ack.expiresAt())
                    && now.isBefore(ack.at().plus(RETRIED_WITHIN));
            Instant end = isRetry ? ack.expiresAt() : lasts == null ? null : now.plus(lasts);
            return new Ack(ack.at(), ack.by(), note, end, ack.auto(), ack.via());
        }

        /** One line for the history. */
        public String detail() {
            String end = lasts == null ? "does not expire" : "expires in " + Text.duration(lasts);
            return withNote("acknowledgement changed by " + by + ", it " + end, message);
        }
    }

    /**
     * A user withdraws an acknowledgement, whoever gave it.
     *
     * @param message a note; empty if there is none
     * @param atOnce whether it ends now even if the readings are normal, as a colleague is to be called
     */
    record Withdraw(String by, String message, boolean atOnce) implements Signal {
        /** One line for the history and for notifications. */
        public String detail(Ack ack) {
            return withNote(
                    "acknowledgement" + (ack.by().equals(by) ? "" : " of " + ack.by()) + " withdrawn by " + by,
                    message);
        }
    }

    private static String withNote(String text, String note) {
        return note.isEmpty() ? text : text + ": " + note;
    }

    /**
     * The service of a receiver takes back the acknowledgements that were given there, also those of affected teams.
     *
     * @param via the name of that receiver
     */
    record Unacknowledge(String via) implements Signal {}

    /**
     * The acknowledgement of another alert covers this one too.
     *
     * @param givenFor the name of that alert
     */
    record ShareAck(Ack ack, String givenFor) implements Signal {}

    /**
     * The sender of the alert reports a new start, which no acknowledgement so far covers.
     *
     * @param detail what has happened, for people
     */
    record StartsAgain(String detail) implements Signal {}

    /** The acknowledgement may have expired. */
    record CheckAckExpiry() implements Signal {}

    /**
     * The next escalation level is due.
     *
     * @param escalations the escalations of the rules for that level
     * @param since from when the level counts: when it was due, also if that has passed
     * @param early whether the level before is passed over, as no one is on call there
     * @param by the person who asks for it before its time; null if none does
     * @param schedule the alert's schedule after this level; null if it stays as it is
     */
    record Escalate(List<Escalation> escalations, Instant since, boolean early, String by, EscalationSchedule schedule)
            implements Signal {
        public Escalate {
            escalations = List.copyOf(escalations);
        }

        /** Why it follows a level, for people. */
        public String reason(int levelBefore) {
            if (by != null) {
                return by + " asks for the next person";
            }
            return early
                    ? "No one is on call at level " + levelBefore
                    : escalations.get(0).reason();
        }
    }

    /**
     * Other rows of tables of routes apply to the alert.
     *
     * @param schedule the one for these rows
     */
    record Reschedule(EscalationSchedule schedule) implements Signal {}

    /**
     * The teams that the alert affects have changed.
     *
     * @param teams all of them, from now on
     * @param paused whether their acknowledgements stop the escalation of the alert itself
     * @param cause what made this known
     * @param detail one line for the history; null if the change is not worth one
     * @param handsOn whether a person has withdrawn the acknowledgement of a team, or passed the alert on for one
     */
    record Teams(List<AffectedTeam> teams, boolean paused, TransitionCause cause, String detail, boolean handsOn)
            implements Signal {}

    /**
     * A firing alert is due to be repeated.
     *
     * @param to the receivers to notify
     * @param reminders replaces {@link io.tocsin.tracking.LifecycleState#reminders}
     */
    record Remind(List<String> to, Map<String, Instant> reminders) implements Signal {}

    /**
     * What the alert is about is gone: a node, or a label that distinguished its series.
     *
     * @param cause what ended it
     * @param because the reason, for people
     * @param by the user who said so; null if no user did
     * @param basis what the end rests on
     */
    record Gone(TransitionCause cause, String because, String by, Resolution.Basis basis) implements Signal {
        /** One that says nothing about a repair. */
        public Gone(TransitionCause cause, String because, String by) {
            this(cause, because, by, Resolution.Basis.REMOVAL);
        }
    }

    /**
     * A user resolves the alert.
     *
     * @param by name of the user
     * @param support a fresh reading that contradicts the user, as a phrase for people; null if there is none
     */
    record Resolve(String by, String support) implements Signal {}

    /**
     * More alerts are consequences of the alert than receivers know.
     *
     * @param count how many there are
     * @param consequences their names, as text
     */
    record MoreConsequences(int count, String consequences) implements Signal {}

    /**
     * The alert pages by itself from now on, as no other alert stands for it any longer. An acknowledgement ends with that.
     *
     * @param detail one line for people
     * @param anew whether its escalation begins at level 0, instead of being where it would have got alone
     * @param cause what made this known
     */
    record Release(String detail, boolean anew, TransitionCause cause) implements Signal {}

    /**
     * Whether the rules ask for a flap detection of the alert.
     *
     * @param limits null if they do not
     */
    record DetectFlapping(FlapDetection limits) implements Signal {}

    /**
     * What suppresses the alert at present.
     *
     * @param suppression null if nothing does
     * @param end how the suppression before has ended; null if one goes on, or if it was the wait for a likely cause that has fired
     * @param cause what made this known
     */
    record Suppress(Suppression suppression, Suppression.End end, TransitionCause cause) implements Signal {}

    /**
     * A recovery action begins, ends, waits or is stopped.
     *
     * @param log the attempts from now on
     * @param cause what made this known
     * @param by the action, or the person who stops it
     * @param detail one line for people
     */
    record Recover(RecoveryLog log, TransitionCause cause, String by, String detail) implements Signal {}

    /**
     * The receivers of the alert change with the configuration, or with who is on call and can be reached.
     *
     * @param detail one line for people
     * @param cause what made this known
     */
    record Reroute(String detail, TransitionCause cause) implements Signal {}
}
