package io.tocsin.notify.pagerduty;

import io.tocsin.bus.Failure;
import io.tocsin.bus.LogFamily;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.Text;
import io.tocsin.port.Answer;
import io.tocsin.port.Callback;
import io.tocsin.port.Port;
import io.tocsin.port.Ports;
import io.tocsin.port.Queries;
import io.tocsin.port.Query;
import io.tocsin.port.ReceiverAnswer;
import io.tocsin.port.ReceiverAnswers;
import io.tocsin.port.Refusals;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the alerts of an incident acknowledged and resolved when a person does so at PagerDuty. An event that is repeated, or
 * older than another one of its incident, changes nothing. PagerDuty sends an event again if it could not be carried out.
 */
public final class PagerDutyAnswerVerticle extends VerticleBase {
    private static final Logger log = LoggerFactory.getLogger(PagerDutyAnswerVerticle.class);
    private static final int REMEMBERED_INCIDENTS = 10_000;

    /** PagerDuty waits for 5 seconds. */
    private static final Duration LONGEST = Duration.ofSeconds(4);

    /** How far the clocks of PagerDuty and this host may be apart. */
    private static final Duration CLOCKS = Duration.ofMinutes(5);

    private final List<PagerDutySettings> receivers;
    private final IncidentKeys keys;
    private final Supplier<Duration> ahead;
    private final Duration longest;
    private final Port<Callback> callbacks;
    private final Queries queries;
    private final ReceiverAnswers answers;

    /** The latest event of each incident that was carried out. */
    private final Map<String, IncidentEvent> latest = BoundedMap.lastAdded(REMEMBERED_INCIDENTS);

    /**
     * For the incidents of these receivers.
     *
     * @param ahead how far the times of alerts are ahead of the clock of this host, after that was set back
     */
    public PagerDutyAnswerVerticle(
            List<PagerDutySettings> receivers, IncidentKeys keys, Supplier<Duration> ahead, Ports ports) {
        this(receivers, keys, ahead, ports, LONGEST);
    }

    /** With another time after which an event must be sent again. */
    PagerDutyAnswerVerticle(
            List<PagerDutySettings> receivers,
            IncidentKeys keys,
            Supplier<Duration> ahead,
            Ports ports,
            Duration longest) {
        this.keys = keys;
        this.receivers = List.copyOf(receivers);
        this.ahead = ahead;
        this.longest = longest;
        this.callbacks = ports.pagerDuty;
        this.queries = ports.queries.caller(longest);
        this.answers = ports.answers.caller(longest);
    }

    @Override
    public Future<?> start() {
        callbacks.serve(context, (body, signatures, timestamp) -> receive(body, signatures));
        return Future.succeededFuture();
    }

    private Future<Void> receive(Buffer request, String signatures) {
        if (signatures == null) {
            return Refusals.failed(
                    Failure.UNAUTHENTICATED, "X-PagerDuty-Signature: is missing; PagerDuty signs each request");
        }
        List<PagerDutySettings> signed = receivers.stream()
                .filter(one -> IncidentEvent.isSigned(signatures, one.answers().webhookSecret(), request))
                .toList();
        if (signed.isEmpty()) {
            return Refusals.failed(
                    Failure.UNAUTHENTICATED,
                    "X-PagerDuty-Signature: is wrong; is receivers.NAME.webhook_secret the secret of the webhook?");
        }
        Optional<IncidentEvent> event;
        Optional<IncidentEvent.Opened> opened;
        try {
            JsonObject body = new JsonObject(request);
            event = IncidentEvent.of(body);
            opened = IncidentEvent.Opened.of(body);
        } catch (DecodeException | ClassCastException e) {
            return Refusals.failed(Failure.INVALID, "body: is not a JSON object");
        } catch (IllegalArgumentException e) {
            return Refusals.failed(Failure.INVALID, e.getMessage());
        }
        if (opened.isPresent()) {
            // accepted without the store too: PagerDuty holds the answers of people back while it repeats this event
            return keys.add(opened.get())
                    .timeout(longest.toMillis() / 2, TimeUnit.MILLISECONDS)
                    .<Void>mapEmpty()
                    .otherwiseEmpty();
        }
        return event.isEmpty() || isOutdated(event.get()) ? Future.succeededFuture() : take(event.get(), signed);
    }

