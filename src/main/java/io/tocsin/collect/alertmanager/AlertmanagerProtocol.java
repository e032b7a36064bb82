package io.tocsin.collect.alertmanager;

import io.tocsin.bus.Decoded;
import io.tocsin.bus.Limits;
import io.tocsin.bus.Rejected;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.Protocol;
import io.tocsin.collect.Protocol.Endpoint;
import io.tocsin.collect.TelemetryIntake;
import io.tocsin.serve.BodyLimit;
import io.tocsin.serve.ClientAddress;
import io.tocsin.serve.ErrorForm;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.Responses;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Alerts from Prometheus and others that post to an Alertmanager, and from the webhooks of Alertmanager and
 * Grafana. Source {@code alertmanager}. A request is answered once its alerts are evaluated and committed. If some are invalid,
 * the others are taken and the answer is 400 with the reasons.
 */
public final class AlertmanagerProtocol {
    private static final int MOST_REASONS = 10;

    private AlertmanagerProtocol() {}

    /**
     * Its row.
     *
     * @param heartbeats names of alerts that fire all the time
     * @param mapping which labels name the node and the cluster
     * @param maxBody the most bytes of a request
     * @param limits the most alerts of a request
     */
    public static Protocol of(
            Vertx vertx,
            Set<String> heartbeats,
            MappingSettings mapping,
            int maxBody,
            Limits limits,
            CollectorContext collector) {
        AlertPayload payload = new AlertPayload(mapping, new SeverityWords(), limits, heartbeats);
        TelemetryIntake intake = new TelemetryIntake(vertx, "alertmanager", collector, TelemetryIntake.MOST_MESSAGES);
        return new Protocol(
                intake,
                "alerts",
                false,
                BodyLimit.shared(maxBody, "collect.http.max_body", collector.bodyBytes()),
                failure -> Protocol.fault(failure, "the alerts"),
                ErrorForm.JSON,
                List.of(
                        new Endpoint("/api/v2/alerts", 429, decoder(intake, payload::alerts)),
                        new Endpoint("/api/v1/webhooks/alertmanager", 503, decoder(intake, payload::webhook)),
                        new Endpoint("/api/v1/webhooks/grafana", 503, decoder(intake, payload::grafana))));
    }

    private static Protocol.Decoder decoder(TelemetryIntake intake, BiFunction<Buffer, Instant, Decoded> reader) {
        return ctx -> body -> intake.take(
                        ClientAddress.of(ctx),
                        body.length(),
                        body.length() > TelemetryIntake.LARGE_BODY,
                        (now, budget) -> {
                            budget.json(body.getBytes());
                            return reader.apply(body, now);
                        })
                .onSuccess(decoded -> {
                    if (decoded.rejected().isEmpty()) {
                        Responses.empty(ctx, 200);
                    } else {
                        ctx.fail(HttpFault.invalid(reasons(decoded)));
                    }
                });
    }

    private static String reasons(Decoded decoded) {
        List<Rejected> rejected = decoded.rejected();
        int more = rejected.size() - MOST_REASONS;
        return rejected.stream()
                        .limit(MOST_REASONS)
                        .map(one -> "alert " + one.index() + ": " + one.error())
                        .collect(Collectors.joining("; "))
                + (more > 0 ? "; and " + more + " more" : "")
                + (decoded.accepted().isEmpty()
                        ? ""
                        : "; the other " + decoded.accepted().size() + " were accepted");
    }
}
