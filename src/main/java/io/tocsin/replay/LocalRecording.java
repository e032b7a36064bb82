package io.tocsin.replay;

import io.tocsin.record.KeptExcerpts;
import io.tocsin.record.Recorder;
import io.tocsin.record.RecordingFolder;
import io.tocsin.record.RecordingSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * The recording of this member. Its files are read also while nothing is recorded. Every method but the accessors blocks.
 *
 * @param recorder null while nothing is recorded
 */
public record LocalRecording(RecordingSettings settings, Recorder recorder) {
    static final String OFF = "recording is off; set telemetry.record to true";

    /** Its files, oldest first. */
    List<Path> files() throws IOException {
        return Files.isDirectory(settings.folder()) ? RecordingFolder.files(settings.folder()) : List.of();
    }

    /** The same, once they hold what has happened up to an instant. */
    List<Path> filesUntil(Instant until) throws IOException {
        if (recorder != null) {
            recorder.awaitWritten(until);
        }
        return files();
    }

    KeptExcerpts kept() {
        return new KeptExcerpts(settings);
    }

    /** Why nothing is recorded at present; null if it is. */
    String whyNotRecording() {
        if (!settings.enabled()) {
            return OFF;
        }
        return recorder == null ? "the recording could not be started; see the log" : recorder.problem();
    }

    /** How far back it reaches, and how much space it takes. */
    JsonObject json() throws IOException {
        List<Path> files = files();
        Instant from = RecordingFolder.begin(files);
        return new JsonObject()
                .put("enabled", settings.enabled())
                .put("problem", settings.enabled() ? whyNotRecording() : null)
                .put("from", from == null ? null : from.toString())
                .put("files", files.size())
                .put("bytes", RecordingFolder.bytes(files) + kept().bytes())
                .put("limit_bytes", (long) settings.totalMb() << 20)
                .put("kept_alerts", kept().ids().size());
    }
}
