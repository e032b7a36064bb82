package io.tocsin.record;

import io.tocsin.evaluate.ResumePoint;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.SeenSource;
import io.tocsin.sources.SeriesEnd;
import io.tocsin.store.ClusterSnapshot;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Collects the latest entries of one cluster. What is too old or too much is dropped from the beginning, where only the newest reading
 * of each series remains. Recorded alerts and windows are left out, as they are those of other rules. For one thread.
 */
public final class SlidingExcerpt {
    private final String cluster;
    private final Predicate<Telemetry> wanted;
    private final Deque<RecordingEntry> entries = new ArrayDeque<>();

    /** The newest reading of each series before the first entry. */
    private final Map<String, Reading> earlier = new LinkedHashMap<>();

    private List<SeenSource> earlierSources = new ArrayList<>();
    private long maxReadings;
    private long readings;
    private boolean inSpan;
    private boolean lacksSeries;
    private String whyNoEarlier = Excerpt.BEFORE_THE_RECORDING;

    /** The state of the span that is under way before the first entry; null if none is. */
    private RecordingEntry.Opened opening;

    private RecordedSettings settings;
    private Instant begin;

    /** @param maxReadings how many it holds, with those before its first entry */
    public SlidingExcerpt(String cluster, Predicate<Telemetry> wanted, long maxReadings) {
        this.cluster = cluster;
        this.wanted = wanted;
        this.maxReadings = maxReadings;
    }

    /** Takes the next entry of the cluster. Ticks are left out, as a monitor runs each deadline at its own time anyway. */
    public void add(RecordingEntry entry) {
        Instant at = entry.at();
        if (entry instanceof RecordingEntry.Opened opened && !(inSpan && opened.continued())) {
            inSpan = true;
            append(state(
                    opened,
                    at,
                    settingsOf(opened),
                    opened.snapshot().sources(),
                    opened.readings().stream().filter(wanted).toList(),
                    opened.snapshot().readings().stream().filter(wanted).toList()));
        } else if (entry instanceof RecordingEntry.Gap gap) {
            inSpan = false;
            append(new RecordingEntry.Gap(0, at, 0, 0, gap.reason()));
        } else if (inSpan && entry instanceof RecordingEntry.Put put) {
            List<Telemetry> batch = put.batch().stream().filter(wanted).toList();
            if (!batch.isEmpty()) {
                append(new RecordingEntry.Put(0, at, cluster, batch));
            }
        } else if (inSpan && entry instanceof RecordingEntry.Command command) {
            append(new RecordingEntry.Command(0, at, cluster, command.body(), command.key()));
        } else if (inSpan && entry instanceof RecordingEntry.Reconfigured change) {
            append(new RecordingEntry.Reconfigured(0, at, cluster, withoutRules(change.settings())));
        }
    }

    private static RecordedSettings settingsOf(RecordingEntry.Opened opened) {
        return opened.detail() == null ? null : withoutRules(opened.detail().settings());
    }

    private static RecordedSettings withoutRules(RecordedSettings all) {
        return new RecordedSettings("", Map.of(), all.silences(), all.recipients(), all.outputs());
    }

    private RecordingEntry.Opened state(
            RecordingEntry.Opened of,
            Instant at,
            RecordedSettings under,
            List<SeenSource> seen,
            List<Reading> newest,
            List<Reading> lasting) {
        ClusterSnapshot snapshot = new ClusterSnapshot(
                of.snapshot().epoch(), List.of(), Map.of(), seen, List.of(), List.of(), List.of(), 0, List.of());
        ResumePoint recorded = of.detail() == null ? null : of.detail().resume();
        // at a later instant, each source gets time to report as after a restart
        List<ResumePoint.SourceTimes> sources = recorded != null && at.equals(of.at()) ? recorded.sources() : List.of();
        ResumePoint resume =
                newest.isEmpty() && sources.isEmpty() ? null : new ResumePoint(at, true, newest, sources, List.of());
        return new RecordingEntry.Opened(
                0,
                at,
                cluster,
                "",
                snapshot.withReadings(lasting),
                of.continued(),
                Map.of(),
                under == null ? null : new RecordingEntry.Detail(under, Map.of(), resume, true));
    }

    private void append(RecordingEntry entry) {
        entries.add(entry);
        readings += size(entry);
        if (readings + earlier.size() > maxReadings) {
            shrink("the oldest part is left out, as there are more than " + maxReadings + " readings");
        }
    }

    private static int size(RecordingEntry entry) {
        if (entry instanceof RecordingEntry.Opened opened) {
            return opened.readings().size() + opened.snapshot().readings().size();
        }
        return entry instanceof RecordingEntry.Put put ? put.batch().size() : 1;
    }

