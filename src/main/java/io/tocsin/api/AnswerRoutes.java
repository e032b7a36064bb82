package io.tocsin.api;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.api.access.AuditEvent;
import io.tocsin.api.access.AuditWriter;
import io.tocsin.api.access.RateLimiter;
import io.tocsin.api.answer.AlertGroup;
import io.tocsin.api.answer.AnswerLinks;
import io.tocsin.api.answer.AnswerLinks.Link;
import io.tocsin.api.answer.AnswerPage;
import io.tocsin.api.answer.AnswerPage.Tone;
import io.tocsin.api.answer.Answers;
import io.tocsin.api.answer.LinkResponse;
import io.tocsin.api.answer.Responder;
import io.tocsin.api.answer.SingleUse;
import io.tocsin.api.runbook.Runbooks;
import io.tocsin.bus.AlertJson;
import io.tocsin.bus.Failure;
import io.tocsin.display.AlertLinks;
import io.tocsin.display.EffectsText;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.notify.Answer;
import io.tocsin.notify.TestPage;
import io.tocsin.platform.call.Refusals;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestBody;
import io.tocsin.serve.Responses;
import io.tocsin.silence.AccountScope;
import io.tocsin.store.kept.UsedLink;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Serves the page on which a person answers a notification by the link in it, without a log-in. Reading it changes nothing, as
 * mail scanners and previews do that; a POST answers. The token of a link reaches no log, audit entry or metric.
 */
final class AnswerRoutes {
    private static final String PATH = AnswerLinks.PATH + ":token";
    private static final String NEWER = " A newer message has another link.";
    private static final String BEGINS_ANEW = "If the problem comes back, its escalation starts from the beginning.";

    /** The most characters of an alert that a notice repeats. */
    private static final int QUOTED = 80;

    /** Of answers by the same link, and of wrong links from one client. */
    private static final int ATTEMPTS = 20;

    private static final double ATTEMPTS_PER_SECOND = 0.2;

    /** Mail scanners and previews open a link several times for each recipient. */
    private static final int VIEWS = 500;

    private static final double VIEWS_PER_SECOND = 5;

    /** Longer than any answer takes. */
    private static final Duration SETTLED = Duration.ofSeconds(20);

    private final Answers answers;
    private final DigestLinks digests;
    private final AnswerLinks links;
    private final SingleUse uses;
    private final BlockingReads reads;
    private final Runbooks runbooks;
    private final ApiSources sources;
    private final AuditWriter auditor;
    private final Clock clock;
    private final MeterRegistry registry;
    private final PresentFiguresClient figures;
    private final RateLimiter attempts = new RateLimiter(ATTEMPTS, ATTEMPTS_PER_SECOND);
    private final RateLimiter views = new RateLimiter(VIEWS, VIEWS_PER_SECOND);

