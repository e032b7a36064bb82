package io.tocsin.config.reload;

import io.tocsin.config.reload.LocalEdit.AwaitsUpgrade;
import io.tocsin.config.reload.LocalEdit.Checking;
import io.tocsin.config.reload.LocalEdit.Open;
import io.tocsin.config.reload.LocalEdit.Refused;
import io.tocsin.config.reload.LocalEdit.Rejected;
import io.tocsin.config.reload.SharingProtocol.Transition;
import io.tocsin.config.reload.SharingState.Source;
import io.tocsin.config.reload.SharingStep.Task;
import io.tocsin.config.share.RuleLedger;
import io.tocsin.config.share.RuleLedger.Revision;
import io.tocsin.config.share.RuleMerge;
import io.tocsin.config.share.RuleMerge.Mode;
import io.tocsin.config.share.RuleTree;
import java.util.List;
import java.util.function.Predicate;

/**
 * The part of {@link SharingProtocol} that takes this member's own edit through its phases.
 *
 * <pre>
 * from       when                                                  to
 * any        the folder is read                                    Open, due
 * Settled    the database goes back, or the member becomes single  Open, due
 * any other  the folder changes during the reload that read it     Outdated, which is never due
 * any other  the shared rules change, or the database is back      the same, due
 *
 * due        the merge finds no edit                               Settled; Open without the database
 * due        it finds a conflict, old files, or the name is taken  Refused
 * due        it finds the files that were rejected                 Rejected
 * due        it finds an edit                                      Checking
 *
 * Checking   the checks fail                                       Rejected
 * Checking   they pass, but the database is away                   Open, and in force on this member
 * Checking   they pass, but the shared rules have changed          Checking, due
 * Checking   they pass, but an earlier release runs                AwaitsUpgrade
 * Checking   they pass                                             Settled, and published
 * </pre>
 */
final class EditTransitions {
    private EditTransitions() {}

    static LocalEdit observed(LocalEdit edit, SharingView before, SharingView view) {
        if (view.shared() == null && edit.hold() != null) {
            return LocalEdit.read(edit.files());
        }
        if (view.isBehind(before)
                || view.members().single() && !before.members().single()) {
            return edit.reopened();
        }
        return !edit.isSettled() && view.mayMergeUnlike(before) ? edit.again() : edit;
    }

    /** The transition has no step if there is nothing to check or to report. */
    static Transition merge(SharingState state, Mode asked) {
        SharingView view = state.view();
        RuleTree files = state.edit().files();
        Mode mode = mode(state, asked);
        if (view.shared() == null) {
            return files.equals(state.running().files())
                    ? Transition.to(state.in(new Open()))
                    : check(state, files, mode);
        }
        RuleMerge merge = state.merge(mode);
        String refusal = SharingReport.refusal(merge, state.past().origin(), view.members());
        if (refusal == null && !merge.edited().isEmpty()) {
            return check(state, merge.merged(), mode);
        }
        // two members with one name have one entry in the ledger, and each would take the files of the other for its
        // former ones
        boolean records = view.isWritable() && !view.members().nameIsTaken();
        RuleLedger ledger = records && !merge.folder().equals(view.known())
                ? view.ledger().with(view.self(), merge.folder())
                : null;
        if (refusal != null) {
            return Transition.writing(state.in(new Refused(refusal)).with(Source.SHARED), ledger)
                    .then(new SharingStep(Task.CONFLICT, state.running().files(), null, mode, false));
        }
        return Transition.writing(
                records ? state.settled() : state.in(new Open()).with(Source.SHARED), ledger);
    }

    private static Mode mode(SharingState state, Mode asked) {
        if (state.view().members().single()) {
            return Mode.ALL;
        }
        UpgradeHold hold = state.edit().hold();
        return hold != null && asked == Mode.CHANGED ? hold.mode(state.view().ledger()) : asked;
    }

    private static Transition check(SharingState state, RuleTree merged, Mode mode) {
        SharingView view = state.view();
        UpgradeHold hold = state.edit().hold();
        if (state.edit().phase().equals(new Rejected(merged))
                || hold != null && (!view.isWritable() || needsUpgrade(view, merged))) {
            return Transition.to(state.in(state.edit().phase()));
        }
        boolean forced = hold != null && hold.forced() && hold.edit().files().equals(merged);
        Revision latest = view.shared() == null ? null : view.ledger().latest();
        return Transition.to(state.in(new Checking())).then(new SharingStep(Task.EDIT, merged, latest, mode, forced));
    }

    private static boolean needsUpgrade(SharingView view, RuleTree edited) {
        return !view.members().olderLanguage().isEmpty()
                && !UpgradeHold.isSafe(view.shared().latest(), edited);
    }

    /** The edit stays due if the shared rules have changed during its check. */
    static Transition reject(SharingState state, RuleTree merged) {
        LocalEdit edit = state.edit();
        return Transition.to(state.with(new LocalEdit(edit.files(), new Rejected(merged), edit.due())));
    }

    /** The transition has the accepted step if its files go into force on this member at once. */
    static Transition publish(SharingState state, SharingEvent.Accepted accepted) {
        SharingView view = state.view();
        SharingStep step = accepted.step();
        boolean forced = accepted.forced()
                || state.running().source() == Source.UNPUBLISHED_FORCED
                        && step.files().equals(state.running().files());
        if (!view.isWritable()) {
            return Transition.to(state.in(new Open()).with(forced ? Source.UNPUBLISHED_FORCED : Source.UNPUBLISHED))
                    .then(step);
        }
        RuleMerge merge = state.merge(step.mode());
        if (!merge.merged().equals(step.files())
                || merge.edited().isEmpty()
                || view.members().nameIsTaken()) {
            return Transition.to(state.with(state.edit().again()));
        }
        if (needsUpgrade(view, step.files())) {
            return Transition.to(
                    state.in(new AwaitsUpgrade(new UpgradeHold(step, forced))).with(Source.SHARED));
        }
        RuleLedger next = edited(state, merge, forced, accepted.known());
        return new Transition(
                state.settled().reviewed(view.unusedId(), next.waits()),
                next,
                step.files(),
                next.waits() ? null : step);
    }

    /** The ledger with an edit and this member's check of it. It is committed if no other member has to check it. */
    private static RuleLedger edited(SharingState state, RuleMerge merge, boolean forced, Predicate<String> known) {
        SharingView view = state.view();
        List<String> earlier = view.waits() ? view.ledger().latest().receivers() : List.of();
        List<String> needed = merge.merged().receivers().stream()
                .filter(known.or(earlier::contains))
                .toList();
        RuleLedger next = view.ledger().edited(view.self(), merge, view.unusedId(), forced, needed, view.millis());
        if (!next.waits()) {
            return next;
        }
        String lacking =
                forced ? null : MemberChecks.lacking(needed, state.running().files(), known);
        return lacking != null || view.members().roster().ready().size() > 1
                ? next.checked(view.self(), lacking == null ? RuleLedger.ACCEPTED : lacking)
                : next.committed();
    }
}
