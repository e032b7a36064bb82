package io.tocsin.bus;

import io.tocsin.model.Text;
import io.vertx.core.eventbus.DeliveryOptions;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Every event bus address: publisher, consumer, kind of message, body. Bodies on public addresses are JSON, so
 * consumers need no Tocsin classes.
 */
public final class Address {
    /** Options for internal addresses: the message never leaves this process. */
    public static final DeliveryOptions LOCAL = new DeliveryOptions().setLocalOnly(true);

    private Address() {}

    /** Whether only Tocsin may listen at an address. A second consumer there would get every other request that is meant for Tocsin. */
    public static boolean isReserved(String address) {
        return address.equals(TELEMETRY)
                || Stream.of("tocsin.command.", "tocsin.query.", MEMBER, "tocsin.local.")
                        .anyMatch(address::startsWith);
    }

    /** Why notifications cannot be sent to an address; empty if they can. */
    public static Optional<String> mistakeForReceiver(String address) {
        String advice = "; choose one such as acme.tickets";
        if (Stream.of("tocsin.", "__tocsin.", "__vertx.").anyMatch(address::startsWith)) {
            return Optional.of(Text.quoted(address, 80) + " is one of Tocsin's own addresses" + advice);
        }
        return address.matches("(?U)\\p{Graph}{1,256}")
                ? Optional.empty()
                : Optional.of(
                        "found " + Text.quoted(address, 80) + "; allowed: 1 to 256 characters without spaces" + advice);
    }

    // Public: any Vert.x application in the Hazelcast cluster can use these.

    /** Anyone → any member, request. One telemetry message or an array; reply {@code {accepted, rejected:[{index, error}]}}. */
    public static final String TELEMETRY = "tocsin.telemetry";

    /** Members → anyone, publish. Array of {@code component_health} messages. */
    public static final String COMPONENT_HEALTH = "tocsin.health.component_health";

    /** Members → anyone, publish. Array of {@code cluster_health} messages: the worse of the received and the derived health. */
    public static final String CLUSTER_HEALTH = "tocsin.health.cluster_health";

    /** Members → anyone, publish. Array of {@code health_check} messages. */
    public static final String HEALTH_CHECK = "tocsin.health.health_check";

    /** Members → anyone, publish. Array of {@code throughput} messages. */
    public static final String THROUGHPUT = "tocsin.metrics.throughput";

    /** Members → anyone, publish. Array of {@code latency} messages. */
    public static final String LATENCY = "tocsin.metrics.latency";

    /** Members → anyone, publish. Array of {@code resource_usage} messages. */
    public static final String RESOURCE_USAGE = "tocsin.metrics.resource_usage";

    /** Members → anyone, publish. Array of {@code metric} messages. */
    public static final String METRIC = "tocsin.metrics.metric";

    /** Members → anyone, publish. Array of {@code metric_alert} messages, derived ones included. */
    public static final String METRIC_ALERT = "tocsin.metrics.metric_alert";

    /** Members → anyone, publish. Array of {@code debug_trace} messages. */
    public static final String DEBUG_TRACE = "tocsin.diagnostics.debug_trace";

    /** Members → anyone, publish. Array of {@code performance_analysis} messages. */
    public static final String PERFORMANCE_ANALYSIS = "tocsin.diagnostics.performance_analysis";

    /** Members → anyone, publish. Array of {@code system_state} messages. */
    public static final String SYSTEM_STATE = "tocsin.diagnostics.system_state";

    /** Owner → anyone, publish. One {@code alert} document for each transition, also of pending and silenced alerts. */
    public static final String ALERTS = "tocsin.alerts";

    /** Owner → anyone, publish. The same for one type: append the {@code alert_type}. */
    public static final String ALERTS_OF_TYPE = "tocsin.alerts.type.";

    /** Owner → anyone, publish. One {@code alert_ack} message. */
    public static final String ALERT_ACK = "tocsin.alerts.ack";

    /** Owner → anyone, publish. One {@code alert_escalation} message. */
    public static final String ALERT_ESCALATION = "tocsin.alerts.escalation";

