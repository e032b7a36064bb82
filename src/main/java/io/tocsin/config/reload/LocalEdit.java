package io.tocsin.config.reload;

import io.tocsin.config.share.RuleTree;

/**
 * The rules folder of this member, and how far its edit has got. {@link EditTransitions} has the table of the phases.
 *
 * @param files the folder when it was last read; null if it could not be
 * @param due whether it is to be merged with the shared rules
 */
record LocalEdit(RuleTree files, Phase phase, boolean due) {
    sealed interface Phase {}

    /** The ledger knows the folder, or there is none. The member follows the others. */
    record Settled() implements Phase {}

    /** The ledger does not know the folder yet. */
    record Open() implements Phase {}

    /** The files may have been half written when they were read, so they count only after the next reading. */
    record Outdated() implements Phase {}

    /** A reload is checking the merged files. */
    record Checking() implements Phase {}

    /** These merged files have failed the checks, and need not be checked again. */
    record Rejected(RuleTree merged) implements Phase {}

    /** The edit would undo that of somebody else, so a person has to decide. */
    record Refused(String reason) implements Phase {}

    /** The edit has passed the checks, and waits for the end of a rolling upgrade. */
    record AwaitsUpgrade(UpgradeHold hold) implements Phase {}

    static LocalEdit read(RuleTree files) {
        return new LocalEdit(files, new Settled(), false).reopened();
    }

    LocalEdit in(Phase next) {
        return new LocalEdit(files, next, false);
    }

    boolean isSettled() {
        return phase instanceof Settled;
    }

    /** Due, unless it is settled or outdated. */
    LocalEdit again() {
        return new LocalEdit(files, phase, !isSettled() && !(phase instanceof Outdated));
    }

    /** Due, even if it was settled. */
    LocalEdit reopened() {
        return (isSettled() && files != null ? in(new Open()) : this).again();
    }

    /** Null unless it awaits an upgrade. */
    UpgradeHold hold() {
        return phase instanceof AwaitsUpgrade waiting ? waiting.hold() : null;
    }
}
