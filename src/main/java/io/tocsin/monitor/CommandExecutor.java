package io.tocsin.monitor;

import io.tocsin.alert.Signal;
import io.tocsin.bus.AlertJson;
import io.tocsin.model.Alert;
import io.tocsin.model.RecoveryLog;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Text;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks commands and runs them on a monitor. Users acknowledge and resolve alerts, forget nodes and stop recovery actions.
 * Tocsin itself reports invalid rules on disk, problems of members, outcomes of recovery actions, pauses of the process, and
 * whether readings may expire.
 */
public final class CommandExecutor {
    /** The {@code what} of a command that says whether the rules on disk are valid. */
    public static final String RULES_VERDICT = "verdict";

    /** The {@code what} of a command that removes a node which is gone for good. */
    public static final String FORGET = "forget";

    /** The {@code what} of a command that says which problem a member has, or that it has none. */
    public static final String MEMBER_PROBLEM = "problem";

    /** The {@code what} of a command that tells the outcome of a recovery action. */
    public static final String RECOVERED = "recovered";

    /** The {@code what} of a command that stops recovery actions for an alert or a node. */
    public static final String HANDS_OFF = "hands_off";

    /** The {@code what} of a command that escalates an alert before its time. */
    public static final String NEXT_PERSON = "next_person";

    /** The field of an acknowledgement or resolution that names the receiver at whose service it was given. */
    public static final String ANSWERED_AT = "answered_at";

    private static final String EXPIRY = "silence";
    private static final String PAUSE = "stood_still";
    private static final String CLOCK = "clock_jumped";
    private static final int MAX_NAME = 256;
    private static final int MAX_MESSAGE = 4096;

    private CommandExecutor() {}

    /**
     * Returns the mistake in a user's command; null if it is valid.
     *
     * @param ack whether it acknowledges an alert, otherwise it resolves one
     */
    public static String problem(JsonObject body, boolean ack) {
        String id = text(body, "alert_id");
        if (id == null || id.isBlank()) {
            return "alert_id: expected the id of an alert, found " + found(body, "alert_id");
        }
        String userField = ack ? "acknowledged_by" : "resolved_by";
        String user = text(body, userField);
        if (user == null || user.isBlank() || user.length() > MAX_NAME) {
            return userField + ": expected 1 to " + MAX_NAME + " characters, found " + found(body, userField);
        }
        if (ack && body.getValue("ack_for") != null) {
            try {
                if (Text.duration(String.valueOf(body.getValue("ack_for"))).isZero()) {
                    return "ack_for: expected more than 0s";
                }
            } catch (IllegalArgumentException fault) {
                return "ack_for: " + fault.getMessage();
            }
        }
        if (ack && body.getValue("ack_message") != null && text(body, "ack_message") == null) {
            return "ack_message: expected text, found " + found(body, "ack_message");
        }
        return null;
    }

    /** Returns the mistake in a command to forget a node; null if it is valid. */
    public static String problemOfForget(JsonObject body) {
        return problemOf(body, "node", "forgotten_by");
    }

    /** Returns the mistake in a command that stops recovery actions; null if it is valid. */
    public static String problemOfHandsOff(JsonObject body) {
        return problemOf(body, body.getValue("node") == null ? "alert_id" : "node", "requested_by");
    }

    /** Returns the mistake in a request for the next person; null if it is valid. */
    public static String problemOfNextPerson(JsonObject body) {
        return problemOf(body, "alert_id", "requested_by");
    }

    /** Returns the mistake in a command that has some names and perhaps a reason. */
    private static String problemOf(JsonObject body, String... names) {
        for (String field : names) {
            String name = text(body, field);
            if (name == null || name.isBlank() || name.length() > MAX_NAME) {
                return field + ": expected 1 to " + MAX_NAME + " characters, found " + found(body, field);
            }
        }
        return body.getValue("reason") == null || text(body, "reason") != null
                ? null
                : "reason: expected text, found " + found(body, "reason");
    }

    /** Returns the mistake in the outcome of a recovery action; null if it is valid. */
    public static String problemOfRecovered(JsonObject body) {
        boolean valid = text(body, "alert_id") != null
                && body.getValue("number") instanceof Integer
                && outcome(text(body, "outcome")) != null
                && text(body, "detail") != null;
        return valid ? null : "expected alert_id, number, outcome and detail";
    }

    private static RecoveryLog.Outcome outcome(String word) {
        return Stream.of(RecoveryLog.Outcome.values())
                .filter(one -> one.wire().equals(word))
                .findFirst()
                .orElse(null);
    }

    private static String text(JsonObject body, String name) {
        return body.getValue(name) instanceof String text ? text : null;
    }

    private static String found(JsonObject body, String name) {
        Object value = body.getValue(name);
        return value == null ? "nothing" : Text.quoted(value.toString(), 40);
    }

    /** Whether a command has no effect on a cluster without a monitor: it says that something is in order. */
    public static boolean isNoOpWithoutMonitor(JsonObject body) {
        return Set.of(RULES_VERDICT, MEMBER_PROBLEM).contains(body.getString("what", ""))
                && body.getString("problem") == null;
    }

