package io.tocsin.recover;

import io.tocsin.model.Text;
import io.tocsin.platform.execute.CommandRun;
import io.tocsin.tracking.RecoveryLog.Outcome;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Runs a command for an alert. The alert reaches it as JSON on standard input and, its main fields, in environment variables,
 * never on the command line. Blocks.
 */
final class CommandAction {
    private static final int LONGEST_VARIABLE = 4096;

    private static final Map<String, String> VARIABLES = Map.of(
            "TOCSIN_ALERT_ID", "id",
            "TOCSIN_ALERT_TYPE", "alert_type",
            "TOCSIN_CLUSTER", "cluster",
            "TOCSIN_NODE", "node",
            "TOCSIN_SUBJECT", "subject",
            "TOCSIN_SEVERITY", "severity",
            "TOCSIN_MESSAGE", "message",
            "TOCSIN_VALUE", "value");

    private CommandAction() {}

    /** @param stopped whether Tocsin stops, which ends the command */
    static ActionResult run(List<String> words, Duration timeout, JsonObject alert, BooleanSupplier stopped) {
        String program = words.get(0);
        CommandRun run;
        try {
            run = CommandRun.start(words, variables(alert), input(alert));
        } catch (IOException fault) {
            return new ActionResult(
                    Outcome.FAILED, program + " cannot be started: " + Text.cut(fault.getMessage(), LONGEST_VARIABLE));
        }
        try {
            if (run.waitFor(timeout, stopped)) {
                return ActionResult.of(
                        run.exitCode() == 0 ? Outcome.DONE : Outcome.FAILED,
                        "exit code " + run.exitCode(),
                        run.output());
            }
            return stopped.getAsBoolean()
                    ? endedByStop(program, run)
                    : ActionResult.of(
                            Outcome.FAILED,
                            program + " did not end within " + Text.duration(timeout) + " and was killed",
                            run.output());
        } catch (InterruptedException threadsEnd) {
            return endedByStop(program, run);
        } finally {
            run.kill();
        }
    }

    private static ActionResult endedByStop(String program, CommandRun run) {
        return ActionResult.of(Outcome.UNKNOWN, program + " was killed, as Tocsin stopped", run.output());
    }

    private static Map<String, String> variables(JsonObject alert) {
        Map<String, String> variables = new TreeMap<>();
        VARIABLES.forEach((variable, field) -> {
            Object value = alert.getValue(field);
            variables.put(variable, value == null ? "" : Text.cut(Text.clean(value.toString()), LONGEST_VARIABLE));
        });
        return variables;
    }

    /** The alert; without its free-form parts if it is too large. */
    private static byte[] input(JsonObject alert) {
        byte[] all = alert.encode().getBytes(StandardCharsets.UTF_8);
        if (all.length <= CommandRun.MOST_INPUT) {
            return all;
        }
        JsonObject small = new JsonObject();
        VARIABLES.values().forEach(field -> {
            Object value = alert.getValue(field);
            small.put(field, value instanceof String text ? Text.cut(text, LONGEST_VARIABLE) : value);
        });
        return small.encode().getBytes(StandardCharsets.UTF_8);
    }
}
