package io.tocsin.config.reload;

import io.tocsin.config.share.RuleLedger.Revision;
import io.tocsin.config.share.RuleMerge.Mode;
import io.tocsin.config.share.RuleTree;

/**
 * What the sharing asks a reload to do with some files.
 *
 * @param revision the shared one that the files are, or that the edit builds on; null if there is none
 * @param forced whether the files were forced earlier, here or on another member
 */
record SharingStep(Task task, RuleTree files, Revision revision, Mode mode, boolean forced) {
    enum Task {
        /** Check an edit of this member, and publish it. */
        EDIT,
        /** Check the waiting edit against this member's configuration. */
        CHECK,
        /** Put the shared rules in force. */
        FOLLOW,
        /** Nothing: this member runs what it should. */
        KEEP,
        /** Nothing: the edit of this member is refused. */
        CONFLICT
    }
}