    AnswerRoutes(
            Answers answers,
            DigestLinks digests,
            AnswerLinks links,
            SingleUse uses,
            BlockingReads reads,
            Runbooks runbooks,
            ApiSources sources,
            AuditWriter auditor) {
        this.answers = answers;
        this.digests = digests;
        this.links = links;
        this.uses = uses;
        this.reads = reads;
        this.runbooks = runbooks;
        this.sources = sources;
        this.auditor = auditor;
        this.clock = sources.clock();
        this.registry = sources.metrics();
        this.figures = new PresentFiguresClient(sources.ports().monitor().queries());
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get(PATH, Access.LINK, ctx -> serve(ctx, this::show)),
                HttpRoute.post(PATH, Access.LINK, ctx -> serve(ctx, this::answer)));
    }

    /** Handles a request with a valid link. */
    private interface Step {
        void run(RoutingContext ctx, Link link, LinkState state);
    }

    private void serve(RoutingContext ctx, Step step) {
        valid(ctx).ifPresent(link -> {
            Future<Void> served = link.several() != null
                    ? digests.serve(ctx, link)
                    : read(link).map(state -> {
                        step.run(ctx, link, state);
                        return null;
                    });
            served.onFailure(ctx::fail);
        });
    }

    /**
     * The state of a link and its alert.
     *
     * @param stored whether the store is available, so that it has every alert
     * @param alert that of the link, or the latest one that has taken over its escalation; null if it is unknown
     * @param mayReturn whether it has resolved, and its escalation goes on if it comes back
     * @param use null if the link was not used
     * @param group what an acknowledgement by the link would cover; null if the alert is unknown
     * @param raised whether the alert has become more severe since the message of the link
     */
    private record LinkState(
            boolean stored, Alert alert, boolean mayReturn, UsedLink use, AlertGroup group, boolean raised) {
        private LinkState with(UsedLink other) {
            return new LinkState(stored, alert, mayReturn, other, group, raised);
        }

        /**
         * Whether the alert is more severe than its reader has seen it.
         *
         * @param onPage the severity on the page whose button was pressed; null for a button in the message itself
         */
        private boolean hasGotWorse(String onPage) {
            return alert != null
                    && Optional.ofNullable(onPage)
                            .flatMap(Severity::ofWord)
                            .map(shown -> alert.severity().compareTo(shown) > 0)
                            .orElse(raised);
        }

        /** Whether the answer by the link never reached the alert, as when the process ended at that moment. */
        private boolean lost(Instant now) {
            return use != null
                    && !use.answer().equals(Answer.SILENCE.wire())
                    && use.at().plus(SETTLED).isBefore(now)
                    && alert != null
                    && alert.open()
                    && alert.acknowledged() == use.answer().equals(Answer.UNACK.wire())
                    && alert.updatedAt().isBefore(use.at());
        }

        /** Whether the link was used for an acknowledgement that still stands, which it can revise. */
        private boolean canRevise(Link link) {
            return use != null
                    && use.answer().equals(Answer.ACK.wire())
                    && alert != null
                    && LinkResponse.isAcknowledgedBy(alert, link.by());
        }

        /** Whether the link was used for an acknowledgement, and the alert needs one again. */
        private boolean ackHasEnded() {
            return use.answer().equals(Answer.ACK.wire())
                    && alert != null
                    && alert.state() == AlertState.FIRING
                    && alert.teamAcks().given().isEmpty()
                    && alert.updatedAt().isAfter(use.at());
        }

        /** Why the link cannot answer any more; null if it can. */
        private String whyClosed(Instant now) {
            if (use != null) {
                String done = Answer.of(use.answer()).map(Answer::done).orElse("the alert was answered");
                return "This link was used " + AnswerPage.ago(use.at(), now) + ": " + done
                        + (ackHasEnded() ? ". That acknowledgement has ended." : ".") + NEWER;
            }
            if (alert == null) {
                return stored ? "This alert is no longer stored." : null;
            }
            return alert.open() || mayReturn ? null : resolved();
        }

        private String resolved() {
            return "This alert is resolved: " + alert.resolution().because() + ".";
        }

        /** What the page says above an alert that can be responded to; null for nothing. */
        private String notice(Link link) {
            if (mayReturn) {
                return resolved() + " If it comes back soon, its escalation goes on, unless you acknowledge it.";
            }
            return alert.id().equals(link.alertId()) ? null : "The problem has come back since this message.";
        }
    }

    /** The link of a request; otherwise the request is answered with the reason. */
    private Optional<Link> valid(RoutingContext ctx) {
        Caller caller = Caller.of(ctx);
        Instant now = clock.instant();
        Optional<Link> link = links.read(ctx.pathParam("token"));
        boolean view = link.isPresent() && !ctx.request().method().equals(HttpMethod.POST);
        Duration wait = (view ? views : attempts).acquire(link.map(Link::name).orElse("@" + caller.origin()), now);
        if (!wait.isZero()) {
            refuse(ctx, 429, "Too many attempts. Try again in " + Responses.retryAfter(ctx, wait) + " s.");
            return Optional.empty();
        }
        if (link.isEmpty()) {
            auditor.writeRefusal(caller.auditEvent(
                    "denied",
                    ctx.request().method() + " " + AnswerLinks.PATH + "{token}",
                    AuditEvent.Outcome.REFUSED,
                    links.off() ? "links are turned off" : "the link is damaged or forged"));
            refuse(
                    ctx,
                    404,
                    links.off()
                            ? "Answers by link are turned off here (http.answer_links). Log in to answer."
                            : "This link is incomplete or from another Tocsin. Open it from the message itself.");
        } else if (TestPage.isId(link.get().alertId())) {
            serveTestPage(ctx, link.get());
        } else if (link.get().test()) {
            page(ctx, 200, Tone.GOOD, "This link works. It came with a test message, so there is no alert.", null);
        } else if (!link.get().expires().isAfter(now)) {
            refuse(ctx, 410, "This link expired " + AnswerPage.ago(link.get().expires(), now) + "." + NEWER);
        } else {
            return link;
        }
        return Optional.empty();
    }

    /** Only a POST confirms, because mail scanners and previews open links while the person sleeps. */
    private void serveTestPage(RoutingContext ctx, Link link) {
        if (!ctx.request().method().equals(HttpMethod.POST)) {
            testPage(ctx, 200, Tone.PLAIN, null, true);
            return;
        }
        answers.confirmTest(link.alertId(), Caller.of(ctx).responder(link))
                .onSuccess(result -> testPage(
                        ctx,
                        result.counts() ? 200 : Failure.CONFLICT,
                        result.counts() ? Tone.GOOD : Tone.BAD,
                        result.text(),
                        false))
                .onFailure(fault ->
                        testPage(ctx, Failure.BUSY, Tone.BAD, "Tocsin could not record that. Try again.", true));
    }

    private void testPage(RoutingContext ctx, int status, Tone tone, String notice, boolean button) {
        if (beginPage(ctx)) {
            Responses.json(ctx, status, JsonObject.of("notice", notice));
        } else {
            Responses.write(
                    ctx,
                    status,
                    "text/html; charset=utf-8",
                    AnswerPage.ofTestPage(tone, notice, button, clock.instant()));
        }
    }

    private void refuse(RoutingContext ctx, int status, String why) {
        registry.counter("tocsin.http.refused", "reason", "answer link").increment();
        page(ctx, status, Tone.BAD, why, null);
    }

    /** Never fails: people can answer while the store is unavailable. */
    private Future<LinkState> read(Link link) {
        return reads.read(() -> stored(link))
                .compose(state -> state.lost(clock.instant())
                        ? uses.release(link).map(free -> state.with(null))
                        : Future.succeededFuture(state))
                .compose(state -> state.alert == null ? Future.succeededFuture(state) : present(state))
                .otherwise(unavailable -> new LinkState(false, null, false, null, null, false));
    }

    private LinkState stored(Link link) {
        boolean stored = sources.readiness().get().store();
        Optional<StoredAlert> life = sources.history().latestReturn(link.alertId());
        return new LinkState(
                stored,
                life.map(StoredAlert::alert).orElse(null),
                life.filter(one -> one.awaitsReturn(clock.instant())).isPresent(),
                uses.find(link).orElse(null),
                life.map(one -> AlertGroup.read(
                                sources.history(), one, link.receiver(), AccountScope.ALL, clock.instant()))
                        .orElse(null),
                sources.history().transitions(link.alertId()).stream()
                        .filter(change -> change.revision() > link.revision())
                        .map(Transition::kind)
                        .filter(kind -> kind == ChangeKind.RAISED || kind == ChangeKind.FELL)
                        .reduce((earlier, later) -> later)
                        .equals(Optional.of(ChangeKind.RAISED)));
    }

    private Future<LinkState> present(LinkState state) {
        JsonObject alert = AlertJson.encode(state.alert);
        return figures.update(alert, List.of(alert))
                .map(now -> new LinkState(
                        true, AlertJson.decode(now), state.mayReturn, state.use, state.group, state.raised));
    }

    private void show(RoutingContext ctx, Link link, LinkState state) {
        String end = state.whyClosed(clock.instant());
        if (state.canRevise(link)) {
            String notice = "This link was used " + AnswerPage.ago(state.use.at(), clock.instant()) + ": "
                    + Answer.ACK.done() + ". You can still change that.";
            page(ctx, 200, Tone.PLAIN, notice, state.alert, choices(state.alert, link, true));
        } else if (end != null) {
            page(ctx, 200, Tone.PLAIN, end, state.alert);
        } else if (state.alert == null) {
            page(
                    ctx,
                    200,
                    Tone.PLAIN,
                    "The store is unavailable, so the alert is not shown. It can be acknowledged and resolved.",
                    null,
                    Answer.ACK,
                    Answer.RESOLVE);
        } else {
            offer(ctx, 200, Tone.PLAIN, state.notice(link), link, state);
        }
    }

    /** The page with all buttons that the link has. */
    private void offer(RoutingContext ctx, int status, Tone tone, String notice, Link link, LinkState state) {
        page(
                ctx,
                status,
                tone,
                notice,
                state.alert,
                state.group,
                LinkResponse.choices(state.alert, link.by(), state.use != null));
    }

    private static Answer[] choices(Alert alert, Link link, boolean used) {
        return LinkResponse.choices(alert, link.by(), used).toArray(Answer[]::new);
    }

    private void answer(RoutingContext ctx, Link link, LinkState state) {
        LinkResponse response;
        try {
            response = LinkResponse.parse(RequestBody.of(ctx).toString());
        } catch (IllegalArgumentException mistake) {
            page(ctx, 400, Tone.BAD, "Nothing was changed: " + mistake.getMessage() + ".", null);
            return;
        }
        Responder by = Caller.of(ctx).responder(link);
        if (response.revisesAck() && state.canRevise(link)) {
            carryOut(ctx, link, state, response, by);
            return;
        }
        String end = state.whyClosed(clock.instant());
        if (end == null && state.mayReturn && response.answer() != Answer.ACK) {
            end = state.resolved();
        }
        if (end == null
                && response.answer() == Answer.ACK
                && !response.setsDuration()
                && state.alert != null
                && state.alert.acknowledged()) {
            end = acknowledged(state.alert.ack().by());
        }
        if (end != null) {
            conflict(ctx, link, state, response.answer(), by, end);
            return;
        }
        if (response.answer() == Answer.SILENCE
                && state.hasGotWorse(ctx.request().getParam("severity"))) {
            String why = "Not silenced, because the alert has become "
                    + state.alert.severity().wire() + " since.";
            answers.refuse(Answer.SILENCE, link.alertId(), why, by);
            offer(ctx, Failure.CONFLICT, Tone.BAD, why, link, state);
            return;
        }
        Instant now = clock.instant();
        uses.use(link, response.answer(), now).onSuccess(earlier -> {
            if (earlier.isPresent()) {
                LinkState late = state.with(earlier.get());
                conflict(ctx, link, late, response.answer(), by, late.whyClosed(now));
            } else {
                carryOut(ctx, link, state, response, by);
            }
        });
    }

    private static String acknowledged(String by) {
        return by + " already acknowledged the alert. Nothing was changed.";
    }

    private void conflict(RoutingContext ctx, Link link, LinkState state, Answer answer, Responder by, String why) {
        if (state.use != null && state.use.answer().equals(answer.wire()) && !state.ackHasEnded()) {
            // pressed twice, or sent again by a reload
            show(ctx, link, state);
            return;
        }
        answers.refuse(answer, link.alertId(), why, by);
        page(ctx, Failure.CONFLICT, Tone.BAD, why, state.alert);
    }

    private void carryOut(RoutingContext ctx, Link link, LinkState state, LinkResponse response, Responder by) {
        Answer answer = response.answer();
        answers.give(response, state.alert == null ? link.alertId() : state.alert.id(), by)
                .onSuccess(result -> {
                    Alert after = answer == Answer.SILENCE ? state.alert : AlertJson.decode(result);
                    if (answer == Answer.SILENCE && result.containsKey("acknowledged_for")) {
                        page(ctx, 200, Tone.GOOD, Answers.SILENCED_FOR_TEAM, after);
                    } else if (answer == Answer.ACK
                            && !response.setsDuration()
                            && !after.ack().by().equals(by.name())) {
                        uses.release(link);
                        page(
                                ctx,
                                Failure.CONFLICT,
                                Tone.BAD,
                                acknowledged(after.ack().by()),
                                after);
                    } else if (answer == Answer.ACK && !after.open()) {
                        page(ctx, 200, Tone.GOOD, "Acknowledged by " + by.name() + ". " + BEGINS_ANEW, after);
                    } else if (answer == Answer.ACK && after.ack().by().equals(by.name())) {
                        page(
                                ctx,
                                200,
                                Tone.GOOD,
                                done(answer, by, after) + covered(result),
                                after,
                                choices(after, link, true));
                    } else {
                        page(ctx, 200, Tone.GOOD, done(answer, by, after), after);
                    }
                })
                .onFailure(fault -> {
                    if (state.use == null) {
                        uses.release(link);
                    }
                    boolean refused = Refusals.isFinal(fault);
                    String again = answer == Answer.NEXT_PERSON
                            ? "It may have escalated the alert; if so, trying again can notify one more person."
                            : "Try again; repeating is safe.";
                    page(
                            ctx,
                            refused ? Refusals.code(fault) : Failure.BUSY,
                            Tone.BAD,
                            refused ? refusal(answer, state.alert, fault) : "Tocsin did not respond in time. " + again,
                            state.alert,
                            state.alert == null
                                    ? new Answer[] {answer}
                                    : choices(state.alert, link, state.use != null));
                });
    }

    /** A sentence about the other alerts that an acknowledgement has covered; empty if there are none. */
    private static String covered(JsonObject reply) {
        List<String> said = reply.getJsonArray("covers", new JsonArray()).stream()
                .map(one -> ((JsonObject) one).getString("text"))
                .toList();
        return said.isEmpty() ? "" : " This also covers: " + EffectsText.few(said) + ".";
    }

    private static String refusal(Answer answer, Alert alert, Throwable fault) {
        if (answer != Answer.RESOLVE || alert == null || Refusals.code(fault) != Failure.CONFLICT) {
            return "Nothing was changed: " + fault.getMessage();
        }
        // a longer text stands right below the notice
        String says =
                alert.message().length() > QUOTED ? "" : ": " + alert.message().replaceFirst("\\.$", "");
        return "Not resolved, the problem is still there" + says + ". Acknowledge or silence the alert.";
    }

    /** In whole minutes, as the button of a push notification shows the sentence without converting times. */
    private String left(Instant end) {
        long minutes = Duration.between(clock.instant(), end).plusSeconds(30).toMinutes();
        return Text.duration(Duration.ofMinutes(Math.max(1, minutes)));
    }

    private String done(Answer answer, Responder by, Alert after) {
        return switch (answer) {
            case ACK ->
                "Acknowledged by " + after.ack().by()
                        + (after.ack().expiresAt() == null
                                ? ""
                                : " for " + left(after.ack().expiresAt()))
                        + ". Escalation has stopped"
                        + (after.state() == AlertState.FIRING && !after.escalationPaused()
                                ? " for your team, and goes on for the others."
                                : ".");
            case UNACK ->
                "The acknowledgement is withdrawn. Escalation resumes"
                        + (after.acknowledged() ? " if the problem comes back." : ".");
            case SILENCE ->
                "Silenced for " + Text.duration(Answers.SILENCE) + ". The alert stays open"
                        + (after == null || after.severity() == Severity.CRITICAL
                                ? "."
                                : ", and is notified if it gets more severe.");
            case RESOLVE -> "Resolved by " + by.name() + ".";
            case NEXT_PERSON -> "Escalated by " + by.name() + ". Someone else is being notified.";
        };
    }

    /** Sets the headers of a page, and returns whether the request asks for its notice alone, as the button of a push does. */
    static boolean beginPage(RoutingContext ctx) {
        ctx.response()
                .putHeader("Content-Security-Policy", AnswerPage.POLICY)
                // ntfy's page in a browser sends the answer itself and reads the status
                .putHeader("Access-Control-Allow-Origin", "*");
        return "application/json".equals(ctx.request().getHeader("Accept"))
                && ctx.request().method().equals(HttpMethod.POST);
    }

    private void page(RoutingContext ctx, int status, Tone tone, String notice, Alert alert, Answer... choices) {
        page(ctx, status, tone, notice, alert, null, List.of(choices));
    }

    private void page(
            RoutingContext ctx,
            int status,
            Tone tone,
            String notice,
            Alert alert,
            AlertGroup group,
            List<Answer> choices) {
        if (beginPage(ctx)) {
            Responses.json(ctx, status, JsonObject.of("notice", notice));
            return;
        }
        runbook(alert, ctx.request().getParam("runbook"))
                .map(runbook -> AnswerPage.of(tone, notice, alert, group, choices, runbook, clock.instant()))
                .onSuccess(page -> Responses.write(ctx, status, "text/html; charset=utf-8", page))
                .onFailure(ctx::fail);
    }

    /**
     * The runbook as HTML, or why it is not shown; null if the alert has no file as its runbook. Never fails.
     *
     * @param file another runbook of its folder; null for its own
     */
    private Future<String> runbook(Alert alert, String file) {
        Optional<String> named = Optional.ofNullable(alert).flatMap(AlertLinks::runbookFile);
        if (named.isEmpty()) {
            return Future.succeededFuture();
        }
        return reads.read(() -> runbooks.read(named.get(), file).html(other -> "?runbook=" + other + "#runbook"))
                .otherwise(fault -> "<p>"
                        + (fault instanceof Runbooks.UnavailableException
                                ? "Not shown: " + Text.html(fault.getMessage())
                                : "Not shown, as Tocsin is busy. Load the page again.")
                        + "</p>\n");
    }
}
