package io.tocsin.night;

import io.tocsin.evaluate.RuleSet;
import java.util.List;
import java.util.Optional;

/** Plays nights under the rules of one folder. Any number of threads may use it.
 *
 * @param nextPerson whether the folder's shipped escalation names the next person of the rota
 */
record Simulation(RuleSet rules, boolean nextPerson) {
    /** With the rules of this release. */
    Simulation(RuleSet rules) {
        this(rules, true);
    }

    /** The first violation of each invariant. */
    List<Violation> violations(Night night) {
        Transcript transcript = NightRun.play(night, rules);
        transcript.escalatesToNextPerson = nextPerson;
        transcript.findsOutages = rules.texts().containsKey("quorum/nodes_down.drl");
        return Invariant.violations(night, transcript);
    }

    /** The smallest night that shows a kind of violation, as a scenario that fails. */
    String shrunk(Night night, String kind) {
        Night small = Shrinker.shrink(night, one -> violation(one, kind).isPresent());
        return ScenarioText.failing(
                small, NightRun.play(small, rules), violation(small, kind).orElseThrow());
    }

    private Optional<Violation> violation(Night night, String kind) {
        return violations(night).stream().filter(one -> one.kind().equals(kind)).findFirst();
    }
}
