package io.tocsin.notify.pagerduty;

import io.tocsin.bus.Failure;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.Commands;
import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.tocsin.notify.Answer;
import io.tocsin.notify.Callback;
import io.tocsin.notify.ReceiverAnswer;
import io.tocsin.notify.ReceiverAnswers;
import io.tocsin.notify.pagerduty.IncidentEvent.Kind;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the alerts of an incident acknowledged and resolved when a person does so at PagerDuty, and ends such an acknowledgement
 * when PagerDuty does. An event that is repeated, or older than another one of its incident, changes nothing.
 * PagerDuty sends an event again if it could not be carried out in time; the work on it goes on meanwhile.
 */
final class PagerDutyAnswerVerticle extends VerticleBase {
    private static final Logger log = LoggerFactory.getLogger(PagerDutyAnswerVerticle.class);
    private static final int REMEMBERED_INCIDENTS = 10_000;

    /** PagerDuty waits for 5 seconds. */
    private static final Duration LONGEST = Duration.ofSeconds(4);

    /** How far the clocks of PagerDuty and this host may be apart. */
    private static final Duration CLOCKS = Duration.ofMinutes(5);

    /** For so long an event is to be sent again if only some of its alerts are known. PagerDuty holds later events back meanwhile. */
    private static final Duration WAIT_FOR_LIST = Duration.ofMinutes(10);

    /** How many keys of an incident, and alerts of a key, are handled at a time. */
    private static final int AT_ONCE = 20;

    private final List<PagerDutySettings> receivers;
    private final IncidentKeys keys;
    private final Supplier<Duration> ahead;
    private final Duration longest;
    private final Port<Callback> callbacks;
    private final Queries queries;
    private final ReceiverAnswers answers;
    private final Commands commands;

    /** The incidents for which an event is being carried out. */
    private final Set<String> underWay = new HashSet<>();

    /** The latest event of each incident that was carried out. */
    private final Map<String, IncidentEvent> latest = BoundedMap.lastAdded(REMEMBERED_INCIDENTS);

    /**
     * For the incidents of these receivers.
     *
     * @param ahead how far the times of alerts are ahead of the clock of this host, after that was set back
     */
    PagerDutyAnswerVerticle(
            List<PagerDutySettings> receivers,
            IncidentKeys keys,
            Supplier<Duration> ahead,
            Port<Callback> pagerDuty,
            Port<Queries> queries,
            Port<ReceiverAnswers> answers,
            Port<Commands> commands) {
        this(receivers, keys, ahead, pagerDuty, queries, answers, commands, LONGEST);
    }

    /** With another time after which an event must be sent again. */
    PagerDutyAnswerVerticle(
            List<PagerDutySettings> receivers,
            IncidentKeys keys,
            Supplier<Duration> ahead,
            Port<Callback> pagerDuty,
            Port<Queries> queries,
            Port<ReceiverAnswers> answers,
            Port<Commands> commands,
            Duration longest) {
        this.keys = keys;
        this.receivers = List.copyOf(receivers);
        this.ahead = ahead;
        this.longest = longest;
        this.callbacks = pagerDuty;
        this.queries = queries.caller(longest);
        this.answers = answers.caller(longest);
        this.commands = commands.caller(longest);
    }

    @Override
    public Future<?> start() {
        callbacks.serve(
                context,
                request -> receive(request.body(), request.header("X-PagerDuty-Signature"))
                        .map(Callback.Response.EMPTY));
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
        if (!underWay.add(event.incident())) {
            return busy();
        }
        return Future.succeededFuture()
                .compose(begun -> carryOut(event, signed))
                .andThen(done -> {
                    underWay.remove(event.incident());
                    if (done.succeeded()) {
                        latest.put(event.incident(), event);
                    }
                })
                .timeout(longest.toMillis(), TimeUnit.MILLISECONDS)
                .recover(fault -> busy());
    }

    private static Future<Void> busy() {
        return Refusals.failed(Failure.BUSY, "the alerts cannot be changed at present; try again");
    }

    private boolean isOutdated(IncidentEvent event) {
        IncidentEvent last = latest.get(event.incident());
        return last != null && (last.at().isAfter(event.at()) || last.id().equals(event.id()));
    }

