package io.tocsin.collect.scrape;

import io.tocsin.bus.Decoded;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.Stagger;
import io.tocsin.collect.TargetsResponse.TargetStatus;
import io.tocsin.collect.TelemetryIntake;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.ReportedNode;
import io.tocsin.collect.scrape.PageReader.Scraped;
import io.tocsin.connect.HttpTarget;
import io.tocsin.model.CheckResult;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.RuleCoverage;
import io.tocsin.sources.TargetLabels;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Scrapes one target at an interval. Reports its metrics, and whether it answers as a {@code health_check} with the name of the
 * job. Confined to the context that starts it, except that large answers are parsed on a worker thread.
 */
final class TargetScraper {
    private static final int SMALL_BODY = 64 * 1024;
    private static final int SMALL_ZIPPED = 4 * 1024;

    private final Scope scope;
    private final ScrapeSettings job;
    private final ScrapeTarget target;
    private final ScrapeRequest request;
    private final SharedLines lines;
    private final TargetCheck checks;
    private final TargetCoverage coverage;
    private final PageQueue.Place place;
    private final Set<ReportedNode> otherNodes;
    private Runnable stopTimer = () -> {};
    private Stage stage = Stage.IDLE;
    private boolean stopped;
    private boolean sharesSeries;

    /** Whether the cluster has taken the {@link TargetLabels} of this scraper. */
    private boolean announced;

    /** The series of the check that the cluster may know: the present one, and former ones until it knows that they are gone. */
    private final Set<String> checkSeries = new HashSet<>();

    private HttpTarget renewed;
    private PageReader reader;
    private boolean outdated;

    /** Why the last page that was read counted as failed; null if it did not. A skipped page is taken to be like it. */
    private String pageError;

    /** When the last page was received whose readings were evaluated. */
    private Instant lastEvaluated = Instant.MIN;

    /** When the latest check was sent that is known to be evaluated, or this scraper began; by the clock's nanoseconds. */
    private long confirmedNanos;

    // what people are shown of the last scrape
    private Instant lastScrape;
    private double tookMs;
    private int samples;
    private String error;
    private String problem;

    /**
     * What all scrapers of this process share.
     *
     * @param workers parse large answers
     * @param intake takes what was scraped
     * @param watched says which rules read it; null if none are known
     */
    record Scope(
            WorkerExecutor workers,
            CollectorContext collector,
            MappingSettings mapping,
            MetricsMapper mapper,
            TelemetryIntake intake,
            RuleCoverage watched,

            PageQueue queue) {}

    /** How far the current scrape is. */
    private enum Stage {
        /** There is none, or its page waits in the {@link PageQueue}, where the next one may replace it. */
        IDLE,
        /** It waits for the target. */
        FETCHING,
        /** It waits for Tocsin to parse and evaluate the result. */
        PROCESSING
    }

    /** @param otherNodes gets, on any thread, what the target reports apart from its own series */
    TargetScraper(
            Scope scope,
            ScrapeSettings job,
            ScrapeTarget target,
            HttpTarget http,
            SharedLines lines,
            Set<ReportedNode> otherNodes) {
        this.otherNodes = otherNodes;
        this.lines = lines;
        this.scope = scope;
        this.coverage = new TargetCoverage(scope.watched(), scope.workers());
        this.job = job;
        this.confirmedNanos = scope.collector().clock().nanos();
        this.target = target;
        this.place = scope.queue().place(target.cluster());
        this.request = new ScrapeRequest(
                ScrapeRequest.Wanted.metrics(job), http, scope.collector().bodyBytes());
        this.reader = newReader();
        this.checks = new TargetCheck(scope.mapping(), job, target);
    }

    ScrapeTarget target() {
        return target;
    }

    /**
     * Says which other targets the job has.
     *
     * @param node whether another one reports about the same node
     * @param series whether another one has the same {@link ScrapeTarget#seriesKey} too, so that only further labels tell them apart
     */
    void shares(boolean node, boolean series) {
        checks.sharesNode(node);
        sharesSeries = series;
    }

    private PageReader newReader() {
        return new PageReader(
                scope.mapping(),
                scope.mapper(),
                job,
                target,
                lines,
                otherNodes,
                scope.collector().now());
    }

    /** Converts the samples of the next scrape as the settings of exporters are then. */
    void forgetSeries() {
        outdated = true;
    }

    /** Uses other certificates from now on. */
    void reconnect(HttpTarget http) {
        if (renewed != null) {
            renewed.close();
        }
        renewed = http;
    }

    /**
     * Starts with a first scrape soon. The following ones are spread over the interval, each target at times of its own, which
     * are about the same on all members.
     *
     * @param fleet the number of targets of all jobs
     */
    void start(Stagger stagger, int fleet) {
        stopTimer = stagger.everyAligned(target.key(), job.every(), fleet, this::scrape);
    }

    /** Stops; a scrape that is still running is not reported. */
    void stop() {
        stopped = true;
        stopTimer.run();
        request.close();
        if (renewed != null) {
            renewed.close();
        }
        if (stage == Stage.IDLE) {
            place.withdraw();
            request.release();
            end();
        }
    }

