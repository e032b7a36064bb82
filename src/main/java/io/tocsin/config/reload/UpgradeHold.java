package io.tocsin.config.reload;

import io.tocsin.config.share.RuleLedger;
import io.tocsin.config.share.RuleMerge.Mode;
import io.tocsin.config.share.RuleTree;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An edit that has passed the checks of this member, and is not published while members of an earlier release run.
 *
 * <p>Every edit is held unless it changes only numbers. A list of the new forms would miss one sooner or later. Nor can the older
 * member be the judge: it compiles some new forms to another meaning, reads no scenarios of others, and cannot make an edit of its own
 * while one that it does not understand is published.
 *
 * @param edit the step that would have published it
 * @param forced whether it was forced
 */
record UpgradeHold(SharingStep edit, boolean forced) {
    /** Digits within a name, as in {@code p99}, are no number. */
    private static final Pattern NUMBER = Pattern.compile("\\b\\d+(\\.\\d+)?");

    /** Whether every member that understands the shared files also understands the edited ones. */
    static boolean isSafe(RuleTree shared, RuleTree edited) {
        return shared.texts().keySet().equals(edited.texts().keySet())
                && shared.differences(edited).stream()
                        .allMatch(name -> withoutNumbers(shared, name).equals(withoutNumbers(edited, name)));
    }

    private static String withoutNumbers(RuleTree files, String name) {
        return NUMBER.matcher(files.texts().get(name)).replaceAll("0");
    }

    /** How to merge it again. A push or a forced edit does not overrule what others have edited while it was held. */
    Mode mode(RuleLedger ledger) {
        return edit.revision() != null
                        && edit.revision().id().equals(ledger.latest().id())
                ? edit.mode()
                : Mode.CHANGED;
    }

    /** What it waits for, in one line. */
    static String text(List<String> files, List<String> olderMembers) {
        return "the edit of " + SharingReport.listed(files) + " waits until all members are upgraded"
                + (olderMembers.isEmpty()
                        ? ""
                        : ", as the earlier release on " + SharingReport.listed(olderMembers)
                                + " may not understand it")
                + "; it then takes effect by itself";
    }
}
