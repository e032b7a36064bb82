package io.tocsin.collect.checkin;

import io.tocsin.bus.Failure;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.checkin.CheckInsResponse.Job;
import io.tocsin.collect.checkin.CheckInsResponse.JobToken;
import io.tocsin.model.Sha256;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.platform.secret.Tokens;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestBody;
import io.tocsin.serve.Responses;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP calls of jobs, and those that list and forget them. The answer to a job is empty if all is well, so that cron sends
 * no mail.
 */
final class CheckInRoutes {
    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'").withZone(ZoneOffset.UTC);

    private static final Logger log = LoggerFactory.getLogger(CheckInVerticle.class);
    private static final String ONE = "/api/v1/checkin/:id";
    private static final String ALL = "/api/v1/checkins";
    private static final String TOKEN = CheckInCall.TOKEN;

    private final CheckInVerticle jobs;
    private final StoredCheckIns store;
    private final CollectorContext collector;

    /** Whether a fault was logged and no request has succeeded since. */
    private volatile boolean failing;

    CheckInRoutes(CheckInVerticle jobs, StoredCheckIns store, CollectorContext collector) {
        this.jobs = jobs;
        this.store = store;
        this.collector = collector;
    }

    List<HttpRoute> routes() {
        List<HttpRoute> routes = new ArrayList<>(List.of(
                HttpRoute.get(ALL, Access.VIEWER, json(this::list)),
                HttpRoute.delete(ALL + "/:id", Access.RESPONDER, json(this::forget))
                        .touches(this::labels)
                        .audited("forget_checkin"),
                HttpRoute.postWithoutBody(ALL + "/:id/token", Access.RESPONDER, json(this::newToken))
                        .touches(this::labels)
                        .audited("checkin_token")));
        for (String path : List.of(ONE, ONE + "/:signal")) {
            for (HttpRoute route : List.of(
                    HttpRoute.get(path, Access.INGEST, this::checkIn),
                    HttpRoute.post(path, Access.INGEST, this::checkIn))) {
                routes.add(route.body(OutputText.BODY).orToken().touchesNoTeam().rateLimited(429));
            }
        }
        return routes;
    }

    private void checkIn(RoutingContext ctx) {
        counted(ctx, () -> {
                    String name = name(ctx);
                    fromThisSite(ctx);
                    CheckInCall call = CheckInCall.of(ctx.pathParam("signal"), ctx.queryParams());
                    String token = ctx.queryParams().get(TOKEN);
                    return authorized(name, token)
                            .compose(allowed -> report(
                                    name,
                                    call,
                                    token,
                                    OutputText.end(RequestBody.of(ctx).getBytes())));
                })
                .onSuccess(text -> Responses.write(ctx, 200, "text/plain; charset=utf-8", Buffer.buffer(text)))
                .onFailure(ctx::fail);
    }

    private static String name(RoutingContext ctx) {
        String name = ctx.pathParam("id");
        if (!CheckInSettings.NAME.matcher(name).matches()) {
            throw HttpFault.invalid(
                    Text.quoted(name, 40)
                            + " is not a valid check-in name; allowed: up to 64 letters, digits, ., _ and -, such as backup-db");
        }
        return name;
    }

    /** A page of another site could make a browser send a GET. */
    private static void fromThisSite(RoutingContext ctx) {
        String from = ctx.request().getHeader("Sec-Fetch-Site");
        if (from != null && !from.equals("none") && !from.equals("same-origin")) {
            throw new HttpFault(403, "Sec-Fetch-Site: a page of another site may not check in for a job");
        }
    }

    /**
     * Keeps senders without the right token from the store. Succeeds without a token, as the role of the sender was checked
     * then.
     */
    private Future<Void> authorized(String name, String token) {
        if (token == null || matches(store.known().get(name), token)) {
            return Future.succeededFuture();
        }
        // it may be newer than what this member has read
        return store.next()
                .compose(all -> matches(all.get(name), token)
                        ? Future.succeededFuture()
                        : Future.failedFuture(wrongToken(name)));
    }

