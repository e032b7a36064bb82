package io.tocsin.collect.alertmanager;

import io.tocsin.bus.Decoded;
import io.tocsin.bus.InvalidMessage;
import io.tocsin.bus.Limits;
import io.tocsin.bus.Rejected;
import io.tocsin.bus.TelemetryJson;
import io.tocsin.collect.MappingSettings;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Posting;
import io.tocsin.model.SentLabels;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.model.UnknownImpact;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Reads the alerts of a request, each on its own. The label {@code alertname} is the type; the other labels are the identity of
 * the alert. Whether it fires or has ended is said by the {@code status} of a webhook, or else by {@code endsAt}, which
 * {@link Repetitions} judges. Thread-safe.
 */
final class AlertPayload {
    /** Without {@code endsAt}, as Alertmanager's {@code resolve_timeout}. */
    private static final Duration REPEATED_WITHIN = Duration.ofMinutes(5);

    /** Webhooks repeat an alert every 4 hours by default and do not say how often. */
    private static final Duration WEBHOOK_REPEATED_WITHIN = Duration.ofHours(12);

    /** A webhook sends the end of a heartbeat once. The heartbeat is silent after this time, as if it had come directly. */
    private static final Duration END_VALID_FOR = Duration.ofMinutes(1);

    /** Annotations that are the message, in this order. */
    private static final List<String> MESSAGE = List.of("summary", "description", "message");

    /** Addresses that Grafana adds to an alert, by the names under which alerts show them. */
    private static final Map<String, String> LINKS =
            Map.of("generatorURL", "generator_url", "dashboardURL", "dashboard_url", "panelURL", "panel_url");

    private final MappingSettings mapping;
    private final SeverityWords severities;
    private final Limits limits;
    private final Set<String> heartbeats;
    private final Repetitions repetitions = new Repetitions();

    /** {@code heartbeats} are the names of alerts that fire all the time. */
    AlertPayload(MappingSettings mapping, SeverityWords severities, Limits limits, Set<String> heartbeats) {
        this.heartbeats = heartbeats;
        this.mapping = mapping;
        this.severities = severities;
        this.limits = limits;
    }

    /**
     * Reads an array of alerts, as Prometheus posts it.
     *
     * @throws InvalidMessage if it is no such array, or too long
     */
    Decoded alerts(Buffer body, Instant now) {
        if (parsed(body) instanceof JsonArray alerts) {
            return read(alerts, null, false, now);
        }
        throw new InvalidMessage(
                "body: expected an array of alerts, such as [{\"labels\": {\"alertname\": \"DiskFull\"}}]");
    }

    /**
     * Reads the payload of a webhook, version 4.
     *
     * @throws InvalidMessage if it is no such payload, or too long
     */
    Decoded webhook(Buffer body, Instant now) {
        return webhook(body, false, now);
    }

    /** The same at the path for Grafana. */
    Decoded grafana(Buffer body, Instant now) {
        return webhook(body, true, now);
    }

    private Decoded webhook(Buffer body, boolean grafana, Instant now) {
        if (parsed(body) instanceof JsonObject payload && payload.getValue("alerts") instanceof JsonArray alerts) {
            return read(
                    alerts, system(payload.getValue("externalURL")), grafana || GrafanaAlerts.isPayload(payload), now);
        }
        throw new InvalidMessage("body: expected a webhook payload, an object with alerts: []");
    }

    private static Object parsed(Buffer body) {
        try {
            return Json.decodeValue(body);
        } catch (DecodeException e) {
            throw new InvalidMessage("body: is not valid JSON");
        }
    }

    /** @param webhook the system that sends a webhook, empty if unknown; null if the body is no webhook's */
    private Decoded read(JsonArray alerts, String webhook, boolean grafana, Instant now) {
        if (alerts.size() > limits.maxMessages()) {
            throw new InvalidMessage("body: expected at most " + limits.maxMessages() + " alerts, found "
                    + alerts.size() + "; send several requests");
        }
        List<Telemetry> accepted = new ArrayList<>(alerts.size());
        List<Rejected> rejected = new ArrayList<>();
        for (int i = 0; i < alerts.size(); i++) {
            try {
                if (!(alerts.getValue(i) instanceof JsonObject alert)) {
                    throw new InvalidMessage("expected an object with labels");
                }
                ExternalAlert read = (ExternalAlert) decoded(message(alert, webhook, grafana), now);
                ExternalAlert judged = judged(read, alert, webhook != null, now);
                accepted.addAll(
                        heartbeats.contains(judged.alertType())
                                ? heartbeat(judged, webhook != null, now)
                                : List.of(GrafanaAlerts.withReasonOfEnd(judged)));
            } catch (InvalidMessage wrong) {
                rejected.add(new Rejected(i, wrong.getMessage()));
            }
        }
        return new Decoded(accepted, rejected);
    }