    private void shrink(String reason) {
        while (readings + earlier.size() > maxReadings && !entries.isEmpty()) {
            dropFirst();
        }
        for (Iterator<Reading> each = earlier.values().iterator(); earlier.size() > maxReadings; each.remove()) {
            each.next();
            lacksSeries = true;
        }
        whyNoEarlier = reason;
    }

    /** Drops the entries before an instant. */
    public void dropBefore(Instant from) {
        while (!entries.isEmpty() && entries.peek().at().isBefore(from)) {
            dropFirst();
        }
    }

    private void dropFirst() {
        RecordingEntry entry = entries.remove();
        readings -= size(entry);
        begin = entry.at();
        if (entry instanceof RecordingEntry.Opened opened) {
            opening = opened;
            settings = settingsOf(opened);
            earlierSources = new ArrayList<>(opened.snapshot().sources());
            earlier.clear();
            opened.snapshot().readings().forEach(this::remember);
            opened.readings().forEach(this::remember);
        } else if (entry instanceof RecordingEntry.Put put) {
            put.batch().forEach(this::remember);
        } else if (entry instanceof RecordingEntry.Reconfigured change) {
            settings = change.settings();
        } else if (entry instanceof RecordingEntry.Gap gap) {
            opening = null;
            whyNoEarlier = gap.reason();
        }
    }

    private void remember(Telemetry one) {
        if (one instanceof ExternalAlert alert && alert.ended()) {
            earlier.remove(alert.key());
        } else if (one instanceof Reading reading) {
            earlier.put(reading.key(), reading);
        } else if (SeriesEnd.of(one) instanceof SeriesEnd.Named end) {
            end.keys().forEach(earlier::remove);
        } else if (one instanceof SystemState state) {
            forget(state);
        }
    }

    /** What was removed before the first entry must not return with the state. A part of a relabelled target is left to expire. */
    private void forget(SystemState state) {
        String type = state.snapshotType();
        Map<String, Object> data = state.stateData();
        Predicate<Reading> ofNode = one -> Objects.equals(one.node(), state.node());
        if (type.equals(SystemState.NODE_GONE)) {
            earlier.values().removeIf(ofNode);
            earlierSources.removeIf(source -> Objects.equals(source.node(), state.node()));
        } else if (type.equals(SystemState.RESULT_GONE) && state.head().isQueried()) {
            earlier.remove(new Metric(state.head(), String.valueOf(data.get(SystemState.QUERY)), 0).key());
        } else if (type.equals(SystemState.SERIES_GONE) && data.get(SystemState.SERIES) instanceof String key) {
            earlier.remove(key);
        } else if (type.equals(SystemState.SERIES_GONE)
                && !state.labels().isEmpty()
                && !data.containsKey(SystemState.FORMER_LABELS)) {
            earlier.values()
                    .removeIf(ofNode.and(one ->
                            one.labels().entrySet().containsAll(state.labels().entrySet())));
        }
    }

    /** What it holds of a time that ends at or after its last entry. */
    public Excerpt excerpt(RecordingHeader header, Instant from, Instant to) {
        dropBefore(from);
        List<RecordingEntry> all = new ArrayList<>();
        if (opening == null ? !(entries.peek() instanceof RecordingEntry.Gap) : begin.isAfter(from)) {
            all.add(new RecordingEntry.Gap(0, from, 0, 0, whyNoEarlier));
        }
        if (opening != null) {
            Instant at = begin.isAfter(from) ? begin : from;
            all.add(state(
                    opening, at, settings, List.copyOf(earlierSources), List.copyOf(earlier.values()), List.of()));
            if (settings == null) {
                // the state of an import or an old recording has no place for readings
                all.add(new RecordingEntry.Put(
                        0,
                        at,
                        cluster,
                        earlier.values().stream()
                                .filter(one -> one.receivedAt()
                                        .plus(Objects.requireNonNullElse(
                                                one.head().ttl(), header.defaultTtl()))
                                        .isAfter(at))
                                .map(Telemetry.class::cast)
                                .toList()));
            }
        }
        all.addAll(entries);
        if (inSpan) {
            all.add(new RecordingEntry.Tick(0, to));
        }
        return new Excerpt(header, cluster, from, to, all);
    }

    /** The same, without as much of its beginning as would not fit into {@link Excerpt#bytes}. */
    public Excerpt fitting(RecordingHeader header, Instant from, Instant to) {
        Excerpt excerpt = excerpt(header, from, to);
        while (maxReadings > 0 && Excerpt.mayBeCut(excerpt.bytes())) {
            maxReadings = (readings + earlier.size()) * 3 / 4;
            shrink("the oldest part is left out, as " + Excerpt.TOO_LARGE);
            excerpt = excerpt(header, from, to);
        }
        return excerpt;
    }

    /** Says so if there was not even room for one reading of each series. */
    public List<String> notes() {
        return lacksSeries
                ? List.of("there are too many series, so all but " + maxReadings + " are left out")
                : List.of();
    }
}
