package io.tocsin.config.reload;

import io.tocsin.config.share.RuleLedger;
import io.tocsin.config.share.RuleLedger.Folder;
import io.tocsin.config.share.RuleLedgerStore.Snapshot;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a member sees of the database, the other members and the time at one moment.
 *
 * @param shared the shared rules as they were last read; null while none are known
 * @param paused why edits cannot be published; null if they can
 * @param millis the time since the epoch
 * @param unusedId the id for a revision that is written next
 */
record SharingView(Snapshot shared, String paused, Members members, long millis, String unusedId) {
    /**
     * The members, each by its name.
     *
     * @param present all in the cluster, whatever their state; a name occurs twice if two have it
     * @param complete whether as many are present as the configuration lists
     * @param ready this member, and the others that are ready
     * @param answering those of {@code ready} that reach the database
     */
    record Roster(List<String> present, boolean complete, Set<String> ready, Set<String> answering) {}

    /**
     * This member among the others.
     *
     * @param self its name
     * @param single see {@link SharingMembers#isSingle}
     * @param commonRules whether this member is ready, and has the rules of the largest group
     * @param storeReachable if it is not, nothing is shared for now, which other alerts report
     * @param olderLanguage {@code host:port} of those that may not understand the rules of this release
     * @param uptime how long this member has run, by a clock that never jumps
     */
    record Members(
            String self,
            Roster roster,
            boolean single,
            boolean commonRules,
            boolean storeReachable,
            List<String> olderLanguage,
            Duration uptime) {
        /** An absent member may only be restarting, unless another one has taken its place. */
        boolean exists(String name) {
            return !roster.complete || roster.present.contains(name);
        }

        boolean nameIsTaken() {
            return Collections.frequency(roster.present, self) > 1;
        }
    }

    SharingView with(Snapshot other, String why) {
        return new SharingView(other, why, members, millis, unusedId);
    }

    String self() {
        return members.self();
    }

    RuleLedger ledger() {
        return shared.ledger();
    }

    /** Whether there is a ledger, and it may be written. */
    boolean isWritable() {
        return shared != null && paused == null;
    }

    /** Whether an edit waits for the members. */
    boolean waits() {
        return shared != null && ledger().waits();
    }

    /** What the ledger remembers of this member; null if nothing. */
    Folder known() {
        return shared == null ? null : ledger().folders().get(self());
    }

    /** Whether the database was put back or repaired since an earlier view, so that it may have lost an edit of this member. */
    boolean isBehind(SharingView earlier) {
        if (earlier.shared == null || shared == null) {
            return earlier.shared != null;
        }
        return ledger().latest().number() < earlier.ledger().latest().number()
                || earlier.known() != null && known() == null;
    }

    /** Whether the same folder may be judged otherwise than in an earlier view. */
    boolean mayMergeUnlike(SharingView earlier) {
        if (paused != null || shared == null) {
            return false;
        }
        return !earlier.isWritable()
                || !ledger().latest().equals(earlier.ledger().latest())
                || !ledger().inForce().equals(earlier.ledger().inForce())
                || !otherFolders().equals(earlier.otherFolders())
                || members.nameIsTaken() != earlier.members.nameIsTaken()
                || !members.olderLanguage().equals(earlier.members.olderLanguage());
    }

    private Map<String, Folder> otherFolders() {
        Map<String, Folder> others = new HashMap<>(ledger().folders());
        others.remove(self());
        return others;
    }
}
