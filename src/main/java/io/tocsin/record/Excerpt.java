package io.tocsin.record;

import io.tocsin.model.Limit;
import io.tocsin.model.Telemetry;
import io.tocsin.oncall.OnCallSettings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A part of a recording, such as the readings behind one alert. Its {@link #bytes} are a recording file of their own.
 *
 * @param header the settings to replay it with
 * @param cluster the monitored cluster of all entries
 * @param from the beginning of the time that was asked for; the entries begin earlier, with the last state before it
 * @param to the end of that time
 * @param entries of lane 0, in spans as {@link ClusterScan} gives them
 */
public record Excerpt(RecordingHeader header, String cluster, Instant from, Instant to, List<RecordingEntry> entries) {
    @Limit("MiB of the readings behind one alert")
    private static final int MAX_MB = 8;

    static final String TOO_LARGE = "the readings take more than " + MAX_MB + " MiB";

    /** The reason for what is missing before the first file. */
    public static final String BEFORE_THE_RECORDING = "the recording does not reach back that far";

    static final String AFTER_THE_RECORDING = "the recording ends there";

    public Excerpt {
        entries = List.copyOf(entries);
    }

    /**
     * A time of which readings are missing.
     *
     * @param reason why, for people
     */
    public record Gap(Instant from, Instant to, String reason) {}

    /** Without readings, for a reason. */
    public static Excerpt empty(String cluster, Instant from, Instant to, String reason) {
        RecordingHeader defaults = new RecordingHeader(
                from,
                1,
                "",
                Duration.ofSeconds(60),
                Duration.ofHours(24),
                1_000_000,
                Duration.ofSeconds(10),
                Set.of("log"),
                Map.of(),
                ZoneOffset.UTC,
                List.of(),
                OnCallSettings.NONE);
        return new Excerpt(defaults, cluster, from, to, List.of(new RecordingEntry.Gap(0, from, 0, 0, reason)));
    }

    /** Whether nothing of its time is recorded. */
    public boolean isEmpty() {
        return entries.stream().noneMatch(RecordingEntry.Opened.class::isInstance);
    }

    /** Its telemetry by the time of receipt. It begins with the newest reading that each series had when the first span began. */
    public List<Telemetry> readings() {
        List<Telemetry> all = new ArrayList<>();
        for (RecordingEntry entry : entries) {
            if (entry instanceof RecordingEntry.Opened opened) {
                Instant known =
                        all.isEmpty() ? Instant.MIN : all.get(all.size() - 1).receivedAt();
                opened.readings().stream()
                        .filter(one -> one.receivedAt().isAfter(known))
                        .forEach(all::add);
            } else if (entry instanceof RecordingEntry.Put put) {
                all.addAll(put.batch());
            }
        }
        all.sort(Comparator.comparing(Telemetry::receivedAt));
        return all;
    }

    /** What is missing between {@link #from} and {@link #to}, in order. */
    public List<Gap> gaps() {
        return gapsBetween(from, to);
    }

    /** What is missing between two instants, in order. */
    public List<Gap> gapsBetween(Instant begin, Instant end) {
        List<Gap> gaps = new ArrayList<>();
        Instant covered = Instant.MIN;
        String reason = BEFORE_THE_RECORDING;
        boolean inSpan = false;
        for (RecordingEntry entry : entries) {
            if (entry instanceof RecordingEntry.Opened && !inSpan) {
                addGap(gaps, latest(covered, begin), entry.at().isBefore(end) ? entry.at() : end, reason);
                inSpan = true;
            }
            if (inSpan) {
                covered = latest(covered, entry.at());
                reason = AFTER_THE_RECORDING;
            }
            if (entry instanceof RecordingEntry.Gap gap) {
                inSpan = false;
                reason = gap.reason();
            }
        }
        addGap(gaps, latest(covered, begin), end, reason);
        return gaps;
    }

    private static void addGap(List<Gap> gaps, Instant from, Instant to, String reason) {
        if (from.isBefore(to)) {
            gaps.add(new Gap(from, to, reason));
        }
    }

    private static Instant latest(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    /**
     * What several members, or a kept excerpt and the recording, have of the same time. Where spans overlap, the one counts that
     * begins later, unless it ends earlier too.
     *
     * @param parts at least one; the first one gives the reason if all are empty
     */
    public static Excerpt join(List<Excerpt> parts) {
        List<List<RecordingEntry>> spans = new ArrayList<>();
        parts.forEach(part -> spans.addAll(part.spans()));
        spans.sort(Comparator.comparing(span -> span.get(0).at()));
        List<RecordingEntry> joined = new ArrayList<>();
        // why the first span begins so late
        parts.stream()
                .filter(part -> !part.isEmpty() && part.entries.get(0) instanceof RecordingEntry.Gap)
                .findFirst()
                .ifPresent(part -> joined.add(part.entries.get(0)));
        Instant covered = Instant.MIN;
        for (List<RecordingEntry> span : spans) {
            Instant begin = span.get(0).at();
            Instant end = span.stream().map(RecordingEntry::at).reduce(begin, Excerpt::latest);
            if (end.isAfter(covered)) {
                if (!begin.isAfter(covered) && ((RecordingEntry.Opened) span.get(0)).continued()) {
                    // the same monitor goes on, and its state came after other entries of that instant
                    joined.removeIf(entry -> entry.at().isAfter(begin)
                            || entry instanceof RecordingEntry.Gap && entry.at().equals(begin));
                    span.stream().filter(entry -> entry.at().isAfter(begin)).forEach(joined::add);
                } else {
                    joined.removeIf(entry -> !entry.at().isBefore(begin) && !(entry instanceof RecordingEntry.Gap)
                            || entry.at().isAfter(begin));
                    joined.addAll(span);
                }
                covered = end;
            }
        }
        Excerpt first =
                parts.stream().filter(part -> !part.isEmpty()).findFirst().orElse(parts.get(0));
        return spans.isEmpty() ? first : new Excerpt(first.header, first.cluster, first.from, first.to, joined);
    }

    /** Each with the gap that ends it, whose time is the span's last and whose reason is the best one known. */
    private List<List<RecordingEntry>> spans() {
        List<List<RecordingEntry>> spans = new ArrayList<>();
        List<RecordingEntry> span = null;
        for (RecordingEntry entry : entries) {
            if (entry instanceof RecordingEntry.Opened) {
                span = new ArrayList<>();
                spans.add(span);
            }
            RecordingEntry last = span == null || span.isEmpty() ? null : span.get(span.size() - 1);
            if (last instanceof RecordingEntry.Gap && entry instanceof RecordingEntry.Gap better) {
                span.set(span.size() - 1, new RecordingEntry.Gap(0, last.at(), 0, 0, better.reason()));
            } else if (span != null) {
                span.add(entry);
            }
        }
        return spans;
    }

    /** The same with a remark after the reason of each gap. */
    public Excerpt withHint(String hint) {
        List<RecordingEntry> all = new ArrayList<>(entries);
        if (!(all.get(0) instanceof RecordingEntry.Gap)) {
            all.add(0, new RecordingEntry.Gap(0, from, 0, 0, BEFORE_THE_RECORDING));
        }
        RecordingEntry last = all.get(all.size() - 1);
        if (!(last instanceof RecordingEntry.Gap) && last.at().isBefore(to)) {
            all.add(new RecordingEntry.Gap(0, last.at(), 0, 0, AFTER_THE_RECORDING));
        }
        all.replaceAll(entry -> entry instanceof RecordingEntry.Gap gap
                ? new RecordingEntry.Gap(0, gap.at(), 0, 0, gap.reason() + "; " + hint)
                : entry);
        return new Excerpt(header, cluster, from, to, all);
    }

    /** As a recording file. What does not fit into {@value #MAX_MB} MiB becomes a gap. */
    public byte[] bytes() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (RecordingFileWriter file = new RecordingFileWriter(out, header)) {
            for (RecordingEntry entry : entries) {
                if (file.size() > (MAX_MB << 20) - (1 << 19)) {
                    file.write(new RecordingEntry.Gap(0, entry.at(), 0, 0, TOO_LARGE));
                    break;
                }
                file.write(entry);
            }
            file.end();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return out.toByteArray();
    }

    /**
     * Reads what {@link #bytes} has written.
     *
     * @throws RecordingException if they are damaged
     */
    public static Excerpt read(byte[] bytes, String cluster, Instant from, Instant to) {
        try (RecordingFileReader reader =
                new RecordingFileReader(Path.of("excerpt"), bytes.length, new ByteArrayInputStream(bytes))) {
            List<RecordingEntry> entries = new ArrayList<>();
            for (List<RecordingEntry> some = reader.next(); some != null; some = reader.next()) {
                entries.addAll(some);
            }
            return new Excerpt(reader.header(), cluster, from, to, entries);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    static boolean mayBeCut(byte[] bytes) {
        return bytes.length > (MAX_MB << 20) - (1 << 19);
    }

    /** As the API gives it: {@code {cluster, from, to, readings, gaps, recording}}, the last being its bytes in Base64. */
    public JsonObject json() {
        byte[] bytes = bytes();
        Excerpt written = mayBeCut(bytes) ? read(bytes, cluster, from, to) : this;
        JsonArray gaps = new JsonArray();
        written.gaps()
                .forEach(gap -> gaps.add(
                        JsonObject.of("from", gap.from.toString(), "to", gap.to.toString(), "reason", gap.reason)));
        return new JsonObject()
                .put("cluster", cluster)
                .put("from", from.toString())
                .put("to", to.toString())
                .put("readings", written.readings().size())
                .put("gaps", gaps)
                .put("recording", Base64.getEncoder().encodeToString(bytes));
    }

    /**
     * Reads what {@link #json} has written.
     *
     * @throws RecordingException if the recording in it is damaged
     */
    public static Excerpt fromJson(JsonObject json) {
        return read(
                Base64.getDecoder().decode(json.getString("recording")),
                json.getString("cluster"),
                Instant.parse(json.getString("from")),
                Instant.parse(json.getString("to")));
    }
}
