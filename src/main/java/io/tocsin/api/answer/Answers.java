package io.tocsin.api.answer;

import io.tocsin.api.access.AuditEvent;
import io.tocsin.api.access.AuditWriter;
import io.tocsin.bus.Failure;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.Incident;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.Commands;
import io.tocsin.monitor.port.SilenceRequests;
import io.tocsin.notify.Answer;
import io.tocsin.notify.TestPage;
import io.tocsin.oncall.service.PageResponses;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.silence.AccountScope;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out what a person answered to a notification, with the commands of the API, and audits it. For the event loop of the API.
 */
public final class Answers {
    /** How long one press silences an alert. */
    public static final Duration SILENCE = Duration.ofHours(2);

    /** What a person is told who has pressed Silence for a team that a cause only affects. */
    public static final String SILENCED_FOR_TEAM = "Acknowledged for your team for " + Text.duration(SILENCE)
            + ". The alert is not silenced, because it goes on for the others.";

    /** The responses to all alerts of one message come within this time, and are recorded once. */
    private static final Duration ONE_RESPONSE = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(Answers.class);

    /** By receiver, the time of the last response that was recorded. */
    private final Map<String, Instant> recorded = new HashMap<>();

    private final PageResponses responses;
    private final Supplier<Instant> now;
    private final Commands commands;
    private final SilenceRequests silences;
    private final AuditWriter auditor;
    private final Function<String, Future<Optional<Alert>>> alerts;

    /**
     * For one member.
     *
     * @param alerts reads a stored alert by its id
     * @param responses is told that a page has reached a person
     */
    public Answers(
            Commands commands,
            SilenceRequests silences,
            AuditWriter auditor,
            Function<String, Future<Optional<Alert>>> alerts,
            PageResponses responses,
            Supplier<Instant> now) {
        this.responses = responses;
        this.now = now;
        this.commands = commands;
        this.silences = silences;
        this.auditor = auditor;
        this.alerts = alerts;
    }

    /**
     * What has become of the response to a test page.
     *
     * @param counts false if the test is over
     */
    public record Confirmation(boolean counts) {
        /** The title of a message that says so. */
        public String title() {
            return counts ? "Test confirmed" : "Test not confirmed";
        }

        /** What the person is told. */
        public String text() {
            return counts
                    ? "The test page has reached you. This has acknowledged no alert."
                    : "This test is over, so nothing was recorded. tocsin oncall ring sends a new one.";
        }
    }

    /**
     * Confirms a test page. No command is given, so no alert can change. Fails if the store is unavailable.
     *
     * @param id the {@linkplain TestPage#id id} of the test page
     * @param by names the receiver that got it as {@code via}
     */
    public Future<Confirmation> confirmTest(String id, Responder by) {
        return responses.confirmTest(by.via(), TestPage.testAt(id), givenAt(by)).map(Confirmation::new);
    }

    private Instant givenAt(Responder by) {
        return by.asOf() == null ? now.get() : by.asOf();
    }

    /** Whatever becomes of a response, it shows that its page has arrived. No command waits for this. */
    private void recordResponse(Responder by) {
        Instant at = givenAt(by);
        if (by.via() == null
                || recorded.getOrDefault(by.via(), Instant.MIN)
                        .plus(ONE_RESPONSE)
                        .isAfter(at)) {
            return;
        }
        recorded.put(by.via(), at);
        responses
                .respondedToAlert(by.via(), by.name(), at)
                .onFailure(fault -> LOG.warn(
                        LogFamily.FAILURE,
                        "⚠️ it is not recorded that a page has reached {}: {}",
                        Text.clean(by.via()),
                        Text.clean(String.valueOf(fault.getMessage()))));
    }

    /** Carries out an answer; returns the alert, or the silence if one was added. */
    public Future<JsonObject> give(Answer answer, String alertId, Responder by) {
        recordResponse(by);
        if (answer == Answer.SILENCE) {
            return silence(alertId, by);
        }
        Command command = switch (answer) {
            case ACK -> acknowledgement(alertId, by);
            // only the page behind a link shows that a colleague has acknowledged meanwhile
            case NEXT_PERSON ->
                new Command.NextPerson(alertId, by.name(), null, !by.way().equals(Answer.Way.LINK));
            case UNACK -> new Command.Withdraw(alertId, by.name(), null);
            default -> new Command.Resolve(alertId, by.name(), by.receiver());
        };
        return commands.execute(command).onComplete(done -> audit(answer, alertId, by, done.cause()));
    }

