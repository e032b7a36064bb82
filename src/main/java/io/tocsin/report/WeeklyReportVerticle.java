package io.tocsin.report;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tocsin.model.Text;
import io.tocsin.oncall.service.PlainText;
import io.tocsin.oncall.service.TestMessages;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.json.Required;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.DocumentStore;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the report of the last week to each of its receivers on Monday, or as soon as a member runs after that. A member claims the
 * message in the store before it sends it, so no other member and no restart sends it again; it is lost if the member ends in between.
 */
final class WeeklyReportVerticle extends VerticleBase {
    /** A document for each receiver: the Monday of its latest report, and when to try again if that was not accepted. */
    static final DocumentKind DOCUMENTS = DocumentKind.of("weekly_report", "record of the weekly report");

    private static final Logger LOG = LoggerFactory.getLogger(WeeklyReportVerticle.class);
    private static final Duration EVERY = Duration.ofMinutes(1);
    private static final Duration RETRY_AFTER = Duration.ofMinutes(30);
    private static final int MOST_ATTEMPTS = 5;

    /**
     * The latest attempt to send a report to a receiver, as it is stored.
     *
     * @param claim a random text, by which a member knows that the attempt is its own
     * @param retryAt null unless the receiver has refused the report
     */
    record Attempt(
            @Required LocalDate monday,
            int attempt,
            String claim,
            @JsonInclude(NON_NULL) Instant retryAt) {}

    private final ReportSettings settings;
    private final Reports reports;
    private final DocumentStore documents;
    private final TestMessages messages;
    private final BooleanSupplier inCharge;
    private final TimerClock clock;
    private Runnable cancel;
    private boolean looking;

    /** The Monday of the latest report whose delay was logged, as it is tried every minute. */
    private LocalDate delayed;

    /** @param inCharge whether this member sends the report at present; members may differ in their view for a moment */
    WeeklyReportVerticle(
            ReportSettings settings,
            Reports reports,
            DocumentStore documents,
            TestMessages messages,
            BooleanSupplier inCharge,
            TimerClock clock) {
        this.settings = settings;
        this.reports = reports;
        this.documents = documents;
        this.messages = messages;
        this.inCharge = inCharge;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        cancel = clock.every(EVERY, () -> context.runOnContext(due -> look()));
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        cancel.run();
        return Future.succeededFuture();
    }

    /** Sends what is due; completes when that is done, and never fails. */
    Future<?> look() {
        Instant now = clock.instant();
        Period week = Period.lastWeek(settings.zone(), now);
        LocalDate monday = LocalDate.ofInstant(week.until(), settings.zone());
        if (looking
                || !inCharge.getAsBoolean()
                || now.isBefore(
                        monday.atTime(settings.at()).atZone(settings.zone()).toInstant())) {
            return Future.succeededFuture();
        }
        looking = true;
        List<Future<?>> all = settings.to().stream()
                .<Future<?>>map(receiver -> context.executeBlocking(() -> documents.read(receiver))
                        .compose(read -> isDue(read, monday, now)
                                ? send(receiver, read, week, monday).onFailure(fault -> logDelay(monday, fault))
                                : Future.succeededFuture()))
                .toList();
        return Future.join(all)
                .onFailure(fault -> LOG.debug("the weekly report is tried again: {}", Deployments.reason(fault)))
                .andThen(done -> looking = false)
                .otherwiseEmpty();
    }

    private void logDelay(LocalDate monday, Throwable fault) {
        if (!monday.equals(delayed)) {
            delayed = monday;
            LOG.warn(
                    LogFamily.FAILURE,
                    "⚠️ the weekly report is delayed: {}; trying again every minute",
                    Text.clean(Deployments.reason(fault)));
        }
    }

    /** A receiver that is added on a Wednesday gets its first report on the next Monday. */
    private boolean isDue(String document, LocalDate monday, Instant now) {
        if (document == null) {
            return now.atZone(settings.zone()).getDayOfWeek() == DayOfWeek.MONDAY;
        }
        Attempt latest = JsonBinder.decode(document, Attempt.class);
        return latest.monday().isBefore(monday)
                || latest.retryAt() != null && !latest.retryAt().isAfter(now);
    }

    private Future<Void> send(String receiver, String read, Period week, LocalDate monday) {
        Attempt former = read == null ? null : JsonBinder.decode(read, Attempt.class);
        int attempt = former != null && monday.equals(former.monday()) ? former.attempt() + 1 : 1;
        Attempt claim = new Attempt(monday, attempt, UUID.randomUUID().toString(), null);
        return reports.message(week)
                .compose(text -> replace(receiver, read, JsonBinder.encode(claim))
                        .compose(claimed -> claimed ? deliver(receiver, text, claim) : Future.succeededFuture()));
    }

    /** Whether the document was still as it had been read, and so is replaced. */
    private Future<Boolean> replace(String receiver, String read, String next) {
        return Future.fromCompletionStage(
                        documents.update(receiver, present -> Objects.equals(present, read) ? next : present), context)
                .map(next::equals);
    }

    private Future<Void> deliver(String receiver, String text, Attempt claim) {
        return messages.sendText(receiver, new PlainText(PlainText.Purpose.REPORT, text, null))
                .otherwise(refusal -> JsonObject.of("accepted", false, "answer", Deployments.reason(refusal)))
                .compose(result -> {
                    if (result.getBoolean("accepted")) {
                        LOG.info(LogFamily.ACTION, "📅 the weekly report was sent to {}", receiver);
                        return Future.succeededFuture();
                    }
                    return refused(receiver, result.getString("answer"), claim);
                });
    }

    private Future<Void> refused(String receiver, String why, Attempt claim) {
        boolean again = claim.attempt() < MOST_ATTEMPTS;
        LOG.warn(
                LogFamily.FAILURE,
                "⚠️ {} did not accept the weekly report: {}; {}",
                receiver,
                Text.clean(why),
                again ? "trying again in " + Text.duration(RETRY_AFTER) : "giving up, ./tocsin report prints it");
        String retry = JsonBinder.encode(new Attempt(
                claim.monday(), claim.attempt(), claim.claim(), clock.instant().plus(RETRY_AFTER)));
        return again ? replace(receiver, JsonBinder.encode(claim), retry).mapEmpty() : Future.succeededFuture();
    }
}