    /**
     * Anyone → owner, request. {@code {alert_id, acknowledged_by, message?, for?, extend?}}, checked as {@code CommandKeys}
     * says; reply: the alert, or a failure with the reason.
     */
    public static final String COMMAND_ACK = "tocsin.command.ack";

    /** Anyone → owner, request. {@code {alert_id, requested_by, message?, given_by?}}: withdraws an acknowledgement; reply: the alert. */
    public static final String COMMAND_UNACK = "tocsin.command.unack";

    /** Anyone → owner, request. {@code {alert_id, requested_by, to?}}: escalates at once; reply: the alert. */
    public static final String COMMAND_ESCALATE = "tocsin.command.escalate";

    /** Anyone → owner, request. {@code {alert_id or node, cluster?, requested_by, message?}}: stops recovery actions. */
    public static final String COMMAND_HANDS_OFF = "tocsin.command.hands_off";

    /** Anyone → owner, request. {@code {node, cluster?, forgotten_by, message?}}; reply {@code {cluster, node, resolved}}. */
    public static final String COMMAND_FORGET = "tocsin.command.forget";

    /** Anyone → owner, request. {@code {to, message, requested_by}}: pages a rota or a person; the reply has the {@code alert_id}. */
    public static final String COMMAND_PAGE = "tocsin.command.page";

    /** Anyone → any member, request. {@code {alert_id, created_by, message?, verdict?}}; reply: the note. */
    public static final String COMMAND_NOTE = "tocsin.command.note";

    /** Anyone → any member, request. {@code {note_id, deleted_by}}; reply: the note. */
    public static final String COMMAND_DELETE_NOTE = "tocsin.command.delete_note";

    /** Anyone → owner, request. {@code {alert_id, resolved_by}}; reply: the alert, or a failure with the reason. */
    public static final String COMMAND_RESOLVE = "tocsin.command.resolve";

    /**
     * Anyone → any member, request. {@code {matchers, created_by, comment?, for or ends_at, starts_at?, all?}}; reply: the
     * silence, or a failure with the reason.
     */
    public static final String COMMAND_SILENCE = "tocsin.command.silence";

    /** Anyone → any member, request. {@code {silence_id, created_by, extend?}} with the keys that change; reply: the silence. */
    public static final String COMMAND_EDIT_SILENCE = "tocsin.command.edit_silence";

    /** Anyone → any member, request. {@code {silence_id, expired_by}}: ends a silence; reply: the silence, or a failure. */
    public static final String COMMAND_EXPIRE_SILENCE = "tocsin.command.expire_silence";

    /**
     * Anyone → any member, request. {@code {limit?, cursor?}}: a page of the open alerts, reply {@code {alerts, next_cursor}}. Or
     * {@code {ids}}: what became of these alerts, reply {@code {alerts, unknown, undecided}}.
     */
    public static final String QUERY_ALERTS = "tocsin.query.alerts";

    /**
     * Owner → anyone, publish. {@code {alert_id, alert_type, severity, cluster, node, timestamp}} of an alert that
     * became critical. A consumer with diagnostics can send a {@code system_state} with the label {@code alert_id} to
     * {@link #TELEMETRY}.
     */
    public static final String CAPTURE = "tocsin.diagnostics.capture";

    // Internal: local to one member. Its parts call each other through ports; these are events, and the intake.

    /** Lanes → capture, local publish. The document of an alert that fired as critical or became critical. */
    public static final String CRITICAL = "tocsin.local.critical";

    /**
     * Collectors → router, local request. A {@code TelemetryBatch}; reply once evaluated and committed: null, or the
     * names of clusters that were refused because there are too many; or a failure.
     */
    public static final String INTAKE = "tocsin.local.intake";

    /**
     * This member's clock → parts that wait for an instant, local publish: the clock has jumped by so many milliseconds,
     * negative for back.
     */
    public static final String CLOCK = "tocsin.local.clock";

    /**
     * Lanes → runner of recovery actions, local publish, after the commit. {@code {action, number, at, alert}}.
     */
    public static final String RECOVER = "tocsin.local.recover";

    /**
     * Any component → audit log, local publish. {@code {actor, action, target, outcome, detail, client}}; the actor is
     * not verified.
     */
    public static final String AUDIT = "tocsin.local.audit";

