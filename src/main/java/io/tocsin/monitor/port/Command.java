package io.tocsin.monitor.port;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.tocsin.model.Head;
import io.tocsin.model.Limit;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.secret.Tokens;
import io.tocsin.silence.AccountScope;
import io.tocsin.sources.WebhookMessage;
import io.tocsin.tracking.RecoveryLog;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/** A change that the monitor of a cluster is to make. {@code by} is the name of a person. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "what")
@JsonInclude(NON_NULL)
public sealed interface Command {
    /** The form in which members send it to each other and recordings keep it; {@link CommandReader} checks and reads it. */
    default JsonObject json() {
        return JsonBinder.toJson(this);
    }

    /** The cluster that it is for; null if its alert tells that, or if a lane gives it to its own monitors. */
    default String cluster() {
        return null;
    }

    /** The alert that it is about; null if there is none. */
    default String alertId() {
        return null;
    }

    /** Whether a person or an application gives it, and not Tocsin itself. */
    default boolean isFromUser() {
        return !(this instanceof Report);
    }

    /**
     * Whether it goes to the alert that has taken over the escalation, if its own alert has resolved. A resolution does not: a program
     * that resolves an old alert late must not end a new one.
     */
    default boolean followsReturns() {
        return this instanceof Acknowledge
                || this instanceof AcknowledgeForTeam
                || this instanceof NextPerson
                || this instanceof Withdraw;
    }

    /** The problem of Tocsin itself that it reports as lasting, see {@link ProblemReports}; null if there is none. */
    default String problem() {
        return null;
    }

    /**
     * Acknowledges an alert.
     *
     * @param message what the person says about it; may be empty
     * @param lasts when the acknowledgement ends; null for the configured default, or with {@code setsDuration} for never
     * @param answeredAt the receiver that need not be notified, as the answer was given there; null for none
     * @param auto whether an application answers by itself, and no person
     * @param via the receiver in whose message the answer was given, which tells the team that answers; null if it is unknown
     * @param setsDuration whether {@code lasts} also replaces the duration of an acknowledgement that stands already
     * @param asOf when the person gave it, if it has been under way since; it then takes on an outage only as that was then. Null for now
     * @param shownAt the time of the message whose button was pressed; null for the latest one that {@code via} has got
     */
    @JsonTypeName("ack")
    record Acknowledge(
            String alertId,
            @JsonProperty("acknowledged_by") String by,
            @JsonProperty("ack_message") String message,
            @JsonProperty("ack_for") Duration lasts,
            String answeredAt,

            @JsonInclude(NON_DEFAULT) @JsonProperty("auto_ack")
            boolean auto,

            String via,
            @JsonInclude(NON_DEFAULT) boolean setsDuration,
            Instant asOf,
            Instant shownAt)
            implements Command {
        /** One that leaves an acknowledged alert as it is. */
        public Acknowledge(
                String alertId,
                String by,
                String message,
                Duration lasts,
                String answeredAt,
                boolean auto,
                String via) {
            this(alertId, by, message, lasts, answeredAt, auto, via, false, null, null);
        }

        @Override
        public JsonObject json() {
            JsonObject json = Command.super.json();
            if (Objects.equals(via, answeredAt)) {
                json.remove("via");
            }
            return lasts == null ? json : json.put("ack_for", lasts.toMillis() + "ms");
        }

        /** The same with a duration that a person has chosen; null for no limit. */
        public Acknowledge lasting(Duration chosen) {
            return new Acknowledge(alertId, by, message, chosen, answeredAt, auto, via, true, asOf, shownAt);
        }
    }

    /**
     * Withdraws an acknowledgement for a person, whoever gave it and where, so that the escalation resumes. Refused with
     * {@link io.tocsin.bus.Failure#CONFLICT} if there is none.
     *
     * @param message what the person says about it; null for nothing
     * @param givenBy ends only what was acknowledged under exactly this name, for whichever team; null for any name
     */
    @JsonTypeName("withdraw_ack")
    record Withdraw(
            String alertId, @JsonProperty("requested_by") String by, String message, String givenBy)
            implements Command {
        /** Whoever gave it. */
        public Withdraw(String alertId, String by, String message) {
            this(alertId, by, message, null);
        }
    }

    /**
     * Acknowledges a cause for the affected teams that a person answers for. Refused with {@link io.tocsin.bus.Failure#CONFLICT} if
     * that person answers for everybody.
     */
    record AcknowledgeForTeam(Acknowledge ack) implements Command {
        @Override
        public String alertId() {
            return ack.alertId();
        }

        @Override
        public JsonObject json() {
            return ack.json().put("what", "team_ack");
        }
    }

    /**
     * Ends the acknowledgement of an alert if it was given at a receiver, so that the escalation resumes. Any other one stays.
     *
     * @param via the name of that receiver
     */
    @JsonTypeName("unack")
    record Unacknowledge(String alertId, String via) implements Command {}

    /**
     * Resolves an alert.
     *
     * @param answeredAt as in {@link Acknowledge}
     */
    @JsonTypeName("resolve")
    record Resolve(
            String alertId, @JsonProperty("resolved_by") String by, String answeredAt) implements Command {}

    /**
     * Escalates an alert at once, which ends its acknowledgement, to the next level that reaches someone new, else to the next person of the rota. The person
     * who asks is not notified of that. Refused with {@link io.tocsin.bus.Failure#CONFLICT} and a reason for that person if there is no
     * one; nothing changes then.
     *
     * @param to the rota or person to notify instead; null for whoever is next
     * @param unlessTaken whether it is refused if somebody else has acknowledged, for everybody or for the person's team
     */
    @JsonTypeName("next_person")
    record NextPerson(
            String alertId,
            @JsonProperty("requested_by") String by,
            String to,
            @JsonInclude(NON_DEFAULT) boolean unlessTaken)
            implements Command {
        /** One that also ends the acknowledgement of a colleague. */
        public NextPerson(String alertId, String by, String to) {
            this(alertId, by, to, false);
        }

        /** One that names someone is another command on the wire, so that an older member refuses it and does not wake another. */
        @Override
        public JsonObject json() {
            JsonObject json = Command.super.json();
            return to == null ? json : json.put("what", "escalate_to");
        }
    }

    /**
     * Removes a node that is gone for good; the result is {@code {cluster, node, resolved: [alert]}}.
     *
     * @param reason null for none
     */
    @JsonTypeName("forget")
    record Forget(
            String cluster,
            String node,
            @JsonProperty("forgotten_by") String by,
            String reason) implements Command {}

    /**
     * Stops recovery actions for an alert.
     *
     * @param reason null for none
     */
    @JsonTypeName("hands_off")
    record HandsOff(
            String alertId, @JsonProperty("requested_by") String by, String reason) implements Command {}

    /** The same for a node; the result is the alert that says so. */
    @JsonTypeName("hands_off")
    record HandsOffNode(
            String cluster,
            String node,
            @JsonProperty("requested_by") String by,
            String reason) implements Command {}

    /**
     * Reports a change of some nodes, such as a deploy; the result is {@code {cluster, alert_ids, unknown_nodes}}.
     *
     * @param message what was done, in a few words
     * @param by who reports it; null if that is unknown
     */
    @JsonTypeName("change")
    record ReportChange(
            String cluster,
            List<String> nodes,
            String message,
            @JsonProperty("reported_by") String by) implements Command {
        /** The most nodes of one report. */
        @Limit("nodes of a reported change")
        public static final int MOST_NODES = 2_000;

        public ReportChange {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * Pages a rota or a person; the result is {@code {alert_id, repeated, to, person, away, unreachable, degraded}}. All pages are in one
     * cluster, so that one owner finds repetitions and counts them.
     *
     * @param requestId a random text, which gives the alert a subject of its own
     * @param message what is wrong, in one line
     */
    @JsonTypeName("page")
    record Page(
            String requestId,
            String to,
            String message,
            @JsonProperty("requested_by") String by) implements Command {
        private static final int REQUEST_ID_BYTES = 6;

        /** A new request. People paste from tickets and chats, so its message is put on one line. */
        public static Page of(String to, String message, String by) {
            String requestId = HexFormat.of().formatHex(Tokens.random(REQUEST_ID_BYTES));
            return new Page(requestId, to, message.replaceAll("(?U)\\s+", " ").strip(), by);
        }

        @Override
        public String cluster() {
            return Head.DEFAULT_CLUSTER;
        }
    }

    /**
     * A command that may do less than it would alone. It is another command on the wire, so that an older member refuses it and does
     * not carry it out for everybody.
     *
     * @param scope what the account of its sender may change
     * @param team the receiver or rota of the team for which an acknowledgement is given; null if the name of the person tells it
     */
    record Limited(Command command, AccountScope scope, String team) implements Command {
        /** A command within a scope; the command itself if the scope allows everything. */
        public static Command to(AccountScope scope, Command command) {
            if (!scope.isLimited()) {
                return command;
            }
            return command instanceof Limited named
                    ? new Limited(named.command, scope, named.team)
                    : new Limited(command, scope, null);
        }

        @Override
        public String cluster() {
            return command.cluster();
        }

        @Override
        public String alertId() {
            return command.alertId();
        }

        @Override
        public boolean followsReturns() {
            return command.followsReturns();
        }

        @Override
        public JsonObject json() {
            JsonObject json = command.json();
            JsonArray matchers = new JsonArray(
                    scope.alternatives().stream().map(SilenceJson::matchers).toList());
            return json.mergeIn(
                    JsonBinder.toJson(new Keys("limited", json.getString("what"), scope.account(), matchers, team)));
        }

        /** What it adds to the JSON of its command. */
        @JsonInclude(NON_NULL)
        private record Keys(String what, String command, String account, JsonArray accountMatchers, String forTeam) {}
    }

    /** What Tocsin itself tells a monitor. */
    sealed interface Report extends Command {}

    /**
     * Says whether the rules in the folder are in force; has no result.
     *
     * @param file with {@code line}, where the problem is
     * @param problem why they are not; null if they are
     */
    @JsonTypeName("verdict")
    record RulesVerdict(String cluster, String file, Integer line, String problem) implements Report {}

    /**
     * Says with which problem a member keeps running; has no result.
     *
     * @param subject {@code MEMBER/PART}
     * @param problem null if it is over
     * @param critical whether its alert is critical, and not a warning
     */
    @JsonTypeName("problem")
    record MemberProblem(
            String cluster,
            String subject,
            String problem,
            @JsonInclude(NON_DEFAULT) boolean critical) implements Report {}

    /**
     * Says how a recovery action has ended.
     *
     * @param number of the attempt for this alert
     */
    @JsonTypeName("recovered")
    record Recovered(String cluster, String alertId, int number, RecoveryLog.Outcome outcome, String detail)
            implements Report {}

    /** Passes on what was posted to an incoming webhook; the result is {@code {outcome, alert_id}}, and comes only once it is stored. */
    record Posted(String cluster, WebhookMessage message) implements Report {
        @Override
        public JsonObject json() {
            return JsonObject.of("what", "webhook", "cluster", cluster).mergeIn(WebhookMessageJson.write(message));
        }
    }

    /** Says whether readings may expire and sources become silent. Enabling it expires at once whatever is overdue. */
    @JsonTypeName("silence")
    record Expiry(@JsonProperty("counts") boolean enabled) implements Report {}

    /**
     * Says that nothing was received for a time that ends now, as the process was suspended or refused telemetry. It is repeated
     * while telemetry is refused, and once when that ends.
     *
     * @param lostMs the part of that time that no earlier command told
     * @param wholeMs all of it
     * @param nextMs the time until the next such command at the latest; 0 if telemetry is accepted again
     */
    @JsonTypeName("stood_still")
    record Pause(long lostMs, @JsonProperty("refused_ms") long wholeMs, long nextMs) implements Report {
        /** One that is over, and of which nothing was told before. */
        public Pause(Duration length) {
            this(length.toMillis(), length.toMillis(), 0);
        }
    }

    /** Says how far the clock of this member has jumped in sum, negative for back, so that no node is blamed for it. */
    @JsonTypeName("clock_jumped")
    record ClockJump(long sumMs) implements Report {}
}
