package io.tocsin.tracking;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;

/**
 * What an alert may do at present. The phase follows from its state, its suppression and its readings, and is never stored.
 *
 * <pre>
 * phase            notifies   escalates                       stands for others
 * ---------------  ---------  ------------------------------  -----------------
 * PENDING          nothing    no                              no
 * ACTIVE           all        yes                             yes
 * RECOVERING       all        with the next bad reading       yes
 * FLAPPING         only news  if critical                     yes
 * FLAPPING_NORMAL  only news  the same, with the next return  yes, until it has recovered
 * SUPPRESSED       nothing    no                              yes, until it has recovered
 * </pre>
 *
 * A cause that flaps stays open after it has recovered; {@code monitor.FlappingCauses} says when that is.
 * An acknowledgement is no phase, because it can hold for one team and not for another. In every phase, the receivers that know
 * an alert are notified of its acknowledgement and of its end.
 */
public enum AlertPhase {
    /** Its hold is running. */
    PENDING(Notifies.NOTHING, Escalates.NO, false),
    /** It has fired, its problem is present, and nothing holds it back. */
    ACTIVE(Notifies.ALL, Escalates.YES, true),
    /** Its readings are normal, and its resolve delay is running. */
    RECOVERING(Notifies.ALL, Escalates.YES, true),
    /** It flaps, and its problem is present. */
    FLAPPING(Notifies.NEWS, Escalates.IF_CRITICAL, true),
    /** It flaps, and its readings are normal, or have not been bad again for as long as its hold. */
    FLAPPING_NORMAL(Notifies.NEWS, Escalates.IF_CRITICAL, true),
    /** A silence, a maintenance window or another alert holds it back, whether it flaps or not. */
    SUPPRESSED(Notifies.NOTHING, Escalates.NO, true);

    private enum Notifies {
        NOTHING,
        NEWS,
        ALL
    }

    private enum Escalates {
        NO,
        IF_CRITICAL,
        YES
    }

    private final Notifies notifies;
    private final Escalates escalates;
    private final boolean standsForOthers;

    AlertPhase(Notifies notifies, Escalates escalates, boolean standsForOthers) {
        this.notifies = notifies;
        this.escalates = escalates;
        this.standsForOthers = standsForOthers;
    }

    /**
     * The phase of an alert whose readings are not at hand, as in a notification. Its problem counts as present. For a resolved
     * alert, it is the phase in which it ended.
     */
    public static AlertPhase of(Alert alert) {
        return of(alert.state(), alert.suppression(), false);
    }

    /**
     * The phase for the parts of an alert.
     *
     * @param suppression null if nothing suppresses it
     * @param normal as {@link LifecycleState#isNormal}
     */
    public static AlertPhase of(AlertState state, Suppression suppression, boolean normal) {
        if (state == AlertState.PENDING) {
            return PENDING;
        } else if (suppression == null) {
            return normal ? RECOVERING : ACTIVE;
        } else if (suppression.kind() == Suppression.Kind.FLAPPING) {
            return normal ? FLAPPING_NORMAL : FLAPPING;
        }
        return SUPPRESSED;
    }

    /** Whether receivers may hear what is news to them, for example that the alert affects their team. */
    public boolean mayNotify() {
        return notifies != Notifies.NOTHING;
    }

    /** Whether receivers also hear each time that it fires or changes its severity. */
    public boolean mayNotifyChanges() {
        return notifies == Notifies.ALL;
    }

    /** Whether flapping, and nothing else, holds its changes back. */
    public boolean flaps() {
        return notifies == Notifies.NEWS;
    }

    /**
     * Whether its steps and reminders are planned. One that falls due while the readings are normal waits for a bad one.
     *
     * @param severity that of the alert, or for an affected team that of its consequences
     */
    public boolean mayEscalate(Severity severity) {
        return escalates == Escalates.YES || escalates == Escalates.IF_CRITICAL && severity == Severity.CRITICAL;
    }

    /** Whether a person may pass it on to a colleague. The problem of an alert that flaps is expected back at any moment. */
    public boolean mayBePassedOn() {
        return this == ACTIVE || flaps();
    }

    /**
     * Whether it may hold back its consequences, as its own notifications stand for theirs. An alert that flaps, also a suppressed one, does
     * not while it counts as recovered. That depends on its findings and its own causes, so the monitor's {@code FlappingCauses} decides it.
     */
    public boolean mayStandForOthers() {
        return standsForOthers;
    }
}
