package io.tocsin.replay;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.model.Alert;
import io.tocsin.model.Limit;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.record.Excerpt;
import io.tocsin.record.KeptExcerpts;
import io.tocsin.record.RecordingFolder;
import io.tocsin.replay.ExcerptCutter.Request;
import io.tocsin.store.History;
import io.tocsin.store.Store;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the readings behind the alerts that paged somebody, for as long as the store keeps these alerts. It finds them in the history,
 * so it makes up for what a restart has interrupted, and each member keeps the part that it recorded. One thread at a time may use it.
 */
final class ExcerptKeeper {
    static final Duration EVERY = Duration.ofMinutes(5);

    /** A tenth of a core. */
    private static final Duration MAX_PASS = Duration.ofSeconds(30);

    @Limit("newest alerts among which those that paged are looked for")
    private static final int MAX_ALERTS = 10_000;

    private static final int PAGE = 200;

    /** An alert that pages later than so long after it began has its readings only as long as the recording does. */
    private static final Duration LATEST_PAGE = Duration.ofHours(26);

    /** A recording that is shorter may lose the beginning of an alert before its end is known. */
    private static final Duration SHORT_RECORDING = Duration.ofHours(4);

    private static final Duration DELETE_EVERY = Duration.ofHours(6);
    private static final Logger LOG = LoggerFactory.getLogger(ExcerptKeeper.class);

    private final LocalRecording recording;
    private final Store store;
    private final Predicate<String> pages;
    private final BooleanSupplier crowded;
    private final MeterRegistry registry;
    private Map<String, Examined> examined = new HashMap<>();

    /** When the last pass ended that had time and heap for all alerts. */
    private Instant caughtUpAt;

    private Instant deletedAt = Instant.MIN;
    private boolean lackedHeap;

    /** @param cutUntil up to when its readings were looked for; null if they were not */
    private record Examined(long revision, boolean paged, Instant cutUntil) {}

    /**
     * @param pages whether a receiver reaches a person on call, or keeps incidents
     * @param crowded whether the heap is too full to read the recording, which a later pass then does
     */
    ExcerptKeeper(
            LocalRecording recording,
            Store store,
            Predicate<String> pages,
            BooleanSupplier crowded,
            MeterRegistry registry) {
        this.recording = recording;
        this.store = store;
        this.pages = pages;
        this.crowded = crowded;
        this.registry = registry;
    }

    /**
     * Keeps what is due, newest first, and deletes what belongs to no alert any more. Blocks. After half a minute, it leaves
     * the other alerts to the next pass.
     *
     * @param stopping ends it sooner
     */
    void pass(Instant now, BooleanSupplier stopping) throws IOException {
        // a temporary copy of the store may lack alerts
        if (!store.reachable() || store.problem().isPresent()) {
            return;
        }
        long end = System.nanoTime() + MAX_PASS.toNanos();
        BooleanSupplier timeIsUp = () -> stopping.getAsBoolean() || System.nanoTime() - end >= 0;
        if (Duration.between(deletedAt, now).abs().compareTo(DELETE_EVERY) >= 0) {
            deletedAt = now;
            deleteOrphans(timeIsUp);
        }
        Instant reach = RecordingFolder.begin(recording.files());
        if (reach == null) {
            return;
        }
        Instant oldest = (caughtUpAt == null || caughtUpAt.isBefore(reach) ? reach : caughtUpAt).minus(LATEST_PAGE);
        List<Alert> alerts = alertsSince(oldest);
        Map<String, Examined> still = new HashMap<>();
        lackedHeap = false;
        for (Alert alert : alerts) {
            Examined before = examined.get(alert.id());
            boolean isRecorded =
                    alert.firedAt() != null && AlertScope.end(alert).isAfter(reach);
            Examined after =
                    isRecorded && !timeIsUp.getAsBoolean() ? examine(alert, before, now, reach, stopping) : before;
            if (after != null && !isRecorded && after.paged && after.cutUntil == null) {
                count("deleted before their turn", 1);
            } else if (after != null) {
                still.put(alert.id(), after);
            }
        }
        examined = still;
        caughtUpAt = timeIsUp.getAsBoolean() || lackedHeap ? caughtUpAt : now;
    }

    private List<Alert> alertsSince(Instant oldest) {
        List<Alert> alerts = new ArrayList<>();
        String cursor = null;
        do {
            History.Page page =
                    store.history().alerts(new History.Query(Set.of(), Set.of(), null, null, null, cursor, PAGE));
            List<Alert> recent = page.alerts().stream()
                    .filter(alert -> alert.since().isAfter(oldest))
                    .toList();
            alerts.addAll(recent);
            cursor = recent.size() < page.alerts().size() ? null : page.next();
        } while (cursor != null && alerts.size() < MAX_ALERTS);
        return alerts;
    }