    /**
     * Monitor → API, local request. {@code {acknowledged_by, message, alert}} of an acknowledgement on the bus, whose message becomes
     * a note if it came second; reply: the alert.
     */
    public static final String LATE_MESSAGE = "tocsin.local.late_message";

    /**
     * Any component → {@code MemberProblems}, local publish. {@code {subject, problem}}: what this member goes on in spite
     * of; without a problem it is over. It is a warning unless {@code critical} is true. If {@code shared} is true, the alert
     * does not name this member, so that the reports of several members make one.
     */
    public static final String PROBLEM = "tocsin.local.problem";

    /**
     * {@code NtfyPressVerticle} → {@code ReceiverStatusVerticle}, local publish. {@code {receiver, at, text}}: when and why its service
     * could not be connected to; without those two it is connected again.
     */
    public static final String RECEIVER_CONNECTION = "tocsin.local.receiver-connection";

    // Internal: between members. The address of one member ends with its {@code host:port}.

    /**
     * Member → member. Append the other member's {@code host:port} and a subject; {@code .clock}: request, reply {@code
     * {at_ms, common_ms}}; {@code .reach}: request with the version that the caller knows, reply {@code {version}}, and for another
     * version also {@code {reached, missed, given_up, cut_from}}.
     */
    public static final String MEMBER = "tocsin.member.";

    /**
     * Member that delivers to a receiver → members, publish. {@code {receiver, up, reason?, alert_id?, fault?, at_ms?}}: the
     * state of the receiver. A member that has tested a contact method with success says so too.
     */
    public static final String MEMBER_RECEIVERS = "tocsin.member.receivers";

    /**
     * Lanes → notifiers of all members, publish. Append the name of a receiver with a due notification; body: an empty
     * string.
     */
    public static final String OUTBOX = "tocsin.member.outbox.";

    /**
     * Member with a report on a call or an SMS → the member that has sent it, publish. Append the name of the receiver; body: an
     * empty string.
     */
    public static final String PHONE = "tocsin.member.phone.";

    /**
     * Member → owner, request. Packed telemetry with headers {@code from}, {@code seq}, {@code clusters}; reply: the
     * clusters that it does not own.
     */
    public static final String MEMBER_TELEMETRY = "tocsin.member.telemetry.";

    /**
     * Member → owner, request. A request body as received, with headers {@code format} and {@code at}, the instant of
     * its receipt; reply: the response for its sender.
     */
    public static final String MEMBER_BODY = "tocsin.member.body.";

    /** Member → owner, request. A checked command with {@code what} and {@code cluster}; reply: the alert. */
    public static final String MEMBER_COMMAND = "tocsin.member.command.";

    /** Member → owner or all, request. {@code {what, cluster?, …}}; reply: an array with the answer of each lane. */
    public static final String MEMBER_QUERY = "tocsin.member.query.";

    /** Member → member, request. Append the other member's {@code host:port}. {@code {what, …}}; reply: what its recording says. */
    public static final String MEMBER_REPLAY = "tocsin.member.replay.";

    /** Member → member, request. Append the other member's {@code host:port}; body: the id of a stored silence, or empty for all; reply once it is in force. */
    public static final String MEMBER_SILENCES = "tocsin.member.silences.";

    /** Member → member, request. Append the other member's {@code host:port}; body empty: a takeover or a document about rotas was stored; reply once it is in force. */
    public static final String MEMBER_ONCALL = "tocsin.member.oncall.";

    /**
     * Member → member, request. Append a kind of documents, a dot and the other member's {@code host:port}; body empty: a document
     * was stored; reply once it is in force.
     */
    public static final String MEMBER_DOCUMENTS = "tocsin.member.documents.";

    /** Member → member, request. Append the other member's {@code host:port}; reply: its {@code {targets, problems}}. */
    public static final String MEMBER_TARGETS = "tocsin.member.targets.";

    /** Member → member, request. Append the other member's {@code host:port}; reply: the state of its receivers, an array. */
    public static final String MEMBER_RECEIVER_STATUS = "tocsin.member.receiver_status.";

    /** Member → members, publish. The id of a session that was ended; members no longer accept it. */
    public static final String MEMBER_LOGOUT = "tocsin.member.logout";
}
