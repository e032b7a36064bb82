package io.tocsin.config.reload;

import io.tocsin.collect.metrics.ExportersReader;
import io.tocsin.config.ConfigDifference;
import io.tocsin.config.ConfigProblem;
import io.tocsin.config.reload.ReloadAttempt.Outcome;
import io.tocsin.config.reload.ReloadAttempt.Trigger;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogBlock;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One attempt to reload the configuration, and its result. Nothing in it is secret.
 *
 * @param at when it ended
 * @param differences of the file from the configuration that was in force; none if it has mistakes
 * @param problems its mistakes
 * @param error why it is not in force, in one line; null if it is
 * @param objection why a file without mistakes is held back; null if it is not
 */
record ConfigAttempt(
        Instant at,
        Trigger trigger,
        Outcome outcome,
        List<ConfigDifference> differences,
        List<ConfigProblem> problems,
        List<ConfigProblem> warnings,
        String error,
        ReloadDecision.Objection objection) {
    private static final int MAX_LOGGED = 30;

    /** The audit log cuts a longer detail. */
    private static final int LONGEST_ENTRY = 300;

    private static final int MAX_ENTRIES = 50;

    /** Whether it has no mistakes, and is refused for what it would do. */
    boolean waitsForForce() {
        return outcome == Outcome.REFUSED && problems.isEmpty();
    }

    /** Whether it waits for the other half of an edit. */
    boolean waits() {
        return objection != null && objection.waits();
    }

    /** Whether a start must not take the file either. A start never waits for the other half of an edit. */
    boolean isRefusedAtStartToo() {
        return outcome == Outcome.REFUSED && (objection == null || objection.leavesNobody());
    }

    /** The mistakes in the mappings of exporters, a line each. */
    JsonArray exporterProblems() {
        return lines(problems.stream()
                .filter(problem -> ExportersReader.concerns(problem.key()))
                .toList());
    }

    /** The differences that a reload puts in force. */
    List<ConfigDifference> changes() {
        return differences.stream().filter(one -> !one.needsRestart()).toList();
    }

    List<ConfigDifference> needingRestart() {
        return differences.stream().filter(ConfigDifference::needsRestart).toList();
    }

    /** Whether another attempt has the same result. */
    boolean isLike(ConfigAttempt other) {
        return other != null && outcome == other.outcome && lines().equals(other.lines());
    }

    /** Why the file is not in force, with its mistakes; null if it is. */
    String refusal() {
        return error == null || problems.isEmpty()
                ? error
                : problems.stream().map(Object::toString).collect(Collectors.joining("; "));
    }

    private List<String> lines() {
        List<String> lines = new ArrayList<>(error == null ? List.of() : List.of(error));
        problems.forEach(one -> lines.add(one.toString()));
        changes().forEach(one -> lines.add(one.toString()));
        needingRestart().forEach(one -> lines.add("needs a restart: " + one));
        return lines;
    }

    /** As many entries of the audit log as the differences and mistakes fill. */
    List<JsonObject> auditEntries() {
        List<String> details = new ArrayList<>();
        List<String> lines = lines();
        for (int i = 0; i < lines.size(); i++) {
            String last = details.isEmpty() ? null : details.get(details.size() - 1) + "; " + lines.get(i);
            if (last != null && last.length() <= LONGEST_ENTRY) {
                details.set(details.size() - 1, last);
            } else if (details.size() < MAX_ENTRIES) {
                details.add(outcome.wire() + ", " + lines.get(i));
            } else {
                details.add(outcome.wire() + ", and " + (lines.size() - i) + " more");
                break;
            }
        }
        return details.stream()
                .map(detail -> ReloadAttempt.auditEntry(trigger, outcome, "configuration", detail))
                .toList();
    }

    LogBlock logBlock() {
        LogBlock block = LogBlock.of(
                switch (outcome) {
                    case TAKEN ->
                        "★ configuration reloaded: " + Text.counted(changes().size(), "change");
                    case UNCHANGED -> "★ configuration rechecked: no active setting has changed";
                    default ->
                        (waits() ? "⏳ configuration not reloaded yet" : "❌ configuration not reloaded")
                                + ", the former one stays active: " + error;
                });
        add(block, "Mistake", problems);
        add(block, error == null ? "Changed" : "Would change", changes());
        add(block, "Needs a restart", needingRestart());
        add(block, "Warning", outcome == Outcome.TAKEN ? warnings : List.of());
        return block;
    }

    private static void add(LogBlock block, String label, List<?> lines) {
        lines.stream().limit(MAX_LOGGED).forEach(line -> block.with(label, line));
        if (lines.size() > MAX_LOGGED) {
            block.with(label, "and " + (lines.size() - MAX_LOGGED) + " more");
        }
    }

    /** {@code configuration} in the response of {@code POST /-/reload}. */
    JsonObject json() {
        JsonObject json = new JsonObject()
                .put("result", outcome.wire())
                .put("at", at.toString())
                .put("trigger", trigger.wire())
                .put("changes", lines(changes()))
                .put("needs_restart", lines(needingRestart()))
                .put("waiting", waits())
                .put("needs_force", waitsForForce())
                .put("problems", lines(problems))
                .put("warnings", lines(warnings));
        return error == null ? json : json.put("error", error);
    }

    private static JsonArray lines(List<?> lines) {
        return new JsonArray(lines.stream().map(Object::toString).toList());
    }
}
