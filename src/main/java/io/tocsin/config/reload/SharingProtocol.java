package io.tocsin.config.reload;

import io.tocsin.config.reload.SharingState.Review;
import io.tocsin.config.reload.SharingState.Running;
import io.tocsin.config.reload.SharingState.Source;
import io.tocsin.config.reload.SharingStep.Task;
import io.tocsin.config.share.RuleLedger;
import io.tocsin.config.share.RuleLedger.Folder;
import io.tocsin.config.share.RuleLedger.Revision;
import io.tocsin.config.share.RuleMerge;
import io.tocsin.config.share.RuleMerge.Mode;
import io.tocsin.config.share.RuleTree;
import io.tocsin.model.Text;

/**
 * How members share their rules, as one pure function. A member publishes an edit in the ledger, every ready member writes the result
 * of its check there, and the first one to see that none is missing commits it. All then follow.
 */
final class SharingProtocol {
    private static final int MAX_OBJECTION = 400;

    private SharingProtocol() {}

    /**
     * The result of an event. If the ledger cannot be written, all of it is void, and the event is applied again to a newer view.
     *
     * @param ledger replaces the ledger of the view; null if that stays
     * @param files those of a new revision in it; null if it has none
     * @param step what the reload does next; null if nothing
     */
    record Transition(SharingState state, RuleLedger ledger, RuleTree files, SharingStep step) {
        static Transition to(SharingState state) {
            return writing(state, null);
        }

        static Transition writing(SharingState state, RuleLedger ledger) {
            return new Transition(state, ledger, null, null);
        }

        Transition then(SharingStep next) {
            return new Transition(state, ledger, files, next);
        }
    }

    static Transition next(SharingState state, SharingEvent event) {
        Running running = state.running();
        if (event instanceof SharingEvent.Observed observed) {
            return Transition.to(observed(state, observed.view()));
        } else if (event instanceof SharingEvent.Tick) {
            return tick(timed(state));
        } else if (event instanceof SharingEvent.FolderRead read) {
            return Transition.to(state.read(read.files()));
        } else if (event instanceof SharingEvent.Reconfigured) {
            return Transition.to(unchecked(state));
        } else if (event instanceof SharingEvent.Forced) {
            return forced(state);
        } else if (event instanceof SharingEvent.Asked asked) {
            return asked(state, asked.mode());
        } else if (event instanceof SharingEvent.Accepted accepted) {
            return EditTransitions.publish(state, accepted);
        } else if (event instanceof SharingEvent.Rejected rejected) {
            return EditTransitions.reject(state, rejected.merged());
        } else if (event instanceof SharingEvent.Checked checked) {
            return checked(state, checked);
        } else if (event instanceof SharingEvent.Runs runs) {
            return Transition.to(runs(state, runs.files()));
        } else if (event instanceof SharingEvent.CannotFollow cannot) {
            return Transition.to(
                    state.with(new Running(running.files(), running.source(), running.triedId(), cannot.reason())));
        } else if (event instanceof SharingEvent.Dropped dropped) {
            LocalEdit edit = dropped.readFolder() && !state.edit().isSettled()
                    ? state.edit().in(new LocalEdit.Outdated())
                    : state.edit();
            return Transition.to(unchecked(state).with(edit.again()));
        }
        throw new IllegalArgumentException(
                "no transition for " + event.getClass().getSimpleName());
    }

    private static SharingState observed(SharingState state, SharingView view) {
        SharingView before = state.view();
        SharingState next = state.with(view).with(EditTransitions.observed(state.edit(), before, view));
        boolean sameWait = before.isWritable()
                && view.waits()
                && view.ledger().latest().id().equals(before.ledger().latest().id());
        if (!sameWait) {
            Review review = state.review();
            next = next.with(new Review(view.members().uptime(), review.checkedId(), review.reported()));
        }
        boolean nothingToPublish = next.edit().files() == null || next.edit().phase() instanceof LocalEdit.Rejected;
        return view.paused() == null && nothingToPublish ? next.with(Source.SHARED) : next;
    }

    /** A refusal is then reported again, or a reload that waits for its result would take this success for its own. */
    private static SharingState runs(SharingState state, RuleTree files) {
        SharingState next = state.with(new Running(files, state.running().source(), null, null));
        return state.edit().phase() instanceof LocalEdit.Refused
                ? next.with(state.edit().again())
                : next;
    }

