package io.tocsin.config.reload;

import io.tocsin.config.share.RuleLedger;
import io.tocsin.config.share.RuleLedger.Revision;
import io.tocsin.config.share.RuleLedgerStore.Snapshot;
import io.tocsin.config.share.RuleTree;
import io.tocsin.model.Text;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Says which members hold up an edit of the shared rules, and why.
 *
 * @param waited how long they have had to answer
 */
record MemberChecks(SharingView view, Duration waited) {
    /** How long an edit waits for a member that shows no sign of having seen it. */
    private static final Duration SILENCE = Duration.ofSeconds(10);

    /** How long it waits for a member that is checking it. */
    private static final Duration LONGEST_CHECK = Duration.ofMinutes(2);

    /**
     * Why a member must not go from some files to a revision: notifications that the editing member sends would be lost here.
     *
     * @param needed the {@link Revision#receivers}
     * @param known whether the configuration of the member has a name
     * @return null if it lacks none, or only those that the former files name too
     */
    static String lacking(List<String> needed, RuleTree former, Predicate<String> known) {
        List<String> unknown = needed.stream().filter(known.negate()).toList();
        Set<String> before = unknown.isEmpty() ? Set.of() : former.receivers();
        List<String> lacking =
                unknown.stream().filter(name -> !before.contains(name)).toList();
        return lacking.isEmpty()
                ? null
                : "its configuration lacks the receiver, rota or person " + SharingReport.listed(lacking) + "; "
                        + ReloadDecision.Objection.FORCE;
    }

    /** The members that hold the waiting edit up, each with its reason. */
    Map<String, String> open() {
        Map<String, String> reasons = new TreeMap<>();
        if (!view.waits()) {
            return reasons;
        }
        RuleLedger ledger = view.ledger();
        Set<String> answering = view.members().roster().answering();
        for (String member : view.members().roster().ready()) {
            String result = ledger.checks().get(member);
            if (result == null || result.equals(RuleLedger.CHECKING)) {
                if (waited.compareTo(result != null && answering.contains(member) ? LONGEST_CHECK : SILENCE) < 0) {
                    reasons.put(member, RuleLedger.CHECKING);
                }
            } else if (RuleLedger.objects(result) && !ledger.latest().forced()) {
                reasons.put(member, result);
            }
        }
        return reasons;
    }

    /** Whether a member cannot run the waiting edit. */
    boolean anyObjects() {
        return open().values().stream().anyMatch(RuleLedger::objects);
    }

    /** What the latest edit waits for, in one line; null if none waits. */
    String text() {
        if (!view.waits()) {
            return null;
        }
        Snapshot shared = view.shared();
        String reasons = open().entrySet().stream()
                .map(one -> one.getKey() + (RuleLedger.objects(one.getValue()) ? ": " : " ") + one.getValue())
                .collect(Collectors.joining("; "));
        return Text.clean("the edit of " + SharingReport.listed(shared.latest().differences(shared.inForce())) + " on "
                + shared.ledger().latest().member() + " waits for the members"
                + (reasons.isEmpty() ? "" : ": " + reasons));
    }
}
