package io.tocsin.oncall.service;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tocsin.bus.Failure;
import io.tocsin.membership.IdPrefix;
import io.tocsin.model.Limit;
import io.tocsin.oncall.ICalendar;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.Shift;
import io.tocsin.oncall.service.OnCallResponse.Feed;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.store.DocumentStore;
import io.tocsin.store.SharedDocuments;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The calendars of rotas, and their feeds: secret addresses for programs that cannot log in. Only the hash of a feed's token
 * comes here; the API makes the token and shows it once.
 */
final class Calendars {
    @Limit("secret addresses of calendars")
    private static final int MAX_FEEDS = 1000;

    private static final int MONTHS = 6;
    private static final long STORE_SECONDS = 3;
    private static final String FEEDS = "feeds";
    private static final String EVENTS = "events of ";

    private final OnCall onCall;
    private final DocumentStore store;
    private final SharedDocuments shared;
    private final Context context;

    /** By rota, the events as they were last stored or read here. */
    private final Map<String, String> published = new ConcurrentHashMap<>();

    private volatile List<StoredFeed> feeds = List.of();

    private record StoredFeed(@JsonUnwrapped Feed feed, String tokenSha256) {}

    Calendars(OnCall onCall, DocumentStore store, SharedDocuments shared, Context context) {
        this.onCall = onCall;
        this.store = store;
        this.shared = shared;
        this.context = context;
    }

    /** Puts the feeds among all documents about rotas in force. */
    void load(Map<String, String> documents) {
        feeds = feeds(documents.get(FEEDS));
    }

    private static List<StoredFeed> feeds(String document) {
        return JsonBinder.decodeList(document, StoredFeed.class);
    }

    /** The feeds as the API lists them. */
    List<Feed> list() {
        return feeds.stream().map(StoredFeed::feed).toList();
    }

    /** Whether a rota has a feed with the hash of a token. */
    boolean opens(String rota, String hash) {
        return feeds.stream().anyMatch(one -> one.feed.rota().equals(rota) && one.tokenSha256.equals(hash));
    }

    /** Stores a feed and returns it as the API lists it. */
    Future<Feed> add(String rota, String hash, String createdBy, Instant now) {
        Feed shown = new Feed(UUID.randomUUID().toString(), rota, createdBy, now.truncatedTo(ChronoUnit.SECONDS));
        StoredFeed feed = new StoredFeed(shown, hash);
        return change(all -> {
                    if (all.size() < MAX_FEEDS && !all.contains(feed)) {
                        all.add(feed);
                    }
                })
                .compose(all -> all.contains(feed)
                        ? Future.succeededFuture(shown)
                        : Refusals.failed(
                                Failure.CONFLICT, "there are " + MAX_FEEDS + " calendar feeds already; revoke some"));
    }

    /** Removes the feed whose id begins with a text, and returns it; {@code allowed} fails for a rota that may not be changed. */
    Future<Feed> revoke(String id, Function<String, Future<Void>> allowed) {
        return IdPrefix.find(feeds, one -> one.feed.id(), id, "calendar feed")
                .compose(one -> allowed.apply(one.feed.rota()).map(one))
                .compose(one -> change(all -> all.remove(one)).map(one.feed));
    }

    private Future<List<StoredFeed>> change(Consumer<List<StoredFeed>> change) {
        return shared.change(FEEDS, document -> {
                    List<StoredFeed> all = new ArrayList<>(feeds(document));
                    change.accept(all);
                    return JsonBinder.encode(all);
                })
                .map(Calendars::feeds);
    }

    /**
     * The calendar of a rota in force. Its events are stored before they are published.
     *
     * @param stored whether the store is available; without it, the calendar that was last published here is returned
     */
    Future<String> text(String rota, boolean stored, Instant now) {
        Future<String> events = stored
                ? revised(rota, now).onSuccess(document -> published.put(rota, document))
                : Refusals.failed(Failure.BUSY, "the store is unavailable; try again later");
        return events.recover(
                        away -> published.containsKey(rota) ? Future.succeededFuture(published.get(rota)) : events)
                .compose(document ->
                        context.executeBlocking(() -> ICalendar.of(rota, new CalendarEvents(document).present())));
    }

    private Future<String> revised(String rota, Instant now) {
        record Draft(List<Shift> shifts, String stored, boolean current) {}
        return context.executeBlocking(() -> {
                    List<Shift> shifts = shifts(rota, now);
                    String stored = store.read(EVENTS + rota);
                    String revised =
                            new CalendarEvents(stored).revise(shifts, now).document();
                    return new Draft(shifts, stored, revised.equals(stored));
                })
                .compose(draft -> draft.current()
                        ? Future.succeededFuture(draft.stored())
                        : Future.fromCompletionStage(
                                        store.update(
                                                EVENTS + rota,
                                                stored -> new CalendarEvents(stored)
                                                        .revise(draft.shifts(), now)
                                                        .document()),
                                        context)
                                .timeout(STORE_SECONDS, TimeUnit.SECONDS));
    }

    /** Whole months, so that an event that goes beyond them changes once a month only. */
    private List<Shift> shifts(String rota, Instant now) {
        ZoneId zone = onCall.settings().rotas().get(rota).zone();
        LocalDate month = now.atZone(zone).toLocalDate().withDayOfMonth(1);
        return onCall.withPast(rota)
                .between(
                        month.minusMonths(1).atStartOfDay(zone).toInstant(),
                        month.plusMonths(MONTHS).atStartOfDay(zone).toInstant());
    }
}
