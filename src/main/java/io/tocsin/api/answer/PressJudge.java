package io.tocsin.api.answer;

import io.tocsin.api.answer.AnswerLinks.Link;
import io.tocsin.api.answer.ButtonTokens.Token;
import io.tocsin.bus.AlertJson;
import io.tocsin.bus.Failure;
import io.tocsin.model.Alert;
import io.tocsin.model.Headline;
import io.tocsin.model.Text;
import io.tocsin.notify.Answer;
import io.tocsin.notify.ButtonPresses;
import io.tocsin.notify.TestPage;
import io.tocsin.platform.call.Refusals;
import io.tocsin.store.History;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Judges each token of a button once, whether it acknowledges or is refused. The token is marked as used only afterwards, so a crash in
 * between loses no press: judging it again changes nothing. For the event loop of the API.
 */
public final class PressJudge implements ButtonPresses {
    /** For so long after its expiry, a token is remembered, and a press that was made in time still counts. */
    private static final Duration KEPT = Duration.ofDays(7);

    /** Without the store, an older press may be a replay, so it waits. */
    private static final Duration FRESH = Duration.ofMinutes(1);

    private static final LinkResponse ACK = new LinkResponse(Answer.ACK, false, null);
    private static final int TITLE = 100;

    private final Answers answers;
    private final DigestAnswers digests;
    private final AnswerLinks links;
    private final SingleUse uses;
    private final StoredAlerts stored;
    private final Supplier<Instant> now;

    /** The history, off the event loop. */
    public interface StoredAlerts {
        /** Whether the store has every alert and every used token at present. */
        boolean isAvailable();

        /** Runs a query on a thread that may block. */
        <T> Future<T> read(Function<History, T> query);
    }

    /** For one member. */
    public PressJudge(
            Answers answers,
            DigestAnswers digests,
            AnswerLinks links,
            SingleUse uses,
            StoredAlerts stored,
            Supplier<Instant> now) {
        this.answers = answers;
        this.digests = digests;
        this.links = links;
        this.uses = uses;
        this.stored = stored;
        this.now = now;
    }

    @Override
    public Future<Optional<Reply>> judge(String text, Instant at, Answer.Way way) {
        return links.readButton(text)
                .filter(token -> token.expires().plus(KEPT).isAfter(now.get()))
                .map(token -> new Press(token, at, way).once())
                .orElseGet(PressJudge::noReply);
    }

    private static Future<Optional<Reply>> noReply() {
        return Future.succeededFuture(Optional.empty());
    }

    private final class Press {
        private final Token token;
        private final Instant at;
        private final String id;
        private final Responder by;
        private final Link link;
        private final boolean hasStore = stored.isAvailable();

        Press(Token token, Instant at, Answer.Way way) {
            this.token = token;
            this.at = at;
            String receiver = token.message().receiver();
            id = token.message().firstId();
            // the server's clock may lag, but nobody presses before the message exists
            Instant asOf = token.message().isBefore(at) ? at : token.message().asOf();
            by = new Responder(
                    links.responder(receiver),
                    true,
                    way,
                    null,
                    null,
                    null,
                    receiver,
                    asOf,
                    token.message().asOf());
            link = new Link(token.name(), id, by.name(), token.expires().plus(KEPT));
        }

        Future<Optional<Reply>> once() {
            if (!hasStore && at.plus(FRESH).isBefore(now.get())) {
                return Refusals.failed(Failure.BUSY, "the store is unavailable");
            }
            Future<Boolean> isUsed = hasStore
                    ? stored.read(any -> uses.find(link).isPresent())
                    : Future.succeededFuture(uses.isRemembered(link));
            return isUsed.compose(used -> used ? noReply() : decide().compose(this::markUsed));
        }

        /** Of two members that judge it at the same time, only one replies. */
        private Future<Optional<Reply>> markUsed(Optional<Reply> reply) {
            return uses.use(link, Answer.ACK, at).map(earlier -> reply.filter(any -> earlier.isEmpty()));
        }