    private Telemetry decoded(JsonObject message, Instant now) {
        Decoded one = TelemetryJson.decode(message, now, limits);
        if (!one.rejected().isEmpty()) {
            throw new InvalidMessage(withAlertFieldNames(one.rejected().get(0).error()));
        }
        return one.accepted().get(0);
    }

    /** The reason why a message was rejected, with the names that the alert has. */
    private static String withAlertFieldNames(String error) {
        return error.replaceFirst("^" + ExternalAlert.TYPE + "\\.", "")
                .replaceFirst("^alert_type:", "labels.alertname:");
    }

    /** An alert as a message of Tocsin, which is checked like any other. */
    private JsonObject message(JsonObject alert, String webhook, boolean grafana) {
        Map<String, String> labels = texts(alert, "labels");
        labels.values().removeIf(String::isEmpty);
        String name = labels.remove("alertname");
        if (name == null) {
            throw new InvalidMessage(
                    labels.isEmpty()
                            ? "labels: are missing; expected at least alertname"
                            : "labels: have no alertname, only "
                                    + Text.clean(Text.cut(String.join(", ", labels.keySet()), 200)));
        }
        Map<String, String> annotations = texts(alert, "annotations");
        Severity unstated = GrafanaAlerts.isOfRule(name, labels, alert, grafana) ? Severity.CRITICAL : Severity.WARNING;
        String node = mapping.nodeOf(labels);
        String cluster = mapping.clusterOf(labels);
        // matchers see both under these names anyway
        labels.remove("node", node);
        labels.remove("cluster", cluster);
        return new JsonObject()
                .put("type", ExternalAlert.TYPE)
                .put("alert_type", name)
                .put("cluster", cluster)
                .put("node", node)
                .put(
                        "severity",
                        severities.severity(labels.get("severity"), unstated).wire())
                .put("message", GrafanaAlerts.message(name, labels, annotations, text(annotations)))
                .put("labels", new JsonObject(new LinkedHashMap<>(labels)))
                .put("context", context(alert, annotations))
                .put("repeated_by", webhook == null ? system(alert.getValue("generatorURL")) : webhook);
    }

    /**
     * What an alert that fires all the time says: a health check of the Prometheus that sends it. A webhook says that it has
     * ended if it does not arrive there any more. The alert itself ends, as it was one before its name was configured.
     */
    private List<Telemetry> heartbeat(ExternalAlert alert, boolean webhook, Instant now) {
        ExternalAlert end = alert.posted(alert.head(), true, alert.posting().with(List.of()));
        if (alert.posting().senders().stream().anyMatch(Posting.Sender::doubted)) {
            return List.of(end);
        }
        String name = alert.alertType();
        String sender = Stream.of(system(alert.context().get("generator_url")), alert.repeatedBy())
                .filter(one -> !one.isEmpty())
                .findFirst()
                .orElse("prometheus");
        JsonObject details = new JsonObject()
                .put(UnknownImpact.MONITORING_SYSTEM, true)
                .put(
                        UnknownImpact.PARTNERS,
                        Repetitions.identity("", alert.key()).toString());
        if (webhook) {
            String labels = name + alert.node() + new TreeMap<>(alert.labels());
            details.put(
                    UnknownImpact.FINGERPRINT, Repetitions.identity("", labels).toString());
        }
        Duration ttl = webhook && alert.ended() ? END_VALID_FOR : alert.head().ttl();
        JsonObject check = new JsonObject()
                .put("type", HealthCheck.TYPE)
                .put("cluster", alert.cluster())
                .put("node", sender)
                .put("check_name", name)
                .put("details", details)
                .put("ttl", ttl.toSeconds() + "s");
        if (alert.ended()) {
            check.put("result", CheckResult.FAIL.wire())
                    .put("error", sender + " does not send its alert " + name + " any more");
            details.put(HealthCheck.SEVERITY, Severity.WARNING.wire());
        } else {
            check.put("result", CheckResult.PASS.wire());
        }
        return List.of(decoded(check, now), end);
    }

    private static Map<String, String> texts(JsonObject alert, String field) {
        Object value = alert.getValue(field);
        Map<String, String> texts = new LinkedHashMap<>();
        if (value instanceof JsonObject object) {
            for (Map.Entry<String, Object> one : object) {
                if (!(one.getValue() instanceof String text)) {
                    throw new InvalidMessage(
                            field + "." + Text.clean(Text.cut(one.getKey(), 40)) + ": expected a text");
                }
                texts.put(one.getKey(), text);
            }
        } else if (value != null) {
            throw new InvalidMessage(field + ": expected an object of names and texts");
        }
        return texts;
    }

