package io.tocsin.notify.pagerduty;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tocsin.bus.LogFamily;
import io.tocsin.clock.TimerClock;
import io.tocsin.connect.Connector;
import io.tocsin.model.BoundedMap;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Endpoint;
import io.tocsin.notify.WebhookClient;
import io.tocsin.store.RecordStore;
import io.tocsin.store.ServiceIncident;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the deduplication keys of an incident by its id at PagerDuty, whose webhooks have no key for incidents of the Events API.
 * It knows the incidents that PagerDuty has reported as opened to any member, and asks the REST API if a receiver has a key
 * for it. For one event loop.
 */
public final class IncidentKeys {
    private static final Logger log = LoggerFactory.getLogger(IncidentKeys.class);
    private static final JsonFactory JSON = new JsonFactory();

    /** How many incidents are known while the store is unavailable. */
    private static final int REMEMBERED = 10_000;

    private static final Duration STORE_AGAIN = Duration.ofSeconds(10);

    private final Vertx vertx;
    private final RecordStore<ServiceIncident> store;
    private final Connector connector;
    private final TimerClock clock;
    private final Map<String, String> remembered = BoundedMap.lastAdded(REMEMBERED);

    /** For one member. */
    public IncidentKeys(Vertx vertx, RecordStore<ServiceIncident> store, Connector connector, TimerClock clock) {
        this.vertx = vertx;
        this.store = store;
        this.connector = connector;
        this.clock = clock;
    }

    /** Remembers an incident. Fails if it could not be stored; then it is stored later. */
    Future<Void> add(IncidentEvent.Opened opened) {
        remembered.put(opened.incident(), opened.dedupKey());
        return store(opened, vertx.getOrCreateContext());
    }

    private Future<Void> store(IncidentEvent.Opened opened, Context here) {
        ServiceIncident incident = new ServiceIncident(opened.incident(), opened.dedupKey(), clock.instant());
        return Future.fromCompletionStage(store.add(incident), here)
                .<Void>mapEmpty()
                .onFailure(unavailable -> clock.after(
                        STORE_AGAIN,
                        () -> here.runOnContext(again -> {
                            if (remembered.containsKey(opened.incident())) {
                                store(opened, here);
                            }
                        })));
    }

    /**
     * The keys of the incident of an event; several if PagerDuty has grouped or merged alerts, none if it is unknown. Fails if
     * none is known because the store or the REST API does not answer.
     *
     * @param receivers those whose webhook has sent the event
     * @param longest the time for the store and the REST API, which are asked together
     */
    Future<Set<String>> of(IncidentEvent event, List<PagerDutySettings> receivers, Duration longest) {
        List<Future<List<String>>> sources = new ArrayList<>(List.of(known(event)));
        receivers.stream()
                .filter(one -> one.answers().apiKey() != null)
                .findFirst()
                .ifPresent(one -> sources.add(ask(one, event.incident())));
        sources.replaceAll(source -> source.timeout(longest.toMillis(), TimeUnit.MILLISECONDS));
        return Future.join(sources).transform(all -> {
            Set<String> keys = new LinkedHashSet<>();
            sources.stream().filter(Future::succeeded).forEach(source -> keys.addAll(source.result()));
            return keys.isEmpty() && all.failed() ? Future.failedFuture(all.cause()) : Future.succeededFuture(keys);
        });
    }

    private Future<List<String>> known(IncidentEvent event) {
        String key = remembered.getOrDefault(event.incident(), event.dedupKey());
        return key != null
                ? Future.succeededFuture(List.of(key))
                : Future.fromCompletionStage(store.findAsync(event.incident()), vertx.getOrCreateContext())
                        .map(found ->
                                found.stream().map(ServiceIncident::dedupKey).toList());
    }

    /** A refusal is logged and gives no keys, as a repetition would not help. */
    private Future<List<String>> ask(PagerDutySettings receiver, String incident) {
        PagerDutyAnswerSettings answers = receiver.answers();
        String url = answers.api().replaceAll("/+$", "") + "/incidents/" + incident + "/alerts?limit=100";
        WebhookClient client = new WebhookClient(
                connector,
                Endpoint.open("receivers." + receiver.name() + ".api", url, answers.apiKey()),
                clock::instant);
        Map<String, String> headers = Map.of(
                "Authorization",
                "Token token=" + answers.apiKey().reveal(),
                "Accept",
                "application/vnd.pagerduty+json;version=2");
        List<String> keys = new ArrayList<>();
        return client.send("GET", headers, Buffer::buffer, answer -> {
                    keys.addAll(alertKeys(answer.body()));
                    return answer.result();
                })
                .onComplete(done -> client.close())
                .compose(result -> {
                    if (result instanceof DeliveryResult.GiveUp) {
                        log.warn(
                                LogFamily.FAILURE,
                                "❌ PagerDuty does not name the alerts of incident {}: {}; check receivers.{}.api_key",
                                incident,
                                result.text(),
                                receiver.name());
                    }
                    return result instanceof DeliveryResult.Retry
                            ? Future.failedFuture(result.text())
                            : Future.succeededFuture(keys);
                });
    }

    /** The keys in a list of alerts, as far as it was read: the details of alerts can exceed the size of a response. */
    private static List<String> alertKeys(String body) {
        List<String> keys = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(body)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.VALUE_STRING
                        && parser.getParsingContext().pathAsPointer().toString().matches("/alerts/\\d+/alert_key")) {
                    keys.add(parser.getText());
                }
            }
            return keys;
        } catch (IOException cutOff) {
            return keys;
        }
    }
}