    private Future<Void> take(IncidentEvent event, List<PagerDutySettings> signed) {
        return carryOut(event, signed)
                .timeout(longest.toMillis(), TimeUnit.MILLISECONDS)
                .onSuccess(done -> latest.merge(event.incident(), event, (a, b) -> a.at().isAfter(b.at()) ? a : b))
                .<Void>mapEmpty()
                .recover(fault -> Refusals.failed(Failure.BUSY, "the alerts cannot be changed at present; try again"));
    }

    private boolean isOutdated(IncidentEvent event) {
        IncidentEvent last = latest.get(event.incident());
        return last != null && (last.at().isAfter(event.at()) || last.id().equals(event.id()));
    }

    /** Completes when no repetition can achieve more. */
    private Future<?> carryOut(IncidentEvent event, List<PagerDutySettings> signed) {
        return keys.of(event, signed, longest.dividedBy(2)).compose(found -> {
            if (found.isEmpty()) {
                withoutEffect(
                        event,
                        signed.get(0),
                        "incident " + event.incident(),
                        "its alerts are unknown; if Tocsin opened it, add incident.triggered to the events of the webhook,"
                                + " or set receivers." + signed.get(0).name() + ".api_key_file");
            }
            return Future.join(
                    found.stream().map(key -> carryOut(event, signed, key)).toList());
        });
    }

    private Future<?> carryOut(IncidentEvent event, List<PagerDutySettings> signed, String dedupKey) {
        return alerts(dedupKey)
                .compose(open -> Future.join(open.stream()
                        .filter(alert -> concerns(event, signed.get(0), alert))
                        .map(alert -> answer(event, signed, alert.getString("id")))
                        .toList()));
    }

    /** The open alerts of the incident. Fails if there may be some in a cluster whose owner does not answer, or changes. */
    private Future<List<JsonObject>> alerts(String dedupKey) {
        Query<JsonArray> incident = Query.incident(dedupKey);
        return query(incident)
                .compose(found -> found.isEmpty()
                        ? query(Query.clusters()).compose(clusters -> {
                            boolean complete = clusters.stream().allMatch(one -> one.getValue("open_alerts") != null);
                            return complete ? query(incident) : Future.failedFuture("a cluster does not answer");
                        })
                        : Future.succeededFuture(found));
    }

    private Future<List<JsonObject>> query(Query<JsonArray> query) {
        return queries.ask(query)
                .map(found -> found.stream().map(JsonObject.class::cast).toList());
    }

    /** Whether an alert of the incident is not answered yet, and did not begin or get worse after the event. */
    private boolean concerns(IncidentEvent event, PagerDutySettings receiver, JsonObject alert) {
        if (event.answer() == Answer.ACK && alert.getBoolean("acknowledged")) {
            return false;
        }
        Instant since = Instant.parse(alert.getString("since")).minus(ahead.get());
        if (since.isAfter(event.at().plus(CLOCKS))) {
            withoutEffect(
                    event,
                    receiver,
                    "alert " + alert.getString("id"),
                    "it is from " + event.at() + ", and the alert fired or got worse at " + since
                            + "; is the clock of this host right?");
            return false;
        }
        return true;
    }

    private Future<?> answer(IncidentEvent event, List<PagerDutySettings> signed, String alertId) {
        PagerDutySettings receiver = signed.stream()
                .filter(one -> one.answers().accounts().containsKey(event.person()))
                .findFirst()
                .orElse(signed.get(0));
        ReceiverAnswer answer = new ReceiverAnswer(
                receiver.name(),
                Answer.Way.PAGERDUTY,
                event.answer(),
                alertId,
                event.person(),
                event.name(),
                receiver.answers().accounts().get(event.person()),
                // one webhook for several receivers does not tell whose incident it is, so all are notified
                signed.size() == 1);
        return answers.carryOut(answer).recover(fault -> {
            if (!Refusals.isFinal(fault)) {
                return Future.failedFuture(fault);
            }
            withoutEffect(event, receiver, "alert " + alertId, fault.getMessage());
            return Future.succeededFuture();
        });
    }

    /** There is no way to tell the person. */
    private static void withoutEffect(IncidentEvent event, PagerDutySettings receiver, String subject, String why) {
        log.warn(
                LogFamily.ACTION,
                "⚠️ {} at {} has no effect on {}: {}",
                event.answer() == Answer.ACK ? "acknowledgement" : "resolution",
                receiver.name(),
                subject,
                Text.clean(why));
    }
}
