package io.tocsin.monitor.port;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Limit;
import io.tocsin.model.PageAlert;
import io.tocsin.model.Text;
import io.tocsin.silence.AccountScope;
import io.tocsin.tracking.RecoveryLog;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.stream.Stream;

/** Checks and reads {@link Command#json}. A mistake is an {@link IllegalArgumentException} whose message is for the sender. */
public final class CommandReader {
    /** The most characters in the name of a person or a node. */
    public static final int MAX_NAME = 256;

    /** The most characters in what a person or an application says with a command. */
    @Limit("characters of the message of an acknowledgement")
    public static final int MAX_MESSAGE = 4096;

    private final JsonObject body;

    private CommandReader(JsonObject body) {
        this.body = body;
    }

    /** A command that a member or an application has sent; none of those that a lane gives to its own monitors. */
    public static Command sent(JsonObject body) {
        return new CommandReader(body).read();
    }

    /** Any command, as a recording has it. */
    public static Command recorded(JsonObject body) {
        return switch (body.getString("what")) {
            case "silence" -> new Command.Expiry(body.getBoolean("counts"));
            case "clock_jumped" -> new Command.ClockJump(body.getLong("sum_ms"));
            case "stood_still" -> {
                long lostMs = body.getLong("lost_ms");
                yield new Command.Pause(lostMs, body.getLong("refused_ms", lostMs), body.getLong("next_ms", 0L));
            }
            default -> sent(body);
        };
    }

    private Command read() {
        if (!"limited".equals(body.getString("what"))) {
            Command command = read(body.getString("what"));
            // an application on the bus names its team in an ordinary acknowledgement
            return command instanceof Command.Acknowledge && team() != null
                    ? new Command.Limited(command, AccountScope.ALL, team())
                    : command;
        }
        Command command = read(name("command"));
        require(command.isFromUser(), "command: not a command of a user");
        return new Command.Limited(command, scope(), team());
    }

    private String team() {
        return body.getValue("for_team") == null ? null : Text.clean(name("for_team"));
    }

    private AccountScope scope() {
        require(
                body.getValue("account_matchers") instanceof JsonArray all
                        && all.stream().allMatch(JsonArray.class::isInstance),
                "account_matchers: expected lists of matchers");
        List<List<LabelMatcher>> alternatives = body.getJsonArray("account_matchers").stream()
                .map(list -> ((JsonArray) list)
                        .stream()
                                .map(one -> LabelMatcher.parse(String.valueOf(one)))
                                .toList())
                .toList();
        return alternatives.isEmpty() ? AccountScope.ALL : AccountScope.of(name("account"), alternatives);
    }

    private Command read(String what) {
        String cluster = text("cluster");
        return switch (what) {
            case "ack" -> acknowledgement();
            case "team_ack" -> new Command.AcknowledgeForTeam(acknowledgement());
            case "unack" -> new Command.Unacknowledge(alertId(), name("via"));
            case "withdraw_ack" ->
                new Command.Withdraw(alertId(), name("requested_by"), optional("message"), optional("given_by"));
            case "resolve" -> new Command.Resolve(alertId(), name("resolved_by"), text("answered_at"));
            case "next_person" -> nextPerson(null);
            case "escalate_to" -> nextPerson(name("to"));
            case "forget" -> new Command.Forget(cluster, name("node"), name("forgotten_by"), optional("reason"));
            case "hands_off" ->
                body.getValue("node") == null
                        ? new Command.HandsOff(name("alert_id"), name("requested_by"), optional("reason"))
                        : new Command.HandsOffNode(cluster, name("node"), name("requested_by"), optional("reason"));
            case "page" -> page();
            case "change" -> change();
            case "webhook" -> new Command.Posted(name("cluster"), WebhookMessageJson.read(body));
            case "recovered" -> recovered(cluster);
            case "problem" -> {
                require(
                        text("subject") != null && isTextOrNothing("problem"),
                        "subject: expected text, and text or nothing as problem");
                yield new Command.MemberProblem(
                        cluster, text("subject"), text("problem"), Boolean.TRUE.equals(body.getValue("critical")));
            }
            default -> verdict(cluster);
        };
    }

