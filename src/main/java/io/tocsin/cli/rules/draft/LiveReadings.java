package io.tocsin.cli.rules.draft;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.bus.AlertJson;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.ApiOption;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.rules.replay.FileExcerpts;
import io.tocsin.model.Alert;
import io.tocsin.model.Reading;
import io.tocsin.model.Text;
import io.tocsin.record.Excerpt;
import io.tocsin.record.MetricExcerpt;
import io.tocsin.record.ReadingSelection;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingException;
import io.tocsin.record.SlidingExcerpt;
import io.tocsin.replay.Replays;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Fetches the readings for a draft from a running Tocsin. It keeps them, so that the next save asks only for what has come since. */
final class LiveReadings {
    private static final Duration OVERLAP = Duration.ofSeconds(10);

    private final ApiClient api;

    private final Map<String, Kept> kept = new HashMap<>();

    /** The request that was begun before the draft was compiled; null if there is none. */
    private Ahead ahead;

    private record Ahead(
            ReadingSelection selection,
            Duration period,
            List<String> notes,
            CompletableFuture<List<MetricExcerpt>> result) {}

    private record Kept(MetricExcerpt readings, ReadingSelection selection, Duration period, long askedAtNanos) {}

    LiveReadings(ApiClient api) {
        this.api = api;
    }

    /** Begins what {@link #fetch} is likely to be asked next, so that the member reads its recording while this process compiles. */
    void fetchAhead(ReadingSelection selection, Duration period) {
        if (ahead == null) {
            List<String> notes = new ArrayList<>();
            ahead = new Ahead(
                    selection, period, notes, CompletableFuture.supplyAsync(() -> ask(selection, period, notes::add)));
        }
    }

    /** Drops what was fetched ahead and never used, unless it is still on its way. */
    void forgetAhead() {
        ahead = ahead == null || ahead.result.isDone() ? null : ahead;
    }

    /**
     * One excerpt for each cluster. Each costs a pass over the recording, so a cluster without such series gives only its newest readings
     * if another has some.
     *
     * @param period zero for the newest readings
     * @param notes is told of the clusters that cannot be read
     * @throws Exit if none can
     */
    List<MetricExcerpt> fetch(ReadingSelection selection, Duration period, Consumer<String> notes) {
        Ahead begun = ahead;
        ahead = null;
        if (begun == null || !begun.selection.covers(selection) || !begun.period.equals(period)) {
            return ask(selection, period, notes);
        }
        try {
            List<MetricExcerpt> found = begun.result.join();
            begun.notes.forEach(notes);
            return found;
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof Exit exit ? exit : failed;
        }
    }

    private synchronized List<MetricExcerpt> ask(ReadingSelection selection, Duration period, Consumer<String> notes) {
        kept.values().removeIf(one -> !one.selection.covers(selection) || one.period.compareTo(period) < 0);
        List<MetricExcerpt> found = new ArrayList<>();
        Exit refused = null;
        for (JsonNode one : api.get("/api/v1/clusters")) {
            String cluster = one.path("cluster").asText();
            try {
                found.add(
                        kept.containsKey(cluster)
                                ? kept.get(cluster).readings
                                : get(cluster, selection, Duration.ZERO));
            } catch (Exit refusal) {
                refused = refusal;
                notes.accept("cluster " + cluster + " is left out: " + refusal.getMessage());
            }
        }
        if (found.isEmpty()) {
            throw refused != null
                    ? refused
                    : Exit.failure("nothing has reported to " + api.url() + " yet; ./tocsin add HOST watches a server");
        }
        boolean anywhere = found.stream().anyMatch(one -> hasAny(one, selection));
        if (!period.isZero()) {
            found.replaceAll(one -> anywhere && !hasAny(one, selection)
                    ? one
                    : recorded(one.excerpt().cluster(), selection, period));
        }
        return found;
    }

    /** Whether an excerpt has a reading of a selection. */
    static boolean hasAny(MetricExcerpt readings, ReadingSelection selection) {
        return readings.excerpt().entries().stream()
                .anyMatch(entry -> entry instanceof RecordingEntry.Put put
                        ? put.batch().stream().anyMatch(one -> one instanceof Reading && selection.includes(one))
                        : entry instanceof RecordingEntry.Opened opened
                                && opened.readings().stream().anyMatch(selection::includes));
    }

    private MetricExcerpt recorded(String cluster, ReadingSelection selection, Duration period) {
        long now = System.nanoTime();
        Kept before = kept.remove(cluster);
        if (before != null) {
            Duration passed = Duration.ofNanos(now - before.askedAtNanos).plus(OVERLAP);
            MetricExcerpt longer = continued(before.readings, get(cluster, before.selection, passed), before.period);
            if (longer != null) {
                kept.put(cluster, new Kept(longer, before.selection, before.period, now));
                return longer;
            }
        }
        MetricExcerpt readings = get(cluster, selection, period);
        if (readings.recorded()) {
            kept.put(cluster, new Kept(readings, selection, period, now));
        }
        return readings;
    }

    /** Null unless the later part follows the earlier one without a gap. */
    private static MetricExcerpt continued(MetricExcerpt earlier, MetricExcerpt later, Duration period) {
        Excerpt head = earlier.excerpt();
        Excerpt tail = later.excerpt();
        if (!later.recorded()
                || tail.from().isAfter(head.to())
                || !tail.gaps().isEmpty()
                || head.gaps().stream().anyMatch(gap -> gap.to().equals(head.to()))) {
            return null;
        }
        SlidingExcerpt both = new SlidingExcerpt(tail.cluster(), any -> true, FileExcerpts.maxReadings());
        head.entries().forEach(both::add);
        tail.entries().stream().filter(entry -> entry.at().isAfter(head.to())).forEach(both::add);
        return new MetricExcerpt(
                both.excerpt(tail.header(), tail.to().minus(period), tail.to()), later.known(), true, earlier.notes());
    }

    private MetricExcerpt get(String cluster, ReadingSelection selection, Duration period) {
        StringJoiner path = new StringJoiner("&", "/api/v1/clusters/" + ApiClient.encode(cluster) + "/excerpt?", "");
        selection.metrics().forEach(metric -> path.add("metric=" + ApiClient.encode(metric)));
        selection.types().forEach(type -> path.add("type=" + type));
        if (!period.isZero()) {
            path.add("since="
                    + Math.min(
                            period.toSeconds(),
                            Duration.ofDays(Replays.MAX_DAYS).toSeconds()) + "s");
        }
        ApiClient.Response response = api.requestReplayed(path.toString());
        // an unknown path is answered with all that exist
        if (response.status() == 404 && response.body().contains("/api/v1/alerts")) {
            throw Exit.failure(api.url() + " runs a version before 0.4.0, which cannot give its readings to try;"
                    + " upgrade it, or name its folder data/recordings after the draft");
        }
        try {
            return MetricExcerpt.of(new JsonObject(
                    response.status() == 200
                            ? response.body()
                            : api.document(path.toString(), response).toString()));
        } catch (RecordingException | DecodeException unreadable) {
            throw Exit.failure(
                    "the readings from " + api.url() + " cannot be read: " + Text.cut(unreadable.getMessage(), 200));
        }
    }

    /** The alerts that have fired and are open, up to a number. */
    List<Alert> openAlerts(int most) {
        return ApiOption.alerts(api, "&state=firing,acknowledged", most).stream()
                .map(one -> AlertJson.decode(new JsonObject(one.toString())))
                .toList();
    }
}
