package io.tocsin.api;

import io.tocsin.api.answer.AnswerLinks.Link;
import io.tocsin.api.answer.AnswerPage;
import io.tocsin.api.answer.AnswerPage.Tone;
import io.tocsin.api.answer.DigestAnswers;
import io.tocsin.api.answer.LinkResponse;
import io.tocsin.api.answer.Responder;
import io.tocsin.api.answer.SingleUse;
import io.tocsin.bus.Failure;
import io.tocsin.notify.Answer;
import io.tocsin.serve.RequestBody;
import io.tocsin.serve.Responses;
import io.tocsin.store.kept.UsedLink;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Serves the link of a message about several alerts, once {@link AnswerRoutes} has found it valid. It can only acknowledge. It counts as
 * used when a press has reached all of its alerts, so that a press which a failover or a crash has cut short can be repeated.
 */
final class DigestLinks {
    private static final long STORE_TIMEOUT_MS = 3_000;

    private final DigestAnswers answers;
    private final SingleUse uses;
    private final BlockingReads reads;
    private final Clock clock;

    DigestLinks(DigestAnswers answers, SingleUse uses, BlockingReads reads, Clock clock) {
        this.answers = answers;
        this.uses = uses;
        this.reads = reads;
        this.clock = clock;
    }

    Future<Void> serve(RoutingContext ctx, Link link) {
        return reads.read(() -> uses.find(link))
                .timeout(STORE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .otherwise(Optional.empty())
                .compose(use -> use.isPresent()
                        ? showUsed(ctx, link, use.get())
                        : isPress(ctx) ? press(ctx, link) : show(ctx, link));
    }

    private static boolean isPress(RoutingContext ctx) {
        return ctx.request().method().equals(HttpMethod.POST);
    }

    private Future<Void> show(RoutingContext ctx, Link link) {
        return answers.read(link.several()).map(state -> {
            String notice = !state.unanswered().isEmpty()
                    ? "Tocsin cannot reach all alerts of this message at present, so some may be missing here."
                    : state.scope().waiting().isEmpty() ? "No alert of this message waits for you any more." : null;
            return page(ctx, 200, Tone.PLAIN, notice, state, hasMore(state));
        });
    }

    private static boolean hasMore(DigestAnswers.State state) {
        return !state.scope().waiting().isEmpty() || !state.unanswered().isEmpty();
    }

    /** A second press is no error, unless the person could take it for a new acknowledgement of alerts that need one again. */
    private Future<Void> showUsed(RoutingContext ctx, Link link, UsedLink use) {
        return answers.read(link.several()).map(state -> {
            boolean ended = !state.scope().waiting().isEmpty();
            String notice = "This link was used " + AnswerPage.ago(use.at(), clock.instant())
                    + ": its alerts were acknowledged."
                    + (ended ? " Some need an acknowledgement again, and a newer message has another link." : "");
            boolean refused = ended && isPress(ctx);
            return page(ctx, refused ? Failure.CONFLICT : 200, refused ? Tone.BAD : Tone.PLAIN, notice, state, false);
        });
    }

    private Future<Void> press(RoutingContext ctx, Link link) {
        Optional<LinkResponse> response = acknowledgement(RequestBody.of(ctx).toString());
        if (response.isEmpty()) {
            String notice = "Nothing was changed: the link of a message about several alerts takes answer=ack or"
                    + " answer=ack&for=30m. Open an alert to respond in another way.";
            return answers.read(link.several()).map(state -> page(ctx, 400, Tone.BAD, notice, state, hasMore(state)));
        }
        Responder by = Caller.of(ctx).responder(link);
        return answers.acknowledge(link.several(), response.get(), by)
                .compose(result -> result.complete() && result.acknowledged() > 0
                        ? uses.use(link, Answer.ACK, clock.instant()).map(result)
                        : Future.succeededFuture(result))
                .compose(result -> report(ctx, link, result));
    }

    private static Optional<LinkResponse> acknowledgement(String body) {
        try {
            return Optional.of(LinkResponse.parse(body)).filter(response -> response.answer() == Answer.ACK);
        } catch (IllegalArgumentException mistake) {
            return Optional.empty();
        }
    }

    private Future<Void> report(RoutingContext ctx, Link link, DigestAnswers.Result result) {
        int status = !result.complete() ? Failure.BUSY : result.acknowledged() == 0 ? Failure.CONFLICT : 200;
        if (AnswerRoutes.beginPage(ctx)) {
            Responses.json(ctx, status, JsonObject.of("notice", result.noticeWithRest()));
            return Future.succeededFuture();
        }
        Tone tone = status == 200 ? Tone.GOOD : Tone.BAD;
        return answers.read(link.several())
                .map(after -> page(ctx, status, tone, result.notice(), after, !result.complete()));
    }

    private Void page(
            RoutingContext ctx, int status, Tone tone, String notice, DigestAnswers.State state, boolean button) {
        if (AnswerRoutes.beginPage(ctx)) {
            Responses.json(ctx, status, JsonObject.of("notice", notice));
        } else {
            Responses.write(
                    ctx,
                    status,
                    "text/html; charset=utf-8",
                    AnswerPage.of(tone, notice, state.scope(), button, clock.instant()));
        }
        return null;
    }
}
