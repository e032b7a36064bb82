package io.tocsin.monitor.query;

import io.tocsin.bus.Failure;
import io.tocsin.evaluate.ResumePoint;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.model.Limit;
import io.tocsin.model.Reading;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.PresentState;
import io.tocsin.monitor.notifications.OutputSettingsJson;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.platform.call.Refusals;
import io.tocsin.record.MetricExcerpt;
import io.tocsin.record.ReadingSelection;
import io.tocsin.record.RecordedSettings;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingHeader;
import io.tocsin.record.SelectionFilter;
import io.tocsin.record.SlidingExcerpt;
import io.tocsin.silence.SilenceIndex;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;

/** Answers with the newest readings of some metrics, as an excerpt. The lane only lists its readings, and another thread encodes them. */
public final class NewestReadingsService {
    @Limit("requests for the newest readings of named metrics that wait, for each lane")
    private static final int MAX_WAITING = 2;

    private final WorkerExecutor thread;
    private final Semaphore places = new Semaphore(MAX_WAITING);

    /** For one lane. */
    public NewestReadingsService(Vertx vertx) {
        this.thread = vertx.createSharedWorkerExecutor("tocsin-rule-inputs", 1);
    }

    /**
     * Answers a query; call it on the lane's thread.
     *
     * @param silences the active ones, as the monitor takes over a new silence only with its next step
     */
    public Future<Object> answer(JsonObject query, ClusterMonitor monitor, SilenceIndex silences, Instant now) {
        if (places.availablePermits() == 0) {
            return Refusals.failed(Failure.BUSY, "too many requests for readings are waiting; try again in a second");
        }
        ReadingSelection selection = ReadingSelection.of(query.getJsonObject("selection"));
        SelectionFilter filter = new SelectionFilter(selection);
        // a full heap has room for a tenth of the usual excerpt
        long most =
                query.getLong("limit") / (monitor.settings().session().limit().hasRoomToList() ? 1 : 10);
        SlidingExcerpt newest = new SlidingExcerpt(monitor.cluster(), filter, most);
        // with one more than fit, the excerpt says that it lacks series
        List<Reading> readings = monitor.session().series().listReadings(selection::hasMetric, most + 1);
        RecordingEntry state = state(monitor, readings, silences, now);
        RecordingHeader header = header(monitor.settings(), now);
        places.acquireUninterruptibly();
        return thread.<Object>executeBlocking(
                        () -> {
                            newest.add(state);
                            return new MetricExcerpt(
                                            newest.fitting(header, now, now), filter.known(), false, newest.notes())
                                    .json();
                        },
                        false)
                .onComplete(any -> places.release());
    }

    private static RecordingEntry state(
            ClusterMonitor monitor, List<Reading> readings, SilenceIndex silences, Instant now) {
        RecordedSettings settings = new RecordedSettings(
                "", Map.of(), silences, monitor.recipients(), OutputSettingsJson.write(monitor.outputs()));
        ResumePoint resume = monitor.saved().resumePoint(monitor.startedAt(), true, readings);
        return new RecordingEntry.Opened(
                0,
                now,
                monitor.cluster(),
                "",
                PresentState.snapshot(monitor).withReadings(List.of()),
                true,
                Map.of(),
                new RecordingEntry.Detail(settings, Map.of(), resume, true));
    }

    private static RecordingHeader header(MonitorSettings settings, Instant now) {
        SessionSettings session = settings.session();
        return new RecordingHeader(
                now,
                1,
                "",
                session.defaultTtl(),
                session.staleAfter(),
                Integer.MAX_VALUE,
                settings.timingWindow(),
                Set.of(),
                session.topology() == null ? Map.of() : Map.of(session.cluster(), session.topology()),
                session.zone(),
                List.of(),
                OnCallSettings.NONE);
    }
}
