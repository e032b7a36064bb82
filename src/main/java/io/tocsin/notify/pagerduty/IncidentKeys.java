package io.tocsin.notify.pagerduty;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tocsin.connect.Connector;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.Limit;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.Endpoint;
import io.tocsin.notify.WebhookClient;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.store.kept.RecordStore;
import io.tocsin.store.kept.ServiceIncident;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the deduplication keys of an incident by its id at PagerDuty, whose webhooks have no key for incidents of the Events API.
 * It knows the incidents that PagerDuty has reported as opened to any member, and asks the REST API if a receiver has a key
 * for it. For one event loop.
 */
final class IncidentKeys {
    private static final Logger log = LoggerFactory.getLogger(IncidentKeys.class);
    private static final JsonFactory JSON = new JsonFactory();

    /** How many incidents are known while the store is unavailable. */
    private static final int REMEMBERED = 10_000;

    private static final Duration STORE_AGAIN = Duration.ofSeconds(10);

    /** The most that the REST API returns at once. */
    private static final int PAGE = 100;

    /** Of one page, which has the details of its alerts; an event has 512 KB at most. */
    private static final int PAGE_BYTES = 1024 * 1024;

    /** The REST API refuses to page beyond it. */
    @Limit("alerts of an incident that are read from PagerDuty")
    private static final int MOST_ALERTS = 10_000;

    private final Vertx vertx;
    private final RecordStore<ServiceIncident> store;
    private final Connector connector;
    private final TimerClock clock;
    private final Map<String, String> remembered = BoundedMap.lastAdded(REMEMBERED);

    /** For one member. */
    IncidentKeys(Vertx vertx, RecordStore<ServiceIncident> store, Connector connector, TimerClock clock) {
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

    /** The key with which the incident of an event was opened; none if it is unknown. Fails if the store does not answer. */
    Future<List<String>> known(IncidentEvent event) {
        String key = remembered.getOrDefault(event.incident(), event.dedupKey());
        return key != null
                ? Future.succeededFuture(List.of(key))
                : Future.fromCompletionStage(store.findAsync(event.incident()), vertx.getOrCreateContext())
                        .map(found ->
                                found.stream().map(ServiceIncident::dedupKey).toList());
    }

    /**
     * The keys of all alerts of an incident, which PagerDuty may have grouped or merged; none without a key for the REST API. Fails
     * if that does not answer. A refusal is logged and gives no further keys, as a repetition would not help.
     *
     * @param receivers those whose webhook has sent the event
     */
    Future<List<String>> listed(IncidentEvent event, List<PagerDutySettings> receivers) {
        return receivers.stream()
                .filter(one -> one.answers().apiKey() != null)
                .findFirst()
                .map(one -> list(one, event.incident(), 0, new ArrayList<>()))
                .orElse(Future.succeededFuture(List.of()));
    }

    /** How long ago an event happened, by the clock of this host. */
    Duration age(IncidentEvent event) {
        return Duration.between(event.at(), clock.instant());
    }

    private Future<List<String>> list(PagerDutySettings receiver, String incident, int offset, List<String> keys) {
        Page page = new Page(keys);
        return ask(receiver, incident, offset, page).compose(result -> {
            int next = offset + page.alerts;
            if (result instanceof DeliveryResult.Retry) {
                return Future.failedFuture(result.text());
            } else if (result instanceof DeliveryResult.GiveUp) {
                unlisted(incident, result.text() + "; check receivers." + receiver.name() + ".api_key");
            } else if (page.more && page.alerts == 0) {
                return Future.failedFuture("the response is no list of alerts");
            } else if (page.more && next >= MOST_ALERTS) {
                unlisted(incident, "there are more than " + Digest.number(MOST_ALERTS));
            } else if (page.more) {
                return list(receiver, incident, next, keys);
            }
            return Future.succeededFuture(keys);
        });
    }

    /** Logs that alerts of an incident may be missed. */
    static void unlisted(String incident, String why) {
        log.warn(LogFamily.FAILURE, "❌ PagerDuty does not name the alerts of incident {}: {}", incident, why);
    }

    private Future<DeliveryResult> ask(PagerDutySettings receiver, String incident, int offset, Page page) {
        PagerDutyAnswerSettings answers = receiver.answers();
        String url = answers.api().replaceAll("(?<!/)/+$", "") + "/incidents/" + incident + "/alerts?limit="
                + Math.min(PAGE, MOST_ALERTS - offset) + "&offset=" + offset;
        WebhookClient client = WebhookClient.ofDocuments(
                connector,
                Endpoint.open("receivers." + receiver.name() + ".api", url, receiver.allowHttp(), answers.apiKey()),
                clock::instant,
                PAGE_BYTES);
        Map<String, String> headers = Map.of(
                "Authorization",
                "Token token=" + answers.apiKey().reveal(),
                "Accept",
                "application/vnd.pagerduty+json;version=2");
        return client.send("GET", headers, Buffer::buffer, answer -> {
                    page.read(answer.body());
                    return answer.result();
                })
                .onComplete(done -> client.close());
    }

    /** A list of alerts as far as it was read. If their details exceed the size of a response, the next page begins at the cut. */
    private static final class Page {
        private final List<String> keys;

        /** How many alerts were read to their end. */
        private int alerts;

        private boolean more;

        Page(List<String> keys) {
            this.keys = keys;
        }

        void read(String body) {
            try (JsonParser parser = JSON.createParser(body)) {
                parser.nextToken();
                for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
                    JsonToken value = parser.nextToken();
                    more |= field.equals("more") && value == JsonToken.VALUE_TRUE;
                    if (field.equals("alerts") && value == JsonToken.START_ARRAY) {
                        while (parser.nextToken() == JsonToken.START_OBJECT) {
                            readAlert(parser);
                        }
                    } else {
                        parser.skipChildren();
                    }
                }
            } catch (IOException cutOff) {
                more = true;
            }
        }

        private void readAlert(JsonParser parser) throws IOException {
            for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
                if (parser.nextToken() == JsonToken.VALUE_STRING && field.equals("alert_key")) {
                    keys.add(parser.getText());
                }
                parser.skipChildren();
            }
            alerts++;
        }
    }
}
