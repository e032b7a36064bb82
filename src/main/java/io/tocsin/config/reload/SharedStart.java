package io.tocsin.config.reload;

import io.tocsin.config.share.RuleLedger;
import io.tocsin.config.share.RuleLedgerStore.Snapshot;
import io.tocsin.config.share.RuleMerge.Mode;
import io.tocsin.config.share.RuleTree;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the files with which a member starts when there are shared rules. Mostly these are the rules in force, and an edit of its
 * folder is judged once it runs.
 *
 * @param known whether its configuration has a receiver, rota or person
 * @param keepsGuards whether the guards allow going from the first files to the second
 */
record SharedStart(
        Snapshot shared, String member, Predicate<String> known, BiPredicate<RuleTree, RuleTree> keepsGuards) {
    /** The files for a member in its first state. A single member runs its folder. */
    RuleTree files(SharingState state) {
        RuleTree folder = state.edit().files();
        if (folder != null && state.view().members().single()) {
            return ifGuarded(folder);
        }
        return among(
                state.running().files(),
                folder == null ? shared.latest() : state.merge(Mode.CHANGED).merged());
    }

    /**
     * For one of several members.
     *
     * @param own the rules that it would run alone
     * @param edited the latest shared files with its edit
     */
    private RuleTree among(RuleTree own, RuleTree edited) {
        if (!edited.equals(shared.inForce())) {
            Set<String> before = unknown(shared.inForce());
            Set<String> after = unknown(edited);
            if (before.containsAll(after) && before.size() > after.size()) {
                // a receiver was renamed in both the configuration and the table
                return ifGuarded(edited);
            }
        }
        RuleLedger ledger = shared.ledger();
        boolean settled = ledger.inForce().forced() || ledger.followers().contains(member);
        // with other rules it owns no cluster beside the others, so it loses none of their notifications
        return settled || MemberChecks.lacking(ledger.inForce().receivers(), own, known) == null
                ? shared.inForce()
                : own;
    }

    private RuleTree ifGuarded(RuleTree files) {
        boolean checked = files.equals(shared.inForce()) || files.equals(shared.latest());
        return checked || keepsGuards.test(shared.inForce(), files) ? files : shared.inForce();
    }

    private Set<String> unknown(RuleTree files) {
        return files.receivers().stream().filter(known.negate()).collect(Collectors.toSet());
    }
}
