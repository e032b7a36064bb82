package io.tocsin.config.reload;

import io.tocsin.bus.Failure;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Text;
import io.tocsin.model.Wire;
import io.tocsin.monitor.port.RuleChange;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * One attempt to reload the rules, and its result.
 *
 * @param at when it ended
 * @param before the rules in force before
 * @param prepared the loaded rules, or what is wrong with them
 * @param lanes how the lanes changed
 * @param confirmed false if a lane got the rules and did not answer in time
 */
record ReloadAttempt(
        Instant at, Trigger trigger, RuleSet before, PreparedRuleSet prepared, RuleChange lanes, boolean confirmed) {

    enum Trigger implements Wire {
        /** A file changed. */
        CHANGE,
        /** {@code POST /-/reload}. */
        HTTP,
        /** {@code SIGHUP}. */
        SIGNAL
    }

    enum Outcome implements Wire {
        /** The new rules, or the new configuration, are in force. */
        TAKEN(200),
        /** The files equal what is in force. */
        UNCHANGED(200),
        /** The files do not pass the checks, or are held back. */
        REFUSED(Failure.UNPROCESSABLE),
        /** The store or a lane did not respond. */
        FAILED(Failure.BUSY);

        /** The HTTP status of the response. */
        final int status;

        Outcome(int status) {
            this.status = status;
        }
    }

    /** The rules in force since. */
    RuleSet inForce() {
        return prepared.rules() == null ? before : prepared.rules();
    }

    Outcome outcome() {
        if (succeeded()) {
            return before.hash().equals(inForce().hash()) ? Outcome.UNCHANGED : Outcome.TAKEN;
        }
        return confirmed && prepared.failure() == null ? Outcome.REFUSED : Outcome.FAILED;
    }

    boolean succeeded() {
        return confirmed && prepared.rules() != null;
    }

    /** Why the rules are not in force, in one line; null if they are. */
    String error() {
        if (prepared.rules() != null) {
            return confirmed ? null : "not every lane has confirmed the new rules in time; all will use them";
        }
        if (prepared.unshared() != null) {
            return prepared.unshared().reason();
        }
        if (prepared.objection() != null) {
            return prepared.objection().text(Part.RULES);
        }
        return prepared.failure() == null ? Text.counted(prepared.errors().size(), "problem") : prepared.failure();
    }

    /** Whether it failed for the same reasons as another attempt. */
    boolean failedLike(ReloadAttempt other) {
        return other != null
                && !succeeded()
                && error().equals(other.error())
                && prepared.errors().equals(other.prepared.errors());
    }

    /**
     * Whether another attempt may succeed without a change of the files: the store was unavailable, or files could not
     * be read, as while their folder is replaced. The latter is worth only one retry.
     */
    boolean isWorthRetrying(boolean isRetry) {
        return outcome() == Outcome.FAILED
                || !isRetry && prepared.errors().stream().anyMatch(one -> one.line() == 1 && one.column() == 1);
    }

    /** The errors, with file names that include the folder. */
    List<RuleProblem> errors(Path folder) {
        return resolve(prepared.errors(), folder);
    }

    /** The warnings, with file names that include the folder. */
    List<RuleProblem> warnings(Path folder) {
        return resolve(prepared.warnings(), folder);
    }

    private static List<RuleProblem> resolve(List<RuleProblem> problems, Path folder) {
        return problems.stream()
                .map(one -> new RuleProblem(
                        folder.resolve(one.file()).normalize().toString(),
                        one.line(),
                        one.column(),
                        one.what(),
                        one.hint(),
                        one.warning()))
                .toList();
    }

    /**
     * The cases that ran on the rules in force; null if none did.
     *
     * @param previous those of the rules before, which still apply if the rules are the same
     */
    List<RuleSetCheck.Case> cases(List<RuleSetCheck.Case> previous) {
        if (succeeded() && prepared.scenarios().caseCount() > 0) {
            return prepared.scenarios().cases();
        }
        return before.hash().equals(inForce().hash()) ? previous : null;
    }

    /** Whether the rules are in force, and their scenarios are still to run. */
    boolean awaitsScenarios() {
        return succeeded() && prepared.scenarios().deferred() != null;
    }

    /** The same attempt with the result of its deferred scenarios. */
    ReloadAttempt with(RuleSetCheck.Result scenarios) {
        List<RuleProblem> warnings = Stream.concat(scenarios.problems().stream(), prepared.problems().stream())
                .distinct()
                .toList();
        PreparedRuleSet tested =
                new PreparedRuleSet(prepared.rules(), warnings, null, false, scenarios, prepared.duration());
        return new ReloadAttempt(at, trigger, before, tested, lanes, confirmed);
    }

    static int countFiles(RuleSet rules) {
        return (int)
                rules.rules().stream().map(rule -> rule.ref().file()).distinct().count();
    }

    /** The entry of the audit log. */
    JsonObject auditEntry() {
        String detail = outcome().wire() + ", hash " + inForce().hash() + (succeeded() ? "" : ", " + error());
        return auditEntry(trigger, outcome(), "rules", detail);
    }

    static JsonObject auditEntry(Trigger trigger, Outcome outcome, String target, String detail) {
        return new JsonObject()
                .put("actor", trigger == Trigger.CHANGE ? "file" : trigger.wire())
                .put("action", "reload")
                .put("target", target)
                .put("outcome", outcome == Outcome.REFUSED ? "refused" : outcome == Outcome.FAILED ? "failed" : "ok")
                .put("detail", detail);
    }

    /** The response of {@code POST /-/reload}. */
    JsonObject json(Path folder) {
        RuleSet inForce = inForce();
        RuleSetDifference difference = RuleSetDifference.of(before, inForce);
        JsonObject json = new JsonObject()
                .put("result", outcome().wire())
                .put("at", at.toString())
                .put("trigger", trigger.wire())
                .put("rule_hash", inForce.hash())
                .put("previous_hash", before.hash())
                .put("files", countFiles(inForce))
                .put("rules", inForce.rules().size())
                .put("changed", !inForce.hash().equals(before.hash()))
                .put("waiting", prepared.waits())
                .put("needs_force", prepared.forceable() || prepared.objection() != null)
                .put("rules_new", difference.added().size())
                .put("rules_changed", difference.changed().size())
                .put("rules_gone", difference.removed().size())
                .put("cases", prepared.scenarios().caseCount())
                .put("scenarios_left_out", prepared.scenarios().leftOut())
                .put("scenarios_pending", awaitsScenarios())
                .put("took_ms", prepared.duration().toMillis())
                .put("clusters", lanes.clusters())
                .put("clusters_failed", lanes.failed())
                .put("pause_ms", Math.round(lanes.pauseMillis() * 10) / 10.0);
        if (!succeeded()) {
            json.put("error", error());
        }
        return json.put("problems", json(errors(folder))).put("warnings", json(warnings(folder)));
    }

    private static JsonArray json(List<RuleProblem> problems) {
        JsonArray json = new JsonArray();
        problems.forEach(one -> json.add(new JsonObject()
                .put("file", one.file())
                .put("line", one.line())
                .put("column", one.column())
                .put("what", one.what())
                .put("hint", one.hint())));
        return json;
    }
}
