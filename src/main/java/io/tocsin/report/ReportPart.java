package io.tocsin.report;

import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.service.TestMessages;
import io.tocsin.platform.call.AppliancePart;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.store.Store;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Starts the record of who is on call, and the weekly report while it has receivers. */
public final class ReportPart implements AppliancePart<ReportSettings> {
    /** No receiver takes longer for a message. */
    private static final Duration LONGEST_SEND = Duration.ofMinutes(10);

    private final Reports reports;
    private final Store store;
    private final OnCall onCall;
    private final Port<TestMessages> messages;
    private final BooleanSupplier inCharge;
    private final TimerClock clock;
    private final Deployments verticles;

    /**
     * Nothing runs before {@link #start}.
     *
     * @param inCharge whether this member does the work that one member does for all
     */
    public ReportPart(
            Vertx vertx,
            Reports reports,
            Store store,
            OnCall onCall,
            Port<TestMessages> messages,
            BooleanSupplier inCharge,
            TimerClock clock) {
        this.reports = reports;
        this.store = store;
        this.onCall = onCall;
        this.messages = messages;
        this.inCharge = inCharge;
        this.clock = clock;
        this.verticles = new Deployments(vertx);
    }

    @Override
    public void start(ReportSettings settings) throws StartFailure {
        verticles.deploy(new DutyRecorderVerticle(onCall, store.duties(), inCharge, clock));
        apply(settings);
    }

    @Override
    public void apply(ReportSettings settings) throws StartFailure {
        verticles.keep(
                "weekly report",
                settings.to().isEmpty() ? null : settings,
                () -> new WeeklyReportVerticle(
                        settings,
                        reports,
                        store.documents(WeeklyReportVerticle.DOCUMENTS),
                        messages.caller(LONGEST_SEND),
                        inCharge,
                        clock));
    }

    @Override
    public void close() {
        verticles.close();
    }
}