    private Command.Acknowledge acknowledgement() {
        String id = alertId();
        String by = name("acknowledged_by");
        Duration lasts;
        try {
            lasts = body.getValue("ack_for") == null
                    ? null
                    : Text.duration(body.getValue("ack_for").toString());
        } catch (IllegalArgumentException fault) {
            throw new IllegalArgumentException("ack_for: " + fault.getMessage(), fault);
        }
        require(lasts == null || !lasts.isZero(), "ack_for: expected more than 0s");
        String message = optional("ack_message");
        boolean auto = Boolean.TRUE.equals(body.getValue("auto_ack"));
        String via = text("via") == null ? text("answered_at") : text("via");
        return new Command.Acknowledge(
                id,
                by,
                message == null ? "" : message,
                lasts,
                text("answered_at"),
                auto,
                via,
                Boolean.TRUE.equals(body.getValue("sets_duration")),
                time("as_of"),
                time("shown_at"));
    }

    /** Null if the field is missing. */
    private Instant time(String field) {
        String written = optional(field);
        try {
            return written == null ? null : Instant.parse(written);
        } catch (DateTimeParseException fault) {
            throw new IllegalArgumentException(
                    field + ": expected a time such as 2026-03-03T12:00:00Z, found " + Text.quoted(written, 40), fault);
        }
    }

    private Command nextPerson(String to) {
        return new Command.NextPerson(
                name("alert_id"), name("requested_by"), to, Boolean.TRUE.equals(body.getValue("unless_taken")));
    }

    private Command page() {
        String message = Text.clean(text("message"));
        expect(
                message != null && !message.isBlank() && message.length() <= PageAlert.LONGEST_TEXT,
                "message",
                "1 to " + PageAlert.LONGEST_TEXT + " characters that say what is wrong");
        return new Command.Page(Text.clean(name("request_id")), name("to"), message, Text.clean(name("requested_by")));
    }

    private Command change() {
        List<?> nodes = body.getValue("nodes") instanceof JsonArray all ? all.getList() : List.of();
        require(
                !nodes.isEmpty()
                        && nodes.size() <= Command.ReportChange.MOST_NODES
                        && nodes.stream()
                                .allMatch(one ->
                                        one instanceof String name && !name.isBlank() && name.length() <= MAX_NAME),
                "nodes: expected 1 to " + Command.ReportChange.MOST_NODES + " names of 1 to " + MAX_NAME
                        + " characters");
        return new Command.ReportChange(
                name("cluster"),
                nodes.stream().map(one -> Text.clean((String) one)).toList(),
                Text.clean(name("message")),
                body.getValue("reported_by") == null ? null : Text.clean(name("reported_by")));
    }

    private Command recovered(String cluster) {
        RecoveryLog.Outcome outcome = Stream.of(RecoveryLog.Outcome.values())
                .filter(one -> one.wire().equals(text("outcome")))
                .findFirst()
                .orElse(null);
        require(
                text("alert_id") != null && number("number") != null && outcome != null && text("detail") != null,
                "expected alert_id, number, outcome and detail");
        return new Command.Recovered(cluster, text("alert_id"), number("number"), outcome, text("detail"));
    }

    private Command verdict(String cluster) {
        boolean valid = body.getValue("problem") == null
                || text("problem") != null && text("file") != null && number("line") != null;
        require("verdict".equals(text("what")) && valid, "what: not a command of a member");
        return new Command.RulesVerdict(cluster, text("file"), number("line"), text("problem"));
    }

    private String alertId() {
        String id = text("alert_id");
        return expect(id != null && !id.isBlank(), "alert_id", "the id of an alert");
    }

    private String name(String field) {
        String name = text(field);
        return expect(
                name != null && !name.isBlank() && name.length() <= MAX_NAME,
                field,
                "1 to " + MAX_NAME + " characters");
    }

    private String optional(String field) {
        return expect(isTextOrNothing(field), field, "text");
    }

    /** The text of a field that is valid. */
    private String expect(boolean valid, String field, String expected) {
        Object value = body.getValue(field);
        String found = value == null ? "nothing" : Text.quoted(value.toString(), 40);
        require(valid, field + ": expected " + expected + ", found " + found);
        return text(field);
    }

    private static void require(boolean valid, String mistake) {
        if (!valid) {
            throw new IllegalArgumentException(mistake);
        }
    }

    private boolean isTextOrNothing(String field) {
        return body.getValue(field) == null || text(field) != null;
    }

    private String text(String field) {
        return body.getValue(field) instanceof String text ? text : null;
    }

    private Integer number(String field) {
        return body.getValue(field) instanceof Integer number ? number : null;
    }
}
