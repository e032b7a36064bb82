package io.tocsin.monitor.owner;

import io.tocsin.bus.Address;
import io.tocsin.bus.AlertJson;
import io.tocsin.bus.Failure;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.call.Refusals;
import io.tocsin.serve.CommandKeys;
import io.tocsin.store.History;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Answers {@link Address#QUERY_ALERTS} for applications that have missed changes. The alerts come from the store, so an answer has
 * only committed changes, and is complete while a cluster has no owner. Use it on one context.
 */
final class AlertCatchUp {
    @Limit("alerts or ids in a query on the event bus")
    private static final int MAX_ALERTS = 1000;

    @Limit("queries on the event bus that a member answers at a time")
    private static final int MAX_RUNNING = 8;

    private static final int DEFAULT_PAGE = 500;
    private static final int LONGEST_TEXT = 256;
    private static final JsonObject HEARTBEAT = JsonObject.of("ids", new JsonArray());
    private static final CommandKeys KEYS = CommandKeys.of("limit", "cursor", "ids");
    private static final Set<AlertState> OPEN = Set.of(AlertState.PENDING, AlertState.FIRING, AlertState.ACKNOWLEDGED);

    private final Vertx vertx;
    private final History history;
    private final Function<List<String>, Future<OpenAtOwners>> owners;
    private int running;

    /**
     * What the members say about some alerts.
     *
     * @param ids the alerts that a member has open
     * @param complete whether all members have answered, so that no other of these alerts is open
     */
    record OpenAtOwners(Set<String> ids, boolean complete) {}

    AlertCatchUp(Vertx vertx, History history, Function<List<String>, Future<OpenAtOwners>> owners) {
        this.vertx = vertx;
        this.history = history;
        this.owners = owners;
    }

    /** The reply to a request; fails with {@link Failure#INVALID}, or for the moment, as while the store is unavailable. */
    Future<JsonObject> answer(Object body) {
        if (HEARTBEAT.equals(body)) {
            // also while a store that hangs holds up all other queries, or clients would give up their connections
            return Future.succeededFuture(decide(List.of(), new OpenAtOwners(Set.of(), true)));
        }
        if (running >= MAX_RUNNING) {
            return Refusals.failed(
                    Failure.BUSY, MAX_RUNNING + " queries are being answered already; try again in a second");
        }
        running++;
        return Future.succeededFuture(body)
                .map(AlertCatchUp::object)
                .compose(request -> {
                    List<String> warnings = KEYS.check(request);
                    return (request.getValue("ids") == null ? page(request) : lookUp(request))
                            .map(reply -> CommandKeys.warned(reply, warnings));
                })
                .recover(failure -> failure instanceof IllegalArgumentException
                        ? Refusals.failed(Failure.INVALID, failure.getMessage())
                        : Future.failedFuture(failure))
                .andThen(any -> running--);
    }

    private static JsonObject object(Object body) {
        try {
            if (body instanceof JsonObject request) {
                return request;
            } else if (body instanceof String text) {
                return new JsonObject(text);
            } else if (body instanceof Buffer bytes) {
                return new JsonObject(bytes);
            }
            throw invalid("body", body, "a JSON object, such as {}");
        } catch (DecodeException unreadable) {
            throw invalid("body", body, "a JSON object, such as {}");
        }
    }

    private Future<JsonObject> page(JsonObject request) {
        Object limit = request.getValue("limit") == null ? DEFAULT_PAGE : request.getValue("limit");
        if (!(limit instanceof Number size)
                || size.doubleValue() != size.intValue()
                || size.intValue() < 1
                || size.intValue() > MAX_ALERTS) {
            throw invalid("limit", limit, "a whole number from 1 to " + MAX_ALERTS);
        }
        Object cursor = request.getValue("cursor");
        if (cursor != null && !isShortText(cursor)) {
            throw invalid("cursor", cursor, "the next_cursor of a page");
        }
        History.Query query = new History.Query(OPEN, Set.of(), null, null, null, (String) cursor, size.intValue());
        return vertx.executeBlocking(() -> encode(history.alerts(query)), false);
    }

    private static JsonObject encode(History.Page page) {
        JsonArray alerts = new JsonArray();
        page.alerts().forEach(alert -> alerts.add(AlertJson.encode(alert)));
        return new JsonObject().put("alerts", alerts).put("next_cursor", page.next());
    }

    private Future<JsonObject> lookUp(JsonObject request) {
        if (request.getValue("limit") != null || request.getValue("cursor") != null) {
            throw new IllegalArgumentException("ids: set either ids, or limit and cursor, not both");
        }
        if (!(request.getValue("ids") instanceof JsonArray given)
                || !given.stream().allMatch(AlertCatchUp::isShortText)) {
            throw invalid("ids", request.getValue("ids"), "an array with the ids of alerts");
        }
        if (given.size() > MAX_ALERTS) {
            throw new IllegalArgumentException(
                    "ids: found " + given.size() + "; allowed: up to " + MAX_ALERTS + ", so send several requests");
        }
        List<String> ids = given.stream().map(String.class::cast).distinct().toList();
        if (ids.isEmpty()) {
            return Future.succeededFuture(decide(ids, new OpenAtOwners(Set.of(), true)));
        }
        // the store is read last: an owner writes what it has before it gives up a cluster
        return owners.apply(ids).compose(open -> vertx.executeBlocking(() -> decide(ids, open), false));
    }

    /**
     * Says of each alert only what is certain. An owner that cannot reach the store publishes changes before they are stored, so an
     * alert is open only if its owner agrees, and unknown only if no member can have it. A stored end is final. Blocks.
     */
    private JsonObject decide(List<String> ids, OpenAtOwners open) {
        JsonArray alerts = new JsonArray();
        JsonArray unknown = new JsonArray();
        JsonArray undecided = new JsonArray();
        for (String id : ids) {
            Alert stored = history.life(id).map(StoredAlert::alert).orElse(null);
            if (stored != null && (!stored.open() || open.ids().contains(id))) {
                alerts.add(AlertJson.encode(stored));
            } else if (stored == null && open.complete() && !open.ids().contains(id)) {
                unknown.add(id);
            } else {
                undecided.add(id);
            }
        }
        return new JsonObject().put("alerts", alerts).put("unknown", unknown).put("undecided", undecided);
    }

    private static boolean isShortText(Object value) {
        return value instanceof String text && text.length() <= LONGEST_TEXT;
    }

    private static IllegalArgumentException invalid(String key, Object found, String allowed) {
        return new IllegalArgumentException(key + ": found "
                + (found == null ? "nothing" : Text.quoted(found.toString(), 60)) + "; allowed: " + allowed);
    }
}
