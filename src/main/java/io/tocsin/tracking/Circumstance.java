package io.tocsin.tracking;

import io.tocsin.model.Incident;
import io.tocsin.model.Suppression;

/**
 * One fact that the detail of a {@link Transition} or {@link Notification} states in words. Code decides by its kind, and a message may
 * word it differently, while the detail stays as earlier releases read it.
 *
 * @param kind what is the case
 * @param phrase the part of the detail that a message replaces; empty if it replaces none
 * @param value what the kind leaves open; empty if nothing
 */
public record Circumstance(Kind kind, String phrase, String value) {
    /** What can be the case. The names are stored, and not published. */
    public enum Kind {
        /** A team first hears of a cause when somebody is working on it already. */
        TAKEN,
        /** A team first hears of an acknowledged alert because that has a new label. */
        NEW_LABEL,
        /** A person has silenced the alert. */
        SILENCED,
        /** An end only stops a message that still repeats. */
        ONLY_CANCELS,
        /** A service has taken its acknowledgement back. The value is the name of its receiver. */
        WITHDRAWN_AT,
        /** The problem has come back. The value is how long it was away, such as {@code 3m24s}. */
        RETURNED,
        /** The alert has outlasted its cause. The value is the {@linkplain Incident#name name} of that. */
        OUTLASTED_CAUSE,
        /** The same, but no reading has arrived since. */
        UNKNOWN_AFTER_CAUSE,
        /** The alert has outlasted a silence, a maintenance or its flapping. The value names that, such as {@code silence by ann}. */
        OUTLASTED_PAUSE,
        /** The alert causes alerts of the receiver's team. */
        AFFECTS_TEAM,
        /** The person is notified in place of another. The value is the reason in few words, such as {@code ann cannot be reached}. */
        STANDS_IN,
        /** The alert's group spans types, so its message also takes those of other types that are due with it. */
        ANY_TYPE,
        /** The alert has begun to flap. */
        FLAPS,
        /** The phrase explains why Tocsin notifies now, and says nothing about the fault. */
        MECHANICS,
        /** The alert waits for the response of a rota or a person, which a chat may mention. The value is that name. */
        ASKS,
        /** A person has withdrawn an acknowledgement or passed the alert on, although the alert as a whole keeps its state and level. */
        HANDED_ON
    }

    /** One whose words stay as they are. */
    public static Circumstance of(Kind kind) {
        return new Circumstance(kind, "", "");
    }

    /** One of the kind {@link Kind#MECHANICS}. */
    public static Circumstance mechanics(String phrase) {
        return new Circumstance(Kind.MECHANICS, phrase, "");
    }

    /** One of the kind {@link Kind#STANDS_IN}. */
    public static Circumstance standsIn(String reason) {
        return new Circumstance(Kind.STANDS_IN, "", reason);
    }

    /** One of the kind {@link Kind#ASKS}. */
    public static Circumstance asks(String name) {
        return new Circumstance(Kind.ASKS, "", name);
    }

    /** One of the kind {@link Kind#WITHDRAWN_AT}. */
    public static Circumstance withdrawnAt(String receiver) {
        return new Circumstance(Kind.WITHDRAWN_AT, "", receiver);
    }

    /** What {@link Suppression#ended(Suppression.End)} says, as a field. */
    public static Circumstance after(Suppression before, Suppression.End end) {
        if (end == Suppression.End.NO_LONGER_APPLIES || before.kind() == Suppression.Kind.POSSIBLE_CONSEQUENCE) {
            return mechanics(before.ended(end));
        }
        Kind outlasted = before.isByAlert() ? Kind.OUTLASTED_CAUSE : Kind.OUTLASTED_PAUSE;
        return new Circumstance(
                end == Suppression.End.OVER ? outlasted : Kind.UNKNOWN_AFTER_CAUSE, before.ended(end), before.name());
    }
}
