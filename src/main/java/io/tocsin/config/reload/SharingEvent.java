package io.tocsin.config.reload;

import io.tocsin.config.share.RuleLedger.Revision;
import io.tocsin.config.share.RuleMerge.Mode;
import io.tocsin.config.share.RuleTree;
import java.util.function.Predicate;

/** All that can happen to a member that shares its rules. */
sealed interface SharingEvent {
    /** The database, the members and the time were read. */
    record Observed(SharingView view) implements SharingEvent {}

    /** It is time to do what needs no reload, such as committing an edit that all members have checked. */
    record Tick() implements SharingEvent {}

    /** The folder was read; {@code files} is null if that has failed. */
    record FolderRead(RuleTree files) implements SharingEvent {}

    /** The configuration may have changed, so earlier checks count no longer. */
    record Reconfigured() implements SharingEvent {}

    /** A person has overridden the objections to the waiting edit. */
    record Forced() implements SharingEvent {}

    /** A reload asks for its step. */
    record Asked(Mode mode) implements SharingEvent {}

    /**
     * An edit has passed the checks of this member.
     *
     * @param known whether the configuration has a receiver, rota or person
     */
    record Accepted(SharingStep step, boolean forced, Predicate<String> known) implements SharingEvent {}

    /** The merged files of an edit have failed the checks of this member. */
    record Rejected(RuleTree merged) implements SharingEvent {}

    /** This member has checked a waiting revision; {@code objection} is null if it can run it. */
    record Checked(Revision revision, String objection) implements SharingEvent {}

    /** This member runs these files from now on. */
    record Runs(RuleTree files) implements SharingEvent {}

    /** This member cannot run the shared rules. */
    record CannotFollow(String reason) implements SharingEvent {}

    /**
     * The last step was dropped, as files changed while they were checked.
     *
     * @param readFolder whether it has read the folder, which may have been half written then
     */
    record Dropped(boolean readFolder) implements SharingEvent {}
}