    /** The annotations for people in one line; null if there are none. */
    private static String text(Map<String, String> annotations) {
        StringJoiner text = new StringJoiner(": ");
        for (String name : MESSAGE) {
            String part = annotations.getOrDefault(name, "").strip().replaceAll("\\s+", " ");
            if (!part.isEmpty() && text.toString().indexOf(part) < 0) {
                text.add(part);
            }
        }
        return text.length() == 0 ? null : text.toString();
    }

    private static JsonObject context(JsonObject alert, Map<String, String> annotations) {
        JsonObject context = new JsonObject();
        annotations.forEach((name, text) -> {
            if (!MESSAGE.contains(name) && !text.isBlank()) {
                context.put(name, text);
            }
        });
        LINKS.forEach((field, name) -> {
            if (alert.getValue(field) instanceof String url && !url.isBlank()) {
                context.put(name, url);
            }
        });
        return context;
    }

    /** A checked alert with what the times and the status of its JSON say. */
    private ExternalAlert judged(ExternalAlert read, JsonObject alert, boolean webhook, Instant now) {
        Instant startsAt = time(alert, "startsAt");
        Instant endsAt = time(alert, "endsAt");
        if (startsAt != null && endsAt != null && endsAt.isBefore(startsAt)) {
            throw new InvalidMessage("endsAt: " + endsAt + " is before startsAt, " + startsAt);
        }
        String sender = read.repeatedBy();
        UUID identity = Repetitions.identity(sender, read.key());
        Object status = alert.getValue("status");
        boolean passed = endsAt != null && !endsAt.isAfter(now);
        boolean ended = "resolved".equals(status) || passed && !(webhook && "firing".equals(status));
        Duration ttl = webhook ? WEBHOOK_REPEATED_WITHIN : REPEATED_WITHIN;
        List<Posting.Sender> senders = List.of();
        // the members of a cluster of Alertmanagers send webhooks in turns, so the end of one counts for all
        if (!webhook && endsAt != null && !"resolved".equals(status)) {
            Repetitions.Verdict verdict = repetitions.judge(identity, sender, startsAt, endsAt, now);
            ended = verdict.state() != Repetitions.State.FIRING;
            ttl = ended ? ttl : verdict.ttl();
            senders = List.of(
                    new Posting.Sender(sender, passed && !ended, verdict.state() == Repetitions.State.DOUBTFUL));
        }
        ttl = rounded(ttl);
        boolean likePrometheus = !senders.isEmpty() && !sender.isEmpty() && startsAt != null;
        boolean repeated = repetitions.isRepeated(identity, startsAt, !ended, ttl, now) || likePrometheus;
        Posting posting = new Posting(
                startsAt, repeated, senders, sent(read, alert), PostedAnnotations.kept(texts(alert, "annotations")));
        return read.posted(read.head().lasting(ttl), ended, posting);
    }

    /** The labels that Tocsin would fill in, as far as the alert has them. Its cluster and node have left its labels. */
    private static Map<String, String> sent(ExternalAlert read, JsonObject alert) {
        Map<String, String> sent = SentLabels.among(read.labels());
        JsonObject labels = alert.getJsonObject("labels");
        if (!labels.getString("cluster", "").isEmpty()) {
            sent.putIfAbsent("cluster", read.cluster());
        }
        if (!labels.getString("node", "").isEmpty() && read.node() != null) {
            sent.putIfAbsent("node", read.node());
        }
        return sent;
    }

    /** Rounded up, so that an alert which is repeated has the same time to live each time. */
    private static Duration rounded(Duration ttl) {
        long unit = ttl.toSeconds() < 60 ? 1 : 60;
        Duration up = Duration.ofSeconds((ttl.toSeconds() / unit + 1) * unit);
        return up.compareTo(TelemetryJson.MAX_TTL) > 0 ? TelemetryJson.MAX_TTL : up;
    }

    /** A time; null if it is missing or, as with programs in Go, in the year 1. */
    private static Instant time(JsonObject alert, String field) {
        Object value = alert.getValue(field);
        if (value == null || "".equals(value)) {
            return null;
        }
        try {
            Instant time = OffsetDateTime.parse(value.toString()).toInstant();
            return time.getEpochSecond() < 0 ? null : time;
        } catch (DateTimeParseException wrong) {
            throw new InvalidMessage(field + ": expected a time such as 2026-11-23T12:00:00Z, found "
                    + Text.quoted(value.toString(), 40));
        }
    }

    /** The host and port of a monitoring system's address; empty if it has none. */
    private static String system(Object address) {
        try {
            String authority =
                    address instanceof String text ? new URI(text.split("[?#]", 2)[0]).getRawAuthority() : null;
            String host = authority == null ? "" : authority.substring(authority.indexOf('@') + 1);
            return Text.isClean(host) && host.length() <= 256 ? host : "";
        } catch (URISyntaxException none) {
            return "";
        }
    }
}