    private static HttpFault wrongToken(String name) {
        return new HttpFault(401, "token: is not that of " + name + "; ./tocsin checkin token makes one");
    }

    private static boolean matches(CheckIn job, String token) {
        return job != null && job.tokenHash() != null && Tokens.equal(Sha256.hex(token), job.tokenHash());
    }

    private Future<String> report(String name, CheckInCall call, String token, String output) {
        Instant now = collector.now();
        // a shell with set -x prints the address that it calls
        String shown = token == null || output == null ? output : output.replace(token, "…");
        AtomicReference<CheckIn> before = new AtomicReference<>();
        AtomicBoolean refused = new AtomicBoolean();
        return jobs.change(name, job -> {
                    before.set(job);
                    // the token may have been replaced since this member read it
                    refused.set(token != null && !matches(job, token));
                    if (refused.get()) {
                        return job;
                    }
                    CheckIn known = job == null ? CheckIn.since(now) : job;
                    return call.apply(known, jobs.plan(name, known), shown, now);
                })
                .map(job -> {
                    if (refused.get()) {
                        throw wrongToken(name);
                    }
                    if (job == null) {
                        throw new HttpFault(
                                Failure.CONFLICT,
                                "the limit of check-ins is reached; remove one with ./tocsin checkin forget");
                    }
                    String answer = jobs.isConfigured(name)
                            ? ignoredParameters(name, call.parameters())
                            : before.get() == null ? firstAnswer(name, job) : "";
                    return answer + zoneWarning(name, before.get(), job);
                });
    }

    /** Warns at the first call of a job, and at the one that changes its schedule. A warning at every call would be a mail every night. */
    private String zoneWarning(String name, CheckIn before, CheckIn job) {
        CheckInSettings plan = jobs.plan(name, job);
        boolean known = before != null
                && (before.beganAt() != null || before.results().endedAt() != null)
                && Objects.equals(jobs.plan(name, before).cron(), plan.cron());
        if (known || plan.cron() == null || !plan.lacksZone(jobs.timeZone())) {
            return "";
        }
        String zone = jobs.timeZone().getId();
        String warning = "the schedule of " + name + " is read in UTC, although time_zone is " + zone
                + "; if its host has that zone, "
                + (jobs.isConfigured(name)
                        ? "set collect.checkins." + name + ".zone: " + zone
                        : "add &zone=" + zone.replace("+", "%2B") + " to its address");
        log.warn(LogFamily.ACTION, "⚠️ {}", warning);
        return "Warning: " + warning + "\n";
    }

    /** Which parameters have no effect on a job of the configuration, a line each. */
    private String ignoredParameters(String name, Map<String, String> parameters) {
        CheckInSettings plan = jobs.plan(name, null);
        StringBuilder text = new StringBuilder();
        parameters.forEach((key, value) -> {
            if (!plan.with(key, value).equals(plan)) {
                text.append(key)
                        .append('=')
                        .append(Text.clean(value))
                        .append(" is ignored: the configuration has ")
                        .append(name)
                        .append(" under collect.checkins\n");
            }
        });
        return text.toString();
    }

    /** Tells the caller of a new job when an alert follows. */
    private static String firstAnswer(String name, CheckIn job) {
        CheckInSettings plan = job.plan();
        Instant deadline = plan.deadline(job.countedFrom(plan));
        return deadline == null
                ? name + " is new. Only failures raise an alert; add ?every=1d for an alert when it is late\n"
                : name + " is new and expected " + plan.words() + ". The next check-in is due by "
                        + MINUTE.format(deadline) + "\n";
    }

    private Future<CheckInsResponse> list(RoutingContext ctx) {
        return store.read().compose(all -> {
            Instant now = collector.now();
            return jobs.silencedUntil(all, now).map(silenced -> {
                List<Job> shown = new ArrayList<>();
                all.forEach((name, job) -> shown.add(shown(name, job, silenced.get(name), now)));
                shown.sort(Comparator.comparing(Job::state).reversed());
                return new CheckInsResponse(shown);
            });
        });
    }