    private Examined examine(Alert alert, Examined before, Instant now, Instant reach, BooleanSupplier stopping)
            throws IOException {
        boolean paged = before != null && (before.paged || before.revision == alert.revision())
                ? before.paged
                : store.history().notifications(alert.id()).stream().anyMatch(this::isPage);
        Instant cutUntil = before == null ? null : before.cutUntil;
        Instant end = AlertScope.end(alert);
        boolean due = end.isBefore(now)
                ? cutUntil == null || cutUntil.isBefore(end)
                : cutUntil == null && reach.isAfter(now.minus(SHORT_RECORDING));
        if (paged && due) {
            Instant until = end.isBefore(now) ? end : now;
            boolean done = recording.kept().reaches(alert.id(), until)
                    || !lacksHeap() && keep(alert.id(), until, () -> stopping.getAsBoolean() || lacksHeap());
            cutUntil = done ? until : cutUntil;
        }
        return new Examined(alert.revision(), paged, cutUntil);
    }

    /** Once true, it stays so until the next pass, so that an excerpt which it has cut short is not kept. */
    private boolean lacksHeap() {
        lackedHeap = lackedHeap || crowded.getAsBoolean();
        return lackedHeap;
    }

    private boolean isPage(Notification one) {
        return one.state() != NotificationState.SKIPPED
                && (pages.test(one.receiver()) || one.alert().severity() == Severity.CRITICAL);
    }

    /** Returns whether nothing is left to do. */
    private boolean keep(String id, Instant until, BooleanSupplier stopping) throws IOException {
        StoredAlert life = store.history().life(id).orElse(null);
        if (life == null) {
            return true;
        }
        long end = System.nanoTime() + MAX_PASS.toNanos();
        Instant from = life.alert().since().minus(Replays.USUAL_LEAD);
        Excerpt excerpt =
                behind(recording, life, from, until, () -> stopping.getAsBoolean() || System.nanoTime() - end >= 0);
        boolean stopped = stopping.getAsBoolean();
        if (stopped || excerpt.isEmpty()) {
            return !stopped;
        }
        try {
            int deleted = recording.kept().keep(id, excerpt);
            count("no room beside newer ones", deleted);
            return true;
        } catch (IOException fault) {
            count("the disk failed", 1);
            LOG.warn(
                    LogFamily.FAILURE,
                    "❌ the readings behind alert {} cannot be kept: {}; it is tried again while they are recorded",
                    id,
                    Text.clean(FileErrors.text(fault)));
            throw fault;
        }
    }

    /** What this member has kept and recorded of an alert. Blocks. */
    static Excerpt behind(
            LocalRecording recording, StoredAlert life, Instant from, Instant to, BooleanSupplier timeIsUp)
            throws IOException {
        return behind(recording, List.of(new Request(life, from, to)), timeIsUp)
                .get(life.alert().id());
    }

    /** The same by the ids of alerts, in their order: for the first request, and for those others that {@link ExcerptCutter#cut} answers with it. */
    static Map<String, Excerpt> behind(LocalRecording recording, List<Request> requests, BooleanSupplier timeIsUp)
            throws IOException {
        Map<String, Excerpt> excerpts = new LinkedHashMap<>();
        Map<String, Excerpt> cut = null;
        long room = ExcerptCutter.maxReadings();
        for (Request request : requests) {
            String id = request.alert().id();
            if (!excerpts.isEmpty() && (cut == null || !cut.containsKey(id) || room < 0)) {
                continue;
            }
            Excerpt excerpt = recording.kept().read(id, request.alert().cluster(), request.from(), request.to());
            if (excerpt == null || !excerpt.gaps().isEmpty()) {
                cut = cut != null ? cut : ExcerptCutter.cut(recording, requests, room, timeIsUp);
                excerpt = excerpt == null ? cut.get(id) : Excerpt.join(List.of(excerpt, cut.get(id)));
            }
            excerpts.put(id, excerpt);
            room -= excerpt.readings().size();
        }
        return excerpts;
    }

    private void deleteOrphans(BooleanSupplier timeIsUp) throws IOException {
        KeptExcerpts kept = recording.kept();
        for (String id : kept.ids()) {
            if (!timeIsUp.getAsBoolean() && store.history().life(id).isEmpty() && store.reachable()) {
                kept.delete(id);
            }
        }
    }

    private void count(String reason, int alerts) {
        registry.counter("tocsin_recording_alerts_not_kept_total", "reason", reason)
                .increment(alerts);
    }
}
