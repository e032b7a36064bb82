package io.tocsin.monitor.causes;

import io.tocsin.model.Alert;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.StateHistory;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;

/** Finds what suppresses an alert: a silence or maintenance, else the alert that is its cause, else that it flaps. */
public final class SuppressionFinder {
    private final CauseFinder causes;
    private final LikelyLinks guesses;
    private final SeveralNodes several;
    private final GuessAgenda postponed;
    private final SilencedNodes nodes;
    private SilenceIndex silences;

    /** When the next silence or maintenance begins; null if none does. */
    private Instant nextSilence;

    /** Whether the rules have named the causes of the restored alerts. */
    private boolean causesKnown;

    public SuppressionFinder(
            CauseFinder causes,
            LikelyLinks guesses,
            SeveralNodes several,
            GuessAgenda postponed,
            SilencedNodes nodes,
            SilenceIndex silences) {
        this.nodes = nodes;
        this.causes = causes;
        this.guesses = guesses;
        this.several = several;
        this.postponed = postponed;
        this.silences = silences;
    }

    /** The silences and maintenance windows in force. */
    public SilenceIndex silences() {
        return silences;
    }

    /** Puts silences in force, as they are at an instant. */
    public void useSilences(SilenceIndex other, Instant now) {
        silences = other;
        nextSilence = other.nextStart(now);
        nodes.use(other);
    }

    /** When the next silence or maintenance begins, or that of a silent node ends; null if none does. */
    public Instant nextSilence() {
        return Deadlines.earliest(nextSilence, nodes.nextEnd());
    }

    /** The silence or maintenance that covers an alert or all of its nodes; null if none does. */
    public Suppression silence(Alert alert, Instant now) {
        return silence(alert, silences, now);
    }

    /** The same among other silences than those in force. */
    public Suppression silence(Alert alert, SilenceIndex among, Instant now) {
        return nodes.find(alert, among, now);
    }

    /** Until when a silence or a maintenance window covers the failure of a node; null if none does. */
    public Instant nodeSilencedUntil(String node, Instant now) {
        Suppression silence = nodes.ofNode(node, silences, now);
        return silence == null ? null : silence.until();
    }

    /** From now on, an alert whose cause the rules do not name has none; before, restored alerts keep theirs. */
    public void useCauses() {
        causesKnown = true;
    }

    /**
     * What suppresses an alert at present; null if nothing does.
     *
     * @param settled whether the rules have seen all changes of alerts; until then, the wait for a likely cause neither begins nor ends
     */
    public Suppression find(StoredAlert life, TransitionCause cause, boolean settled, Instant now) {
        Suppression before = life.alert().suppression();
        // whatever has held back an alert that the guard has released may be wrong again
        boolean isReleased = life.link().released();
        Suppression present = isReleased ? silences.find(life.alert(), now) : silence(life.alert(), now);
        if (present == null && !isReleased) {
            present =
                    causesKnown || before == null || !before.isByAlert() ? byCause(life, cause, settled, now) : before;
        }
        if (present != null) {
            return present;
        }
        present = flapping(life, cause, now);
        // without the pending cause, receivers would have been notified when it fired
        if (before == null
                || before.kind() == Suppression.Kind.POSSIBLE_CONSEQUENCE
                || present != null && before.kind() == present.kind()) {
            return present;
        }
        boolean isClear = present == null
                ? life.tracking().normalSince() != null
                : life.tracking().history().flapsAndIsClear();
        // receivers are notified if it fires again
        return isClear ? before : present;
    }

    private Suppression byCause(StoredAlert life, TransitionCause trigger, boolean settled, Instant now) {
        Suppression certain = causes.find(
                life,
                trigger,
                other -> nodes.mayHide(other.alert(), life.alert(), silences, now) && several.mayHide(other, life, now),
                now);
        if (certain != null && certain.kind() == Suppression.Kind.CONSEQUENCE) {
            return certain;
        }
        if (!settled) {
            postponed.changed(life.alert().id());
        }
        Suppression guess = settled
                ? guesses.awaited(life, other -> silence(other, now) != null, now)
                : life.alert().suppression();
        return guess != null && guess.likely() ? guess : certain;
    }

    /** How the suppression of an alert has ended that {@link #find} finds no longer; null if it has waited for a likely cause that has fired. */
    public Suppression.End end(StoredAlert life, Instant now) {
        Suppression before = life.alert().suppression();
        return switch (before.kind()) {
            case SILENCE, MAINTENANCE ->
                silences.isInForce(before.id(), now) ? Suppression.End.NO_LONGER_APPLIES : Suppression.End.OVER;
            case CONSEQUENCE -> causes.end(life, now);
            case POSSIBLE_CONSEQUENCE -> before.likely() && guesses.hasWaitedFor(life) ? null : Suppression.End.OVER;
            case FLAPPING -> Suppression.End.OVER;
        };
    }

    /** What suppresses an alert that flaps; null if it does not, or not any longer. */
    private static Suppression flapping(StoredAlert life, TransitionCause cause, Instant now) {
        StateHistory history = life.tracking().history();
        // without fresh readings it is unknown whether its state has lasted
        boolean goesOn = history.flaps()
                && (cause == TransitionCause.RESTORE
                        || life.alert().stale()
                        || life.tracking().clearSince() != null
                        || history.flapsAndIsClear()
                        || history.endsAt().isAfter(now));
        return goesOn ? history.suppression(now) : null;
    }
}
