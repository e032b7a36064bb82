package io.tocsin.report;

import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Limit;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.PersonWays;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.time.TimeText;
import io.tocsin.serve.HttpFault;
import io.tocsin.store.AlertSummary;
import io.tocsin.store.DutyLog;
import io.tocsin.store.Store;
import io.tocsin.store.kept.Note;
import io.tocsin.store.kept.SentMessage;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Answers questions about the past. All work runs on one thread of its own, and so takes at most one connection of the store: however
 * many people look at the history, notifications and acknowledgements do not wait for them. Futures fail with an {@link HttpFault}
 * while too many requests wait.
 */
public final class Reports {
    @Limit("alerts that a report or a search of the history reads")
    static final int MOST_ALERTS = 50_000;

    @Limit("messages to people that a report reads")
    static final int MOST_MESSAGES = 50_000;

    @Limit("requests for reports that wait")
    private static final int MOST_WAITING = 8;

    /** For so many of the noisiest types, an alert is read to find out whether {@code tune} can help. */
    static final int MOST_ADVISED = 50;

    /** How far causes outside the period are followed. */
    private static final int LONGEST_CHAIN = 5;

    /** A period with more alerts than this is kept for {@link #REUSED}, as a view asks about it several times in a row. */
    private static final int MANY_ALERTS = 5_000;

    private static final Duration REUSED = Duration.ofSeconds(15);

    private final Store store;
    private final OnCall onCall;
    private final Supplier<ZoneId> zone;
    private final Supplier<Instant> clock;
    private final WorkerExecutor thread;
    private final AtomicInteger waiting = new AtomicInteger();

    /** Confined to the thread. */
    private SoftReference<Kept> kept = new SoftReference<>(null);

    /** A long period as it was read at an instant. */
    private record Kept(Past past, boolean worded, Instant at) {
        /** The ends of a period such as the last 90 days move with the clock. */
        boolean answers(Period period, boolean needsWording, Instant now) {
            return (worded || !needsWording)
                    && isNear(at, now)
                    && isNear(past.period.from(), period.from())
                    && isNear(past.period.until(), period.until())
                    && past.period.zone().equals(period.zone());
        }

        private static boolean isNear(Instant one, Instant other) {
            return Duration.between(one, other).abs().compareTo(REUSED) < 0;
        }
    }

    /**
     * What the store has of a period.
     *
     * @param problems those with an alert that fired in it, the newest first
     * @param messages those to people, and all pages; the newest first
     * @param verdicts by the id of the alert
     * @param completeSince null unless there were too many alerts or messages; then only the time after this instant is complete
     */
    record Past(
            Period period,
            List<Problem> problems,
            List<Page> messages,
            Map<String, Note.Verdict> verdicts,
            Instant completeSince) {
        /** Says that the results are cut short; null if they are not. */
        String cutShort() {
            return completeSince == null
                    ? null
                    : String.format(
                            Locale.ROOT,
                            "Cut short: this period has more than %,d alerts or %,d messages to people, so the time before %s"
                                    + " is incomplete. Choose a shorter period.",
                            MOST_ALERTS,
                            MOST_MESSAGES,
                            TimeText.of(completeSince, period.zone(), Instant.EPOCH));
        }
    }

    /** @param zone the time zone in force, for periods and for people without one of their own */
    public Reports(Vertx vertx, Store store, OnCall onCall, Supplier<ZoneId> zone, Supplier<Instant> clock) {
        this.store = store;
        this.onCall = onCall;
        this.zone = zone;
        this.clock = clock;
        this.thread = vertx.createSharedWorkerExecutor("tocsin-reports", 1);
    }

    /**
     * Reads a period as of now; see {@link Period#parse}.
     *
     * @param other the zone of its dates; null for the one in force
     */
    public Period period(String since, String until, ZoneId other) {
        return Period.parse(
                since, until, other == null ? zone.get() : other, clock.get().truncatedTo(ChronoUnit.MILLIS));
    }

    /** A page of the problems of a period as JSON, which begins after the first {@code offset} that match. */
    public Future<Buffer> problems(Period period, ProblemFilter filter, int offset, int limit) {
        return run(() -> {
            Past past = read(period, filter.readsWording());
            return json(ProblemsResponse.of(past, filter.select(past.problems), offset, limit, store));
        });
    }

    /** All alerts of the problems that match, as CSV. */
    public Future<Buffer> problemsCsv(Period period, ProblemFilter filter) {
        return run(() -> {
            Past past = read(period, true);
            return ReportCsv.alerts(past, filter.select(past.problems));
        });
    }

    /** The figures of a period as JSON. */
    public Future<Buffer> report(Period period) {
        return run(() -> json(ReportResponse.of(figures(period), store)));
    }

    /** One table of the figures of a period as CSV. */
    public Future<Buffer> reportCsv(Period period, ReportCsv.Table table) {
        return run(() -> switch (table) {
            case NOISE -> ReportCsv.noise(figures(period));
            case PEOPLE -> ReportCsv.people(figures(period));
            case MESSAGES -> ReportCsv.messages(read(period, false));
            case STATISTICS -> ReportCsv.statistics(period, store.history().stats(period.from(), period.until()));
            case NOTIFICATIONS ->
                ReportCsv.notifications(
                        period,
                        store.history().stats(period.from(), period.until()),
                        store.messages().byReceiver(period.from(), period.until()));
        });
    }

