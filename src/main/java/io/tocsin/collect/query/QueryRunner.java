package io.tocsin.collect.query;

import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.query.QueryStatus.State;
import io.tocsin.collect.query.ResultMapper.Mapped;
import io.tocsin.membership.WorkSharing;
import io.tocsin.model.Head;
import io.tocsin.model.Sha256;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.platform.clock.TimerClock;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Runs one query at its interval, and reports its readings and what is wrong with it. Confined to the context that starts it. */
final class QueryRunner {
    /** The first runs of many queries are spread over this time. */
    private static final Duration SPREAD = Duration.ofSeconds(5);

    /** So many answers in a row with nothing but NaN raise an alert. */
    private static final int ANSWERS_UNTIL_BLIND = 3;

    private final QuerySettings query;
    private final QueryClient client;
    private final ResultMapper mapper;
    private final QueryServer server;
    private final QueryReporter reporter;
    private final CollectorContext collector;

    /** Identifies the expression and its server; one that is edited has never matched. */
    private final String fingerprint;

    private Runnable stopFirst = () -> {};
    private Runnable stopTimer = () -> {};
    private boolean running;
    private boolean stopped;
    private boolean unansweredBefore;

    /** How many answers in a row had results, and no number among them. */
    private int answersWithoutNumber;

    /** Since when no results have been taken; null if the last ones were. */
    private Instant untakenSince;

    private long tookMs;
    private volatile QueryStatus status = QueryStatus.of(State.NEW, null);

    /** An answer with its readings. */
    private record Evaluated(QueryAnswer answer, Mapped mapped) {}

    QueryRunner(
            QuerySettings query, QueryClient client, ResultMapper mapper, QueryServer server, QueryReporter reporter) {
        this.query = query;
        this.client = client;
        this.mapper = mapper;
        this.server = server;
        this.reporter = reporter;
        this.collector = client.collector();
        this.fingerprint = Sha256.hex(query.server() + " " + query.expr());
    }

    /** Whether it runs these settings through this client. */
    boolean runs(QuerySettings other, QueryClient reaching) {
        return query.equals(other) && client == reaching;
    }

    /** Thread-safe. */
    QueryStatus status() {
        return status;
    }

    /** Starts with a run soon. The following ones are at its {@linkplain QuerySettings#phase phase}. */
    void start() {
        TimerClock clock = collector.clock();
        long every = query.every().toMillis();
        long phase = query.phase().toMillis();
        long next = 1 + Math.floorMod(phase - clock.millis(), every);
        long soon = 1 + phase % SPREAD.toMillis();
        if (next > soon + SPREAD.toMillis()) {
            stopFirst = clock.after(Duration.ofMillis(soon), this::run);
        }
        stopTimer = clock.every(Duration.ofMillis(next), query.every(), this::run);
    }

    /** Stops; a request that is under way is not reported. */
    void stop() {
        stopped = true;
        stopFirst.run();
        stopTimer.run();
        collector.sharing().resultsNotTaken(query.name(), null);
    }

    private void run() {
        if (running) {
            countSkipped();
            return;
        }
        running = true;
        reporter.history()
                .compose(history -> ask().transform(done -> report(done, history)))
                .onComplete(any -> running = false);
    }

    private Future<Evaluated> ask() {
        long from = collector.clock().nanos();
        return client.ask(query)
                .andThen(any -> tookMs =
                        Duration.ofNanos(collector.clock().nanos() - from).toMillis())
                .compose(answer -> client.vertx()
                        .executeBlocking(
                                () -> new Evaluated(answer, mapper.map(query, answer, collector.now())), false));
    }

    private Future<?> report(AsyncResult<Evaluated> done, QueryHistory history) {
        if (stopped) {
            return Future.succeededFuture();
        }
        if (done.succeeded() && done.result().answer().mayBePartial()) {
            answered("partial");
            return ignorePartial(done.result().answer(), history);
        }
        if (done.succeeded()) {
            answered("ok");
            return take(done.result().answer(), done.result().mapped(), history);
        }
        if (!(done.cause() instanceof QueryFailure failure)) {
            countSkipped();
            return Future.succeededFuture();
        }
        if (failure.isOfQuery()) {
            answered("refused");
            return failed(failure, true, history);
        }
        count("unanswered");
        return server.works().compose(works -> unanswered(failure, works, history));
    }

    private void answered(String outcome) {
        count(outcome);
        unansweredBefore = false;
        server.answered();
    }

    /** A single request may be lost while the server restarts, so only the second one in a row raises an alert. */
    private Future<?> unanswered(QueryFailure failure, boolean serverWorks, QueryHistory history) {
        // an alert from before a restart goes on at once
        boolean again = unansweredBefore || history.hasRaised(QueryAlert.FAILED);
        unansweredBefore = serverWorks;
        if (serverWorks && !stopped) {
            return failed(failure, again, history);
        }
        show(State.SERVER_FAILED, 0, null, failure.getMessage());
        return Future.succeededFuture();
    }

    private Future<?> failed(QueryFailure failure, boolean raises, QueryHistory history) {
        show(State.FAILED, 0, null, failure.getMessage());
        return raises
                ? send(List.of(), QueryAlert.FAILED, "fails: " + failure.getMessage(), history)
                : Future.succeededFuture();
    }

    /** Any of its values may be wrong in either direction: a sum is too low without a store, and a minimum too high. */
    private Future<?> ignorePartial(QueryAnswer answer, QueryHistory history) {
        // rules/absence/query.drl looks for the first words
        String message = "gets a partial answer, which neither raises nor resolves alerts; " + answer.partial();
        show(State.FAILED, 0, null, message);
        return send(List.of(), QueryAlert.FAILED, message, history);
    }

