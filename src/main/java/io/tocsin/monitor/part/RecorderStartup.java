package io.tocsin.monitor.part;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.model.Text;
import io.tocsin.monitor.health.MemberProblems;
import io.tocsin.monitor.lane.LaneSettings;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.record.Recorder;
import io.tocsin.record.RecordingHeader;
import io.tocsin.record.RecordingSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the recorder of telemetry, if the configuration asks for one. A member that cannot record goes on without it. */
final class RecorderStartup {
    private static final Logger LOG = LoggerFactory.getLogger(RecorderStartup.class);

    private RecorderStartup() {}

    /** The recorder of all lanes; null if the configuration asks for none, or it cannot write. */
    static Recorder start(
            OnCallSettings onCall, LaneSettings lane, Clock clock, MeterRegistry registry, MemberProblems problems) {
        RecordingSettings recording = lane.telemetry().record();
        if (!recording.enabled()) {
            Gauge.builder("tocsin_recording_waiting", () -> 0)
                    .description("Readings that wait to be recorded")
                    .register(registry);
            problems.report("recording", null);
            return null;
        }
        RecordingHeader header = new RecordingHeader(
                clock.instant(),
                1,
                lane.rules().hash(),
                lane.telemetry().defaultTtl(),
                lane.staleAfter(),
                lane.telemetry().maxSeries(),
                lane.telemetry().timingWindow(),
                lane.receivers(),
                lane.topologies(),
                lane.zone(),
                lane.telemetry().transientNodes().stream()
                        .map(one -> new RecordingHeader.TransientNodes(one.node(), one.labels(), one.after()))
                        .toList(),
                onCall);
        try {
            Recorder started = Recorder.start(recording, header, registry);
            Path file = started.file();
            if (file != null) {
                LOG.info(LogFamily.SUCCESS, "★ recording telemetry to {}", Text.clean(file.toString()));
            }
            problems.report("recording", started.problem());
            return started;
        } catch (IOException fault) {
            String problem = "telemetry.record_dir: cannot record to "
                    + Text.clean(recording.folder().toString()) + ": " + Text.clean(FileErrors.text(fault));
            LOG.error(LogFamily.FAILURE, "❌ {}", problem);
            problems.report("recording", problem);
            return null;
        }
    }
}