    /** Whether a command comes from a user and not from Tocsin itself. */
    public static boolean isFromUser(JsonObject body) {
        return !Set.of(RULES_VERDICT, MEMBER_PROBLEM, RECOVERED, EXPIRY, PAUSE, CLOCK)
                .contains(body.getString("what", ""));
    }

    /** A command that enables or disables the expiry of readings and sources. */
    public static JsonObject enableExpiry(boolean enabled) {
        return new JsonObject().put("what", EXPIRY).put("counts", enabled);
    }

    /** A command that says that the process was suspended for a time that just ended. */
    public static JsonObject resumeAfterPause(Duration paused) {
        return new JsonObject().put("what", PAUSE).put("lost_ms", paused.toMillis());
    }

    /** A command that says how far the clock of this member has jumped, in sum; negative for back. */
    public static JsonObject clockJumped(Duration sum) {
        return new JsonObject().put("what", CLOCK).put("sum_ms", sum.toMillis());
    }

    /**
     * A command that says that telemetry is refused. Repeat it while that lasts, and once when it ends.
     *
     * @param sinceLast the part of that time that no earlier command told
     * @param whole the time since the first refusal
     * @param next the time until the next command at the latest; zero if telemetry is accepted again
     */
    public static JsonObject refuseTelemetry(Duration sinceLast, Duration whole, Duration next) {
        return resumeAfterPause(sinceLast).put("refused_ms", whole.toMillis()).put("next_ms", next.toMillis());
    }

    /** The reply to the sender of a command: the alert as JSON or another answer; null if there is none. */
    public static JsonObject reply(CommandResult result, boolean degraded) {
        Alert alert = result.alert();
        return alert == null ? result.answer() : AlertJson.encode(degraded ? alert.asDegraded() : alert);
    }

    /** Runs a valid command. */
    public static CommandResult run(ClusterMonitor monitor, JsonObject body, Instant now) {
        CommandResult result = execute(monitor, body, now);
        if (result.reason() == null && body.getValue(ANSWERED_AT) instanceof String receiver) {
            monitor.commands().answeredAt(body.getString("alert_id"), receiver);
        }
        return result;
    }

    private static CommandResult execute(ClusterMonitor monitor, JsonObject body, Instant now) {
        return switch (body.getString("what", "")) {
            case RULES_VERDICT -> {
                String problem = body.getString("problem");
                RuleRef place = problem == null
                        ? null
                        : new RuleRef("rules in the folder", body.getString("file"), body.getInteger("line"));
                monitor.rulesRejected(place, problem, now);
                yield CommandResult.done(null);
            }
            case MEMBER_PROBLEM -> {
                monitor.memberProblem(body.getString("subject"), body.getString("problem"), now);
                yield CommandResult.done(null);
            }
            case EXPIRY -> {
                monitor.enableExpiry(body.getBoolean("counts"), now);
                yield CommandResult.done(null);
            }
            case CLOCK -> {
                monitor.clockJumped(Duration.ofMillis(body.getLong("sum_ms")), now);
                yield CommandResult.done(null);
            }
            case PAUSE -> {
                long lostMs = body.getLong("lost_ms");
                monitor.resumeAfterPause(
                        Duration.ofMillis(lostMs),
                        Duration.ofMillis(body.getLong("refused_ms", lostMs)),
                        now.plusMillis(body.getLong("next_ms", 0L)),
                        now);
                yield CommandResult.done(null);
            }
            case FORGET ->
                monitor.forget(
                        body.getString("node"),
                        body.getString("reason") == null ? null : clean(body.getString("reason"), MAX_MESSAGE),
                        clean(body.getString("forgotten_by"), MAX_NAME),
                        now);
            case RECOVERED ->
                monitor.commands()
                        .recovered(
                                body.getString("alert_id"),
                                body.getInteger("number"),
                                outcome(body.getString("outcome")),
                                clean(body.getString("detail"), MAX_MESSAGE),
                                now);
            case HANDS_OFF -> {
                String by = clean(body.getString("requested_by"), MAX_NAME);
                String reason = body.getString("reason") == null ? "" : clean(body.getString("reason"), MAX_MESSAGE);
                yield body.getString("node") == null
                        ? monitor.commands().handsOff(body.getString("alert_id"), by, reason, now)
                        : monitor.commands().handsOffNode(body.getString("node"), by, reason, now);
            }
            case NEXT_PERSON ->
                monitor.commands()
                        .nextPerson(body.getString("alert_id"), clean(body.getString("requested_by"), MAX_NAME), now);
            case "resolve" ->
                monitor.commands()
                        .resolve(body.getString("alert_id"), clean(body.getString("resolved_by"), MAX_NAME), now);
            default -> monitor.commands().acknowledge(body.getString("alert_id"), acknowledgement(body), now);
        };
    }

    private static Signal.Acknowledge acknowledgement(JsonObject body) {
        Object duration = body.getValue("ack_for");
        String message = body.getString("ack_message");
        return new Signal.Acknowledge(
                clean(body.getString("acknowledged_by"), MAX_NAME),
                message == null ? "" : clean(message, MAX_MESSAGE),
                duration == null ? null : Text.duration(duration.toString()),
                Boolean.TRUE.equals(body.getValue("auto_ack")));
    }

    private static String clean(String text, int max) {
        return Text.cut(Text.clean(text), max);
    }
}