    /** Releases what the conversion knows of the series. */
    private void end() {
        reader.end(scope.collector().now());
    }

    private void scrape() {
        if (stage == Stage.FETCHING) {
            countSkipped();
        } else if (stage == Stage.PROCESSING) {
            overloaded();
            if (!checkSeries.isEmpty() && error == null) {
                sendAlone(check(CheckResult.PASS, null, scope.collector().now()));
            }
        } else if (!stopped) {
            skipWaitingPage();
            fetch();
        }
    }

    private void skipWaitingPage() {
        if (place.withdraw()) {
            request.release();
            skipPage("the latest scrape was skipped: Tocsin is overloaded");
        }
    }

    private void fetch() {
        stage = Stage.FETCHING;
        if (renewed != null) {
            request.use(renewed);
            renewed = null;
        }
        if (outdated) {
            outdated = false;
            end();
            reader = newReader();
        }
        long from = System.nanoTime();
        request.send().onComplete(fetched -> {
            tookMs = Math.rint((System.nanoTime() - from) / 10_000.0) / 100;
            // rates need the time at which the page was received, however long it waits
            Instant received = scope.collector().now();
            if (fetched.failed()) {
                process(Future.failedFuture(fetched.cause()), received);
            } else {
                stage = Stage.IDLE;
                place.offer(
                        fetched.result().textBytes(),
                        () -> process(Future.succeededFuture(fetched.result()), received));
                if (scope.collector().bodyBytes().get() > PageQueue.FULL_BYTES) {
                    skipWaitingPage();
                }
            }
        });
    }

    private Future<Void> process(Future<ScrapeRequest.Answer> fetched, Instant received) {
        stage = Stage.PROCESSING;
        return fetched.compose(answer -> parse(answer, received))
                .transform(done -> report(done, received))
                .onComplete(any -> {
                    stage = Stage.IDLE;
                    request.release();
                    if (stopped) {
                        end();
                    }
                });
    }

    private Future<Scraped> parse(ScrapeRequest.Answer answer, Instant received) {
        boolean small = answer.body().length() <= (answer.zipped() ? SMALL_ZIPPED : SMALL_BODY);
        return small
                ? Future.succeededFuture(read(answer, received))
                : scope.workers().executeBlocking(() -> read(answer, received), false);
    }

    private Scraped read(ScrapeRequest.Answer answer, Instant now) {
        ScrapeRequest.Body text = request.text(answer);
        boolean openMetrics = ScrapeProtocol.of(answer.type(), job.fallbackProtocol()) == ScrapeProtocol.OPEN_METRICS;
        return reader.read(text, openMetrics, now);
    }

    private Future<Void> report(AsyncResult<Scraped> done, Instant received) {
        if (stopped) {
            return Future.succeededFuture();
        }
        Instant now = scope.collector().now();
        if (done.cause() instanceof ScrapeRequest.Skipped skipped) {
            return skipPage(skipped.getMessage());
        }
        lastScrape = now;
        ParsedScrape parsed = done.succeeded() ? done.result().parsed() : new ParsedScrape();
        samples = parsed.samples();
        problem = parsed.problem();
        error = done.succeeded() ? error(parsed) : reason(done.cause());
        if (done.succeeded()) {
            pageError = error;
        }
        ScrapeRequest.Failed failed = done.cause() instanceof ScrapeRequest.Failed known ? known : null;
        if (failed != null && failed.connection != null) {
            scope.collector().sharing().suspect(target.work());
        }
        CheckResult result = error == null ? CheckResult.PASS : failed == null ? CheckResult.FAIL : failed.result;
        count("tocsin_scrapes_total", "outcome", result.wire());
        parsed.rejected()
                .forEach((reason, lines) -> scope.collector()
                        .registry()
                        .counter("tocsin_scrape_rejected_total", "reason", reason)
                        .increment(lines));
        if (error == null) {
            coverage.scraped(done.result().telemetry());
            reader.programs().scraped(done.result().telemetry(), target.node());
        }
        return take(
                done.succeeded() ? done.result().telemetry() : List.of(),
                parsed,
                check(result, failed, now),
                done.succeeded() ? received : lastEvaluated);
    }

    /** Gives up a page unread. The target has answered, so neither its check nor its node may count as silent. */
    private Future<Void> skipPage(String why) {
        overloaded();
        error = pageError;
        problem = why;
        CheckResult result = error == null ? CheckResult.PASS : CheckResult.FAIL;
        return take(
                List.of(),
                new ParsedScrape(),
                check(result, null, scope.collector().now()),
                lastEvaluated);
    }

    /** Sends a check without a page, as a sign of life. The intake counts it if it is refused. */
    private void sendAlone(HealthCheck check) {
        if (!stopped) {
            checkSeries.add(check.key());
            List<Telemetry> telemetry = announcement(check);
            telemetry.add(markedIfBehind(check, lastEvaluated));
            send(telemetry);
        }
    }