    private Job shown(String name, CheckIn job, Instant silencedUntil, Instant now) {
        CheckInSettings plan = jobs.plan(name, job);
        CheckInState state = CheckInState.of(name, job, plan, now);
        CheckIn.Results results = job.results();
        List<Duration> runs = results.runs();
        return new Job(
                name,
                state.kind(),
                state.message(),
                plan.words(),
                jobs.isConfigured(name) ? new JsonObject() : job.plan().toJson(),
                plan.node(),
                plan.clusterName(),
                new TreeMap<>(plan.labels()),
                jobs.isConfigured(name),
                job.beganAt(),
                results.endedAt(),
                results.succeededAt(),
                results.exitCode(),
                runs.isEmpty() ? null : runs.getLast(),
                state.dueAt(),
                state.deadline(),
                silencedUntil,
                OpenRuns.joined(results.output(), job.open().log()));
    }

    /** The labels of a job as the matchers of an account see them. */
    private Future<Map<String, String>> labels(RoutingContext ctx) {
        String name = name(ctx);
        return counted(ctx, store::read).map(all -> {
            CheckInSettings plan = jobs.plan(name, all.get(name));
            Map<String, String> labels = new TreeMap<>(plan.labels());
            labels.put(CheckInVerticle.ALERT_TYPE, name);
            labels.putIfAbsent("cluster", plan.clusterName());
            labels.putIfAbsent("node", Objects.requireNonNullElse(plan.node(), ""));
            return labels;
        });
    }

    private Future<JsonObject> forget(RoutingContext ctx) {
        String name = name(ctx);
        if (jobs.isConfigured(name)) {
            throw new HttpFault(
                    Failure.CONFLICT, name + " is in the configuration; remove it there, under collect.checkins");
        }
        AtomicReference<CheckIn> last = new AtomicReference<>();
        return jobs.change(name, job -> {
                    last.set(job);
                    return null;
                })
                .compose(gone ->
                        last.get() == null ? Future.failedFuture(unknown(name)) : jobs.forgotten(name, last.get()))
                .map(ended -> new JsonObject().put("name", name));
    }

    private Future<JobToken> newToken(RoutingContext ctx) {
        String name = name(ctx);
        String token = Tokens.encode(Tokens.random(24));
        return jobs.change(name, job -> job == null ? null : job.withToken(Sha256.hex(token)))
                .map(job -> {
                    if (job == null) {
                        throw unknown(name);
                    }
                    return new JobToken(name, token);
                });
    }

    private static HttpFault unknown(String name) {
        return HttpFault.notFound("there is no check-in " + name);
    }

    private <T> Handler<RoutingContext> json(Function<RoutingContext, Future<T>> call) {
        return ctx -> Responses.send(ctx, counted(ctx, () -> call.apply(ctx)));
    }

    /** The result of a call, or its {@link HttpFault}, which is counted. */
    private <T> Future<T> counted(RoutingContext ctx, Supplier<Future<T>> call) {
        return Future.succeededFuture()
                .compose(begun -> call.get())
                .onSuccess(done -> failing = false)
                .recover(cause -> {
                    HttpFault fault = cause instanceof HttpFault refusal ? refusal : storeFailed(ctx, cause);
                    String reason = switch (fault.status()) {
                        case Failure.BUSY -> "busy";
                        case 401, 403 -> "not_allowed";
                        default -> "invalid";
                    };
                    collector
                            .registry()
                            .counter("tocsin_collect_rejected_total", "source", "checkin", "reason", reason)
                            .increment();
                    return Future.failedFuture(fault);
                });
    }

    private HttpFault storeFailed(RoutingContext ctx, Throwable cause) {
        if (!failing) {
            log.error(LogFamily.FAILURE, "❌ check-in failed; others are not logged until one succeeds", cause);
        }
        failing = true;
        Responses.retryAfter(ctx, Duration.ofSeconds(5));
        return HttpFault.busy("the store is not available; try again, as curl --retry does");
    }
}
