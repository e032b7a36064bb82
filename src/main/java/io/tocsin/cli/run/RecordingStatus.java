package io.tocsin.cli.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.model.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Words for {@code status} how far back the recording of each member reaches. */
final class RecordingStatus {
    private RecordingStatus() {}

    /** A line for each member of {@code GET /api/v1/recordings}; none if the document is missing. */
    static List<String> lines(JsonNode recordings, AnsiStyle ansi, Instant now, ServerTimes times) {
        List<String> lines = new ArrayList<>();
        boolean several = recordings.path("members").size()
                        + recordings.path("unanswered").size()
                > 1;
        for (JsonNode member : recordings.path("members")) {
            lines.add((several ? Json.text(member, "member") + "  " : "") + text(member, ansi, now, times));
        }
        recordings
                .path("unanswered")
                .forEach(name -> lines.add(Text.clean(name.asText()) + "  " + ansi.amber("unknown")));
        return lines;
    }

    private static String text(JsonNode member, AnsiStyle ansi, Instant now, ServerTimes times) {
        List<String> parts = new ArrayList<>();
        if (!member.path("enabled").asBoolean()) {
            parts.add("off; set telemetry.record to true for why-not --at and tune");
        } else if (member.hasNonNull("problem")) {
            parts.add(ansi.red(Json.text(member, "problem")));
        }
        if (member.hasNonNull("from")) {
            Instant from = Instant.parse(Json.text(member, "from"));
            long kept = member.path("kept_alerts").asLong();
            parts.add("reaches back " + AlertTable.span(Duration.between(from, now)) + ", to "
                    + times.minute(from.toString()));
            parts.add(Text.number(Math.ceil(member.path("bytes").asLong() * 10.0 / (1 << 20)) / 10) + " of "
                    + (member.path("limit_bytes").asLong() >> 20) + " MiB"
                    + (kept == 0 ? "" : ", with the readings behind " + Text.counted(kept, "page")));
        }
        return parts.isEmpty() ? "on; nothing is recorded yet" : String.join("  ", parts);
    }
}