        private Future<Optional<Reply>> decide() {
            if (TestPage.isId(id)) {
                return answers.confirmTest(id, by).compose(result -> reply(result.title(), result.text()));
            }
            if (link.test()) {
                return reply("The button works", "It came with a test message, so there is no alert.");
            }
            if (!at.isBefore(token.expires())) {
                return refuse("This button has expired. Use that of a newer message, or tocsin ack " + id);
            }
            if (token.isOfSeveral()) {
                return digests.read(token.message())
                        .compose(this::withoutOutdated)
                        .compose(this::acknowledgeAll);
            }
            return (hasStore ? stored.read(this::refusal) : refusalOfMonitor())
                    .compose(why -> why.map(this::refuse).orElseGet(this::acknowledge));
        }

        private Optional<String> refusal(History history) {
            return OutdatedPress.why(token, id, history).map(why -> {
                Optional<Alert> latest = history.latestReturn(id).map(StoredAlert::alert);
                return "The alert "
                        + latest.map(alert -> Text.quoted(Headline.of(alert), TITLE))
                                .orElse(id) + " " + why + "."
                        + latest.filter(alert -> alert.open() && !alert.acknowledged())
                                .map(alert -> " Use the button of a newer message, or tocsin ack " + alert.id())
                                .orElse("");
            });
        }

        /** The monitor knows how an alert stands, but not its history. */
        private Future<Optional<String>> refusalOfMonitor() {
            return digests.read(token.message())
                    .compose(state -> state.unanswered().isEmpty()
                            ? Future.succeededFuture(state)
                            : Refusals.<DigestAnswers.State>failed(Failure.BUSY, "no member has reported the alert"))
                    .map(state -> state.scope().waiting().stream()
                                    .anyMatch(alert -> alert.id().equals(id))
                            ? Optional.empty()
                            : Optional.of("The alert " + id + " has changed since this message."));
        }

        private Future<Optional<Reply>> acknowledge() {
            return answers.give(Answer.ACK, id, by)
                    .compose(
                            alert -> alert.getValue("acknowledged_by") instanceof String first
                                            && !first.equals(by.name())
                                    ? reply(
                                            "Already acknowledged",
                                            first + " has acknowledged "
                                                    + Text.quoted(Headline.of(AlertJson.decode(alert)), TITLE)
                                                    + " before you.")
                                    : noReply(),
                            // an open alert that is not found is still being restored
                            fault -> Refusals.code(fault) == Failure.CONFLICT
                                    ? reply("Not acknowledged", fault.getMessage())
                                    : Future.failedFuture(fault));
        }

        private Future<DigestAnswers.State> withoutOutdated(DigestAnswers.State state) {
            if (!state.unanswered().isEmpty() && hasStore) {
                return Refusals.failed(Failure.BUSY, "no member has reported the alerts");
            }
            DigestScope same = state.scope()
                    .without(alert -> Optional.of(OutdatedPress.CAME_BACK)
                            .filter(any ->
                                    alert.namedAs() != null && !alert.namedAs().equals(alert.id())));
            Future<DigestScope> scope = hasStore
                    ? stored.read(history -> same.without(alert -> OutdatedPress.why(token, alert.id(), history)))
                    : Future.succeededFuture(same);
            return scope.map(rest -> new DigestAnswers.State(rest, Set.of(), Set.of()));
        }

        private Future<Optional<Reply>> acknowledgeAll(DigestAnswers.State state) {
            return digests.acknowledge(state, ACK, by).compose(result -> {
                if (!result.complete()) {
                    return Refusals.failed(Failure.BUSY, result.notice());
                }
                // also by an earlier attempt at this very press, whose commands took too long
                if (result.acknowledged() == 0 && state.scope().acknowledged() > 0) {
                    return reply(
                            state.scope().left().isEmpty() ? "Already acknowledged" : "Not all are acknowledged",
                            result.noticeWithRest());
                }
                if (result.acknowledged() == 0) {
                    return refuse(result.noticeWithRest());
                }
                return state.scope().left().isEmpty()
                        ? noReply()
                        : reply("Not all are acknowledged", result.noticeWithRest());
            });
        }

        private Future<Optional<Reply>> refuse(String why) {
            answers.refuse(Answer.ACK, id, why, by);
            return reply("Not acknowledged", why);
        }

        private Future<Optional<Reply>> reply(String title, String text) {
            return Future.succeededFuture(Optional.of(new Reply(token.message().receiver(), title, text)));
        }
    }
}