    private Future<?> take(QueryAnswer answer, Mapped mapped, QueryHistory history) {
        int results = answer.results().size();
        if (results > 0) {
            history.matched(fingerprint);
        }
        history.answered(mapped.present());
        countLeftOut("not_finite", mapped.notFinite());
        countLeftOut("duplicate", mapped.duplicates());
        countLeftOut("invalid", mapped.invalid());
        State state = results > 0 || query.allowEmpty()
                ? State.OK
                : history.hasMatched(fingerprint) ? State.EMPTY : State.NEVER_MATCHED;
        String mistake = mistake(mapped, history);
        boolean unusable = mistake != null && mapped.readings().isEmpty();
        show(unusable ? State.FAILED : state, results, mapped, remarks(answer, mapped));
        long missing = history.liveSeries() - mapped.present().size();
        if (mistake != null) {
            return send(mapped.readings(), QueryAlert.FAILED, "loses results: " + mistake, history);
        }
        String empty = "used to match and is now empty, so nothing alerts on it; was a metric or a label renamed?"
                + " If empty is healthy, set allow_empty";
        return send(mapped.readings(), state == State.EMPTY && missing == 0 ? QueryAlert.EMPTY : null, empty, history);
    }

    /** Why results are lost; null if none is. NaN is usual for an idle series, so it counts only if it leaves no reading for a while. */
    private String mistake(Mapped mapped, QueryHistory history) {
        boolean noNumber = mapped.notFinite() > 0 && mapped.readings().isEmpty();
        answersWithoutNumber = noNumber ? Math.min(ANSWERS_UNTIL_BLIND, answersWithoutNumber + 1) : 0;
        // an alert from before a restart goes on at once
        boolean blind = answersWithoutNumber == ANSWERS_UNTIL_BLIND || noNumber && history.hasRaisedAlert();
        return mapped.mistake() == null && blind
                ? "all of them are NaN, so nothing alerts on it; does it divide zero by zero?"
                : mapped.mistake();
    }

    private static String remarks(QueryAnswer answer, Mapped mapped) {
        List<String> remarks = new ArrayList<>();
        if (mapped.mistake() != null) {
            remarks.add(mapped.mistake());
        }
        if (mapped.notFinite() > 0) {
            remarks.add("left out: " + Text.counted(mapped.notFinite(), "result") + " with NaN or infinity");
        }
        if (!answer.warnings().isEmpty()) {
            remarks.add(warnings(answer));
        }
        return remarks.isEmpty() ? null : String.join("; ", remarks);
    }

    private static String warnings(QueryAnswer answer) {
        return "the server warns: " + Text.cut(String.join("; ", answer.warnings()), 400);
    }

    /**
     * Sends readings, and the one alert about this query.
     *
     * @param alertType null if there is no alert
     * @param message follows the name of the query
     */
    private Future<?> send(List<? extends Telemetry> readings, String alertType, String message, QueryHistory history) {
        List<Telemetry> messages = new ArrayList<>(readings);
        QueryAlert alert = alertType == null ? null : alert(alertType);
        history.raise(alert == null ? Set.of() : Set.of(alert));
        if (alert != null) {
            messages.add(alert.raised("query " + query.name() + " " + message, query.ttl(), collector.now()));
        }
        return reporter.send(messages)
                .onSuccess(taken -> taken.rejected().stream().findFirst().ifPresent(one -> notEvaluated(one.error())))
                .onFailure(cause -> notEvaluated(cause.getMessage()))
                .onComplete(sent ->
                        noteTaken(sent.failed() ? String.valueOf(sent.cause().getMessage()) : null));
    }

    /** @param failure why the results were not taken; null if they were */
    private void noteTaken(String failure) {
        Instant now = collector.now();
        untakenSince = failure == null ? null : Objects.requireNonNullElse(untakenSince, now);
        boolean lasts = untakenSince != null && !now.isBefore(untakenSince.plus(WorkSharing.CRITICAL_AFTER));
        if (!stopped) {
            collector.sharing().resultsNotTaken(query.name(), lasts ? failure : null);
        }
    }

    /** The alert has the labels of the query, so it is routed like the alerts on the results. */
    private QueryAlert alert(String type) {
        Map<String, String> labels = new HashMap<>(mapper.mapping().others(query.labels()));
        labels.put("query", query.name());
        String cluster = mapper.mapping().clusterOf(query.labels());
        return new QueryAlert(type, Objects.requireNonNullElse(cluster, Head.DEFAULT_CLUSTER), labels);
    }

    private void show(State state, int results, Mapped mapped, String problem) {
        Instant now = collector.now();
        status = new QueryStatus(
                state,
                now,
                tookMs,
                results,
                QueryStatus.valuesOf(mapped == null ? List.of() : mapped.readings()),
                problem);
    }

    private void notEvaluated(String why) {
        QueryStatus last = status;
        status = new QueryStatus(
                State.FAILED, last.at(), tookMs, last.results(), last.values(), "answered, but not evaluated: " + why);
    }

    private void count(String outcome) {
        collector.registry().counter("tocsin_queries_total", "outcome", outcome).increment();
    }

    private void countLeftOut(String reason, int results) {
        collector
                .registry()
                .counter("tocsin_query_results_rejected_total", "reason", reason)
                .increment(results);
    }

    private void countSkipped() {
        collector
                .registry()
                .counter("tocsin_collect_skipped_total", "source", "query")
                .increment();
    }
}
