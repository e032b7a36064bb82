package io.tocsin.config.reload;

import io.tocsin.config.share.DefaultRules;
import io.tocsin.config.share.FolderOrigin;
import io.tocsin.config.share.RuleLedger.Folder;
import io.tocsin.config.share.RuleLedgerStore.Snapshot;
import io.tocsin.config.share.RuleMerge;
import io.tocsin.config.share.RuleMerge.Mode;
import io.tocsin.config.share.RuleTree;
import java.time.Duration;
import java.util.Objects;

/**
 * All that one member knows about the shared rules. Only {@link SharingProtocol#next} makes another state of it.
 *
 * @param troubledSince the uptime since which something deserves an alert; null if nothing does
 */
record SharingState(
        SharingView view, LocalEdit edit, Past past, Running running, Review review, Duration troubledSince) {
    /** How long a member that starts alone with unchanged files keeps the edits of others, as these may be starting too. */
    private static final Duration ALONE_AFTER = Duration.ofMinutes(10);

    /**
     * Where the folder comes from.
     *
     * @param base the folder as the ledger last had it, or else as it was first read; edits start from it if the ledger lacks this
     *     member
     * @param newcomer whether the shared rules knew nothing of this member at its start
     */
    record Past(FolderOrigin origin, DefaultRules defaults, RuleTree base, boolean newcomer) {}

    /** Why a member runs its files. */
    enum Source {
        /** They are the shared rules, or it is about to replace them with these. */
        SHARED,
        /** They are an edit that could not be published. */
        UNPUBLISHED,
        /** They are a forced edit that could not be published. */
        UNPUBLISHED_FORCED
    }

    /**
     * The rules that this member runs.
     *
     * @param triedId the revision that it has tried to follow since; null if none
     * @param cannotFollow why that has failed; null if it has not
     */
    record Running(RuleTree files, Source source, String triedId, String cannotFollow) {
        Running tried(String id) {
            return new Running(files, source, id, cannotFollow);
        }
    }

    /**
     * This member's part in the check of a waiting edit.
     *
     * @param since the uptime at which the members' time to answer began
     * @param checkedId the revision that this process has checked; null if none
     * @param reported whether the last result of a reload is about a waiting edit, and so is outdated when none waits
     */
    record Review(Duration since, String checkedId, boolean reported) {}

    /** @param folder null if it cannot be read */
    static SharingState atStart(
            SharingView view, RuleTree folder, RuleTree running, FolderOrigin origin, DefaultRules defaults) {
        LocalEdit edit = LocalEdit.read(folder);
        return new SharingState(
                view,
                edit,
                new Past(origin, defaults, folder, view.shared() != null && view.known() == null),
                new Running(running, Source.SHARED, null, null),
                new Review(view.members().uptime(), null, false),
                null);
    }

    SharingState with(SharingView other) {
        return new SharingState(other, edit, past, running, review, troubledSince);
    }

    SharingState with(LocalEdit other) {
        return new SharingState(view, other, past, running, review, troubledSince);
    }

    SharingState with(Running other) {
        return new SharingState(view, edit, past, other, review, troubledSince);
    }

    SharingState with(Source source) {
        return with(new Running(running.files, source, running.triedId, running.cannotFollow));
    }

    SharingState with(Review other) {
        return new SharingState(view, edit, past, running, other, troubledSince);
    }

    SharingState reviewed(String checkedId, boolean reported) {
        return with(new Review(review.since, checkedId, reported));
    }

    SharingState troubled(Duration since) {
        return new SharingState(view, edit, past, running, review, since);
    }

    SharingState in(LocalEdit.Phase phase) {
        return with(edit.in(phase));
    }

    /** After the folder was read. */
    SharingState read(RuleTree files) {
        Past next = new Past(past.origin, past.defaults, past.base == null ? files : past.base, past.newcomer);
        return new SharingState(view, LocalEdit.read(files), next, running, review, troubledSince);
    }

    /** After the ledger has taken note of the folder. */
    SharingState settled() {
        LocalEdit settled = edit.in(new LocalEdit.Settled());
        Past next = new Past(FolderOrigin.KEPT, past.defaults, edit.files(), past.newcomer);
        return new SharingState(view, settled, next, running, review, troubledSince).with(Source.SHARED);
    }

    /** Merges the folder with the shared rules; both must exist. */
    RuleMerge merge(Mode mode) {
        RuleTree latest = view.shared().latest();
        Folder before = Objects.requireNonNullElseGet(
                view.known(), () -> RuleMerge.firstSight(view.ledger(), latest, past.base, view.millis()));
        RuleMerge.Member member =
                new RuleMerge.Member(before, edit.files(), past.origin, past.defaults, view.members()::exists);
        return RuleMerge.of(view.ledger(), latest, member, mode, view.millis());
    }

    MemberChecks checks() {
        return new MemberChecks(view, view.members().uptime().minus(review.since));
    }

    boolean isUnpublished() {
        return running.source != Source.SHARED;
    }

    /** Whether a reload has something to do. */
    boolean needsReload() {
        return needsMerge() || needsCheck() || needsFollowing() || review.reported && !view.waits();
    }

    boolean needsMerge() {
        return edit.due() && !defers();
    }

    /** Whether this member is single, but does not yet put its unchanged files in place of what others have edited. */
    private boolean defers() {
        return view.members().single()
                && view.members().uptime().compareTo(ALONE_AFTER) < 0
                && view.known() != null
                && !past.newcomer
                && !edit.files().equals(view.shared().latest())
                && view.known().hashes().equals(edit.files().hashes());
    }

    boolean needsCheck() {
        return view.isWritable() && view.waits() && !view.ledger().latest().id().equals(review.checkedId);
    }

    boolean needsFollowing() {
        return lags() && !view.ledger().inForce().id().equals(running.triedId);
    }

    /** Whether this member runs other rules than it should. */
    boolean lags() {
        Snapshot shared = view.shared();
        if (shared == null || isUnpublished() || running.files.equals(shared.inForce())) {
            return false;
        }
        boolean aboutToBeInForce = running.files.equals(shared.latest()) && !checks().anyObjects();
        return !aboutToBeInForce && !(view.members().single() && running.files.equals(edit.files()));
    }

    /** Whether this member runs an edit that it made while the database was away, so that it keeps its clusters meanwhile. */
    boolean isAhead() {
        Snapshot shared = view.shared();
        return shared != null
                && !running.files.equals(shared.inForce())
                && (isUnpublished() || running.files.equals(shared.latest()));
    }
}