    /** Completes when no repetition can achieve more. The alerts that are known do not wait for the REST API. */
    private Future<Void> carryOut(IncidentEvent event, List<PagerDutySettings> signed) {
        Set<String> found = new HashSet<>();
        Function<List<String>, Future<Void>> forNewKeys =
                some -> inBatches(some.stream().filter(found::add).toList(), key -> carryOut(event, signed, key));
        Future<List<String>> known = keys.known(event).timeout(longest.toMillis() / 2, TimeUnit.MILLISECONDS);
        Future<List<String>> listed = keys.listed(event, signed);
        Future<Void> ofKnown = known.otherwise(List.of()).compose(forNewKeys);
        Future<Void> ofListed = listed.otherwise(List.of()).compose(forNewKeys);
        return Future.join(ofKnown, ofListed).compose(done -> {
            if (listed.failed() && (found.isEmpty() || keys.age(event).compareTo(WAIT_FOR_LIST) < 0)) {
                return listed.mapEmpty();
            } else if (listed.failed()) {
                IncidentKeys.unlisted(event.incident(), listed.cause().getMessage());
            } else if (found.isEmpty() && known.failed()) {
                return known.mapEmpty();
            } else if (found.isEmpty()) {
                withoutEffect(
                        event,
                        signed.get(0),
                        "incident " + event.incident(),
                        "its alerts are unknown; if Tocsin opened it, add incident.triggered to the events of the webhook,"
                                + " or set receivers." + signed.get(0).name() + ".api_key_file");
            }
            return Future.succeededFuture();
        });
    }

    /** Does all of the work, so that one cluster without an owner holds no other back; fails if a part has failed. */
    private static <T> Future<Void> inBatches(List<T> all, Function<T, Future<?>> work) {
        List<Future<?>> batches = new ArrayList<>(List.of(Future.succeededFuture()));
        for (int from = 0; from < all.size(); from += AT_ONCE) {
            List<T> batch = all.subList(from, Math.min(from + AT_ONCE, all.size()));
            batches.add(batches.get(batches.size() - 1)
                    .transform(any -> Future.join(batch.stream().map(work).toList())));
        }
        return Future.join(batches).mapEmpty();
    }

    private Future<?> carryOut(IncidentEvent event, List<PagerDutySettings> signed, String dedupKey) {
        return alerts(dedupKey)
                .compose(open -> inBatches(
                        open.stream()
                                .filter(alert -> concerns(event, signed.get(0), alert))
                                .toList(),
                        alert -> change(event, signed, alert)));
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
        // the end of an earlier incident says nothing of the problem that has come back since
        if (alert.getBoolean(event.kind() == Kind.ACKNOWLEDGEMENT ? "acknowledged" : "earlier", false)) {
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

    private Future<?> change(IncidentEvent event, List<PagerDutySettings> signed, JsonObject alert) {
        String alertId = alert.getString("id");
        // one webhook for several receivers does not tell whose incident it is
        JsonArray notified = alert.getJsonArray("receivers", new JsonArray());
        List<PagerDutySettings> knowing =
                signed.stream().filter(one -> notified.contains(one.name())).toList();
        List<PagerDutySettings> possible = knowing.isEmpty() ? signed : knowing;
        Future<?> changed = event.kind() == Kind.UNACKNOWLEDGEMENT
                ? inBatches(possible, one -> commands.execute(new Command.Unacknowledge(alertId, one.name())))
                : answers.carryOut(answer(event, signed, possible, alertId));
        return changed.recover(fault -> {
            if (!Refusals.isFinal(fault)) {
                return Future.failedFuture(fault);
            }
            withoutEffect(event, possible.get(0), "alert " + alertId, fault.getMessage());
            return Future.succeededFuture();
        });
    }

    /** @param possible the receivers whose incident it may be; if there are several, all are notified of the answer */
    private static ReceiverAnswer answer(
            IncidentEvent event, List<PagerDutySettings> signed, List<PagerDutySettings> possible, String alertId) {
        String account = Stream.concat(possible.stream(), signed.stream())
                .map(one -> one.answers().accounts().get(event.person()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        PagerDutySettings receiver = possible.stream()
                .filter(one -> one.answers().accounts().containsKey(event.person()))
                .findFirst()
                .orElse(possible.get(0));
        return new ReceiverAnswer(
                receiver.name(),
                PagerDutyKind.INCIDENT,
                event.kind() == Kind.ACKNOWLEDGEMENT ? Answer.ACK : Answer.RESOLVE,
                alertId,
                event.person(),
                event.name(),
                account,
                possible.size() == 1,
                possible.size() == 1);
    }

    /** There is no way to tell the person. */
    private static void withoutEffect(IncidentEvent event, PagerDutySettings receiver, String subject, String why) {
        log.warn(
                LogFamily.ACTION,
                "⚠️ {} at {} has no effect on {}: {}",
                event.kind().wire(),
                receiver.name(),
                subject,
                Text.clean(why));
    }
}