    private Future<Decoded> send(List<Telemetry> telemetry) {
        long sentNanos = scope.collector().clock().nanos();
        return scope.intake()
                .take(any -> new Decoded(telemetry, List.of()), false)
                .onSuccess(taken -> confirmedNanos = Math.max(confirmedNanos, sentNanos));
    }

    /** Begins the messages of a scrape. The first has the labels of the target, so that its series go on if it had others before. */
    private List<Telemetry> announcement(HealthCheck check) {
        List<Telemetry> telemetry = new ArrayList<>();
        if (!announced && !sharesSeries) {
            telemetry.add(checks.labels(check, scope.mapper()));
        }
        return telemetry;
    }

    /**
     * Sets {@link HealthCheck#pagesSkipped} if the readings of a target that answers would expire before its next check. A single
     * skipped page does not set it, so that a metric which is really missing is still reported under a mild overload.
     */
    private HealthCheck markedIfBehind(HealthCheck check, Instant readingsAt) {
        Instant behindFrom = readingsAt.plusMillis(job.every().toMillis() * 5 / 2);
        if (check.result() != CheckResult.PASS || check.receivedAt().isBefore(behindFrom)) {
            return check;
        }
        Map<String, Object> details = new LinkedHashMap<>(check.details());
        details.put(HealthCheck.PAGES_SKIPPED, true);
        return new HealthCheck(
                check.head(), check.checkName(), check.result(), check.durationMs(), details, check.error());
    }

    private void notEvaluated(Throwable cause, HealthCheck check, boolean hadReadings) {
        error = "scraped, but not evaluated: " + cause.getMessage();
        if (hadReadings) {
            reportOverload();
            sendAlone(check);
        }
    }

    private Future<Void> take(List<Telemetry> scraped, ParsedScrape page, HealthCheck check, Instant readingsAt) {
        List<Telemetry> telemetry = announcement(check);
        telemetry.addAll(scraped);
        List<Telemetry> ends = reader.pages().finish(page, check.receivedAt(), job.ttl());
        telemetry.addAll(ends);
        telemetry.add(markedIfBehind(check, readingsAt));
        checkSeries.add(check.key());
        List<String> former = checkSeries.stream()
                .filter(series -> !series.equals(check.key()))
                .toList();
        former.forEach(series -> telemetry.add(target.recheckedAs(series, check.timestamp())));
        return send(telemetry)
                .onSuccess(taken -> announced = true)
                .onSuccess(taken -> former.forEach(checkSeries::remove))
                .onSuccess(taken -> lastEvaluated = readingsAt.isAfter(lastEvaluated) ? readingsAt : lastEvaluated)
                .onFailure(cause -> reader.pages().undelivered(ends))
                .onFailure(cause -> notEvaluated(cause, check, !scraped.isEmpty()))
                .mapEmpty();
    }

    /** Why a scrape that was read counts as failed; null if it does not. */
    private static String error(ParsedScrape parsed) {
        if (parsed.limit() != null) {
            return parsed.limit() + "; the first ones were accepted";
        }
        return parsed.samples() == 0 && parsed.problem() != null ? "no metrics: " + parsed.problem() : null;
    }

    private static String reason(Throwable cause) {
        return cause instanceof ScrapeRequest.Failed
                ? cause.getMessage()
                : cause.getClass().getSimpleName() + ": " + cause.getMessage();
    }

    private HealthCheck check(CheckResult result, ScrapeRequest.Failed failed, Instant now) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("url", target.address().shown());
        details.put("samples", samples);
        details.put(HealthCheck.OBSERVER, scope.collector().observer());
        if (failed instanceof ScrapeRequest.Unresolved) {
            details.put(HealthCheck.UNRESOLVED, true);
        }
        details.putAll(checks.evidence(result, failed == null ? null : failed.connection, reader.describesHost()));
        if (request.address() != null) {
            details.put("address", request.address());
        }
        if (request.proxy() != null) {
            details.put("proxy", request.proxy());
        }
        if (problem != null) {
            details.put("problem", problem);
        }
        return scope.collector().stretched(checks.of(result, tookMs, details, error, now));
    }

    private void overloaded() {
        countSkipped();
        reportOverload();
    }

    private void reportOverload() {
        long now = scope.collector().clock().nanos();
        scope.collector().overload().skipped(job.every(), Duration.ofNanos(now - confirmedNanos), now);
    }

    private void countSkipped() {
        count("tocsin_collect_skipped_total", "source", "scrape");
    }

    private void count(String name, String... tags) {
        scope.collector().registry().counter(name, tags).increment();
    }

    /** The state for people. */
    TargetStatus status(String member) {
        var rules = coverage.known();
        return new TargetStatus(
                job.job(),
                target.name(),
                target.address().shown(),
                target.cluster(),
                target.node(),
                lastScrape == null ? null : error == null,
                lastScrape,
                lastScrape == null ? null : tookMs,
                samples,
                error,
                problem,
                rules == null ? null : rules.types(),
                rules == null ? null : rules.switchedOff(),
                reader.programs().ofPage(),
                reader.programs().running(),
                member);
    }
}