    /** The figures of a period as the text of a message. */
    Future<String> message(Period period) {
        return run(() -> ReportMessage.of(figures(period)));
    }

    private <T> Future<T> run(Callable<T> work) {
        if (waiting.incrementAndGet() > MOST_WAITING) {
            waiting.decrementAndGet();
            return Future.failedFuture(HttpFault.busy("too many reports are being made; try again in a few seconds"));
        }
        return thread.executeBlocking(work, false).onComplete(done -> waiting.decrementAndGet());
    }

    private static Buffer json(Record response) {
        return JsonBinder.toJson(response).toBuffer();
    }

    private Past read(Period period, boolean worded) {
        Kept latest = kept.get();
        if (latest != null && latest.answers(period, worded, clock.get())) {
            return latest.past;
        }
        Past past = readStore(period, worded);
        if (past.problems.stream()
                        .mapToInt(one -> one.consequences().size() + 1)
                        .sum()
                > MANY_ALERTS) {
            kept = new SoftReference<>(new Kept(past, worded, clock.get()));
        }
        return past;
    }

    private Past readStore(Period period, boolean worded) {
        List<AlertSummary> alerts = store.summaries().fired(period.from(), period.until(), worded, MOST_ALERTS + 1);
        List<SentMessage> messages =
                store.messages().personalAndPages(period.from(), period.until(), MOST_MESSAGES + 1);
        Instant completeSince = null;
        if (alerts.size() > MOST_ALERTS) {
            completeSince = alerts.get(MOST_ALERTS).firedAt();
            alerts = alerts.subList(0, MOST_ALERTS);
        }
        if (messages.size() > MOST_MESSAGES) {
            Instant leftOut = messages.get(MOST_MESSAGES).at();
            completeSince = completeSince == null || leftOut.isAfter(completeSince) ? leftOut : completeSince;
            messages = messages.subList(0, MOST_MESSAGES);
        }
        return new Past(
                period,
                Problem.fold(
                        withCauses(alerts.stream().filter(one -> !one.change()).toList(), worded)),
                asExperienced(messages),
                store.notes().verdicts(period.from()),
                completeSince);
    }

    /** A cause may have fired before the period began, or just after it ended. */
    private List<AlertSummary> withCauses(List<AlertSummary> alerts, boolean worded) {
        List<AlertSummary> all = new ArrayList<>(alerts);
        Set<String> known = alerts.stream().map(AlertSummary::id).collect(Collectors.toCollection(HashSet::new));
        List<AlertSummary> added = alerts;
        for (int depth = 0; depth < LONGEST_CHAIN && !added.isEmpty(); depth++) {
            List<String> missing = added.stream()
                    .map(AlertSummary::causeId)
                    .filter(Objects::nonNull)
                    .filter(known::add)
                    .toList();
            added = missing.isEmpty() ? List.of() : store.summaries().of(missing, worded);
            all.addAll(added);
        }
        return all;
    }

    private List<Page> asExperienced(List<SentMessage> messages) {
        ZoneId usual = zone.get();
        Map<String, ZoneId> zones = new HashMap<>();
        return messages.stream()
                .map(one -> new Page(
                        one,
                        one.person() == null
                                ? usual
                                : zones.computeIfAbsent(
                                        one.person(),
                                        person -> onCall.ways(person)
                                                .map(PersonWays::zone)
                                                .orElse(usual))))
                .toList();
    }

    private Report figures(Period asked) {
        Past past = read(asked, false);
        Period period = past.period;
        DutyLog.Recorded recorded = store.duties().within(period.from(), period.until());
        List<DutyLog.Entry> duties = new ArrayList<>(recorded.entries());
        if (recorded.until() != null) {
            duties.addAll(DutyRecorderVerticle.unrecorded(onCall, recorded.until(), clock.get()));
        }
        List<Interruption> interruptions = Interruption.of(past.messages);
        List<TypeNoise> noise = TypeNoise.of(past.problems, past.messages, past.verdicts, period);
        return new Report(
                past,
                interruptions,
                PersonLoad.of(past.messages, interruptions, duties, period),
                store.messages().byReceiver(period.from(), period.until()),
                noise,
                noise.stream()
                        .limit(MOST_ADVISED)
                        .filter(type -> store.history()
                                .life(type.example)
                                .filter(Reports::isForeign)
                                .isPresent())
                        .map(type -> type.alertType)
                        .collect(Collectors.toSet()),
                recorded.since());
    }

    /** Whether the alert arrived as an alert, so that no threshold of Tocsin's rules has decided on it. */
    private static boolean isForeign(StoredAlert life) {
        return life.because().stream()
                .flatMap(because -> because.facts().stream())
                .anyMatch(ExternalAlert.class::isInstance);
    }
}