    private static SharingState unchecked(SharingState state) {
        return state.reviewed(null, state.review().reported())
                .with(state.running().tried(null));
    }

    private static SharingState timed(SharingState state) {
        if (new SharingReport(state).problem() == null) {
            return state.troubled(null);
        }
        return state.troubledSince() == null
                ? state.troubled(state.view().members().uptime())
                : state;
    }

    private static Transition tick(SharingState state) {
        SharingView view = state.view();
        if (view.paused() == null && view.shared() == null && mayBegin(state)) {
            return begin(state);
        }
        if (state.needsMerge() && state.edit().phase() instanceof LocalEdit.Open) {
            // most starts have no edit, and need not compile the rules again to find that out
            Transition merged = EditTransitions.merge(state, Mode.CHANGED);
            if (merged.step() == null) {
                return merged;
            }
        }
        return Transition.writing(state, view.isWritable() ? answer(state) : null);
    }

    /** The first shared rules are those that own the clusters. */
    private static boolean mayBegin(SharingState state) {
        return state.view().members().commonRules()
                && state.running().files().equals(state.edit().files());
    }

    private static Transition begin(SharingState state) {
        SharingView view = state.view();
        RuleTree files = state.running().files();
        RuleLedger first = RuleLedger.first(view.unusedId(), files, view.self(), view.millis());
        Folder folder = RuleMerge.firstSight(first, files, files, view.millis());
        return new Transition(state.settled(), first.with(view.self(), folder), files, null);
    }

    /** The ledger with what this member has to add; null if nothing. */
    private static RuleLedger answer(SharingState state) {
        RuleLedger ledger = state.view().ledger();
        String self = state.view().self();
        if (ledger.waits() && !ledger.checks().containsKey(self)) {
            return ledger.checked(self, RuleLedger.CHECKING);
        }
        if (ledger.waits() && state.checks().open().isEmpty()) {
            return ledger.committed();
        }
        boolean follows = state.running().files().equals(state.view().shared().inForce());
        return follows && !ledger.followers().contains(self) ? ledger.followedBy(self) : null;
    }

    private static Transition forced(SharingState state) {
        SharingView view = state.view();
        boolean news =
                view.isWritable() && view.waits() && !view.ledger().latest().forced();
        return Transition.writing(state, news ? view.ledger().forced() : null);
    }

    /** This member's edit comes first, then the check of a waiting one, then the rules in force. */
    private static Transition asked(SharingState before, Mode mode) {
        SharingView view = before.view();
        SharingState state =
                before.reviewed(before.review().checkedId(), before.review().reported() && view.waits());
        boolean merges =
                mode == Mode.CHANGED ? state.needsMerge() : state.edit().files() != null;
        Transition merged = merges ? EditTransitions.merge(state, mode) : Transition.to(state);
        if (merged.step() != null) {
            return merged;
        }
        state = merged.state();
        if (state.needsCheck()) {
            Revision latest = view.ledger().latest();
            return Transition.writing(state.reviewed(latest.id(), state.review().reported()), merged.ledger())
                    .then(new SharingStep(Task.CHECK, view.shared().latest(), latest, mode, latest.forced()));
        }
        if (mode == Mode.CHANGED ? state.needsFollowing() : state.lags()) {
            Revision inForce = view.ledger().inForce();
            return Transition.writing(state.with(state.running().tried(inForce.id())), merged.ledger())
                    .then(new SharingStep(Task.FOLLOW, view.shared().inForce(), inForce, mode, inForce.forced()));
        }
        return merged.then(new SharingStep(Task.KEEP, state.running().files(), null, mode, false));
    }

    private static Transition checked(SharingState state, SharingEvent.Checked checked) {
        SharingView view = state.view();
        if (!view.isWritable()) {
            return Transition.to(state.reviewed(null, true));
        }
        String result =
                checked.objection() == null ? RuleLedger.ACCEPTED : Text.cut(checked.objection(), MAX_OBJECTION);
        boolean news = view.waits()
                && view.ledger().latest().id().equals(checked.revision().id())
                && !result.equals(view.ledger().checks().get(view.self()));
        return Transition.writing(
                state.reviewed(state.review().checkedId(), true),
                news ? view.ledger().checked(view.self(), result) : null);
    }
}