    /** The same for a response by a link, which can have a duration. */
    public Future<JsonObject> give(LinkResponse response, String alertId, Responder by) {
        recordResponse(by);
        return response.setsDuration()
                ? commands.execute(acknowledgement(alertId, by).lasting(response.lasts()))
                        .onComplete(done -> audit(Answer.ACK, alertId, by, done.cause()))
                : give(response.answer(), alertId, by);
    }

    private static Command.Acknowledge acknowledgement(String alertId, Responder by) {
        return new Command.Acknowledge(
                alertId, by.name(), "", null, by.receiver(), false, by.via(), false, by.asOf(), by.shownAt());
    }

    /** Audits an answer that was not carried out, the same one at most once a minute. */
    public void refuse(Answer answer, String alertId, String why, Responder by) {
        auditor.writeRefusal(new AuditEvent(
                by.name(),
                by.verified(),
                answer.wire(),
                alertId,
                AuditEvent.Outcome.REFUSED,
                "by " + by.way().wire() + ": " + why,
                by.client(),
                by.request()));
    }

    /** Silences an alert, and those that come with the same name and subject in its cluster, unless they are more severe. */
    private Future<JsonObject> silence(String alertId, Responder by) {
        return alerts.apply(alertId)
                .compose(found -> found.map(Future::succeededFuture)
                        .orElseGet(() -> Refusals.failed(
                                Failure.NOT_FOUND, "there is no alert " + Text.clean(Text.cut(alertId, 80)))))
                .onFailure(fault -> audit(Answer.SILENCE, alertId, by, fault))
                .compose(alert -> Incident.of(alert).count() == 0 ? addSilence(alert, by) : silenceCause(alert, by));
    }

    /** A team that a cause only affects must not silence it for the others, so it acknowledges for itself for as long. */
    private Future<JsonObject> silenceCause(Alert cause, Responder by) {
        Command.Acknowledge ack = new Command.Acknowledge(cause.id(), by.name(), "", SILENCE, null, false, by.via());
        return commands.execute(new Command.AcknowledgeForTeam(ack)).transform(done -> {
            if (done.failed() && Refusals.isFinal(done.cause())) {
                return addSilence(cause, by);
            }
            audit(Answer.ACK, cause.id(), by, done.cause());
            return done.failed() ? Future.failedFuture(done.cause()) : Future.succeededFuture(done.result());
        });
    }

    private Future<JsonObject> addSilence(Alert alert, Responder by) {
        JsonArray matchers = matchers(alert);
        return silences.add(
                        JsonObject.of("matchers", matchers, "for", Text.duration(SILENCE), "created_by", by.name()),
                        AccountScope.ALL)
                .onComplete(done -> audit(Answer.SILENCE, matchers.encode(), by, done.cause()));
    }

    /** The same matchers as those of the page: an alert's own labels hide the general ones of the same name. */
    private static JsonArray matchers(Alert alert) {
        JsonArray matchers = new JsonArray()
                .add(matcher(alert, "alertname", alert.alertType()))
                .add(matcher(alert, "cluster", alert.cluster()))
                .add(matcher(alert, "subject", alert.subject()));
        ShownSeverity.matcher(alert).ifPresent(severity -> matchers.add(severity.toString()));
        return matchers;
    }

    private static String matcher(Alert alert, String label, String general) {
        return LabelMatcher.equal(label, alert.labels().getOrDefault(label, general))
                .toString();
    }

    /** Audits an answer as the API audits the same command. */
    private void audit(Answer answer, String target, Responder by, Throwable fault) {
        boolean refused = Refusals.isFinal(fault);
        AuditEvent.Outcome outcome = fault == null
                ? AuditEvent.Outcome.OK
                : refused ? AuditEvent.Outcome.REFUSED : AuditEvent.Outcome.FAILED;
        auditor.write(new AuditEvent(
                by.name(),
                by.verified(),
                answer.wire(),
                target,
                outcome,
                "by " + by.way().wire() + (refused ? ": " + fault.getMessage() : ""),
                by.client(),
                by.request()));
    }
}
