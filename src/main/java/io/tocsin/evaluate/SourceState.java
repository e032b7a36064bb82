package io.tocsin.evaluate;

import io.tocsin.evaluate.UnreadSeries.Row;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Source;
import io.tocsin.sources.SeenSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.kie.api.runtime.rule.FactHandle;

/** What a session knows of a node, or of one check of a node. Instants and durations are milliseconds. */
final class SourceState implements ExpiryWheel.Target {
    final String node;

    /** Null for the node itself. */
    final String check;

    long lastSeen;

    /** The longest time to live among its readings. */
    long ttl;

    /** It does not count as silent before this instant. */
    long graceUntil;

    /** The entry in the expiry wheel that is due at {@link #graceUntil}; null once that has passed. */
    ExpiryWheel.Entry graceEnd;

    int series;

    /** How many of its series are fresh, by the {@link Series.Evidence} of their readings. */
    private int unreached;

    private int answering;
    private int presumed;
    private int heardFrom;

    /** For a node: its unpacked series, linked by {@link Series#previousOfNode}. */
    Series newestSeries;

    /** For a node: the pages with its other series. */
    final List<UnreadPage> pages = new ArrayList<>();

    /** The page that is tried first for another series; may be null. */
    UnreadPage openPage;

    /** The number of series at which {@link VaryingLabels} looks at them again. */
    int checkLabelsAt = VaryingLabels.FEW;

    /** When it last did so because there was no room for another series. */
    long labelsCheckedAt;

    /** How long it must be silent to count as gone, milliseconds; negative if it never does. */
    long goneAfter = -1;

    /** For a node that may be gone: the {@link TransientNodeSettings#id} that says so. */
    int transientNodesId;

    long silentSince;

    /** How many series of checks observe the node from outside. */
    int observers;

    boolean silent;
    boolean heard = true;

    /** When {@link #heard} last turned false; 0 if that was before a restore, or never. */
    long unheardSince;

    /** When it was restored, or came back after it had been {@linkplain #isAway away}; 0 if neither has happened. */
    long backSince;

    /** For a silent node: its labels when it fell silent. */
    Map<String, String> labels = Map.of();

    /** For a node: the labels on which its sources agree. */
    Map<String, String> agreedLabels = Map.of();

    /** For a silent node: until when a silence covers it; null if none does. */
    Instant silencedUntil;

    /** Whether the configuration lists it, so that it stays without having reported. */
    boolean declared;

    /** Whether it is a system that sends alerts, or the heartbeat of one. */
    boolean monitoringSystem;

    /** See {@link Source#heartbeat}. */
    String heartbeat;

    /** For a node: whether it has had a check that is a heartbeat. */
    boolean hasHeartbeat;

    /** For a node: whether it is a machine. */
    final MachineReports usage = new MachineReports();

    boolean reported = true;
    FactHandle handle;

    SourceState(String node, String check) {
        this.node = node;
        this.check = check;
    }

    void link(Series one) {
        one.previousOfNode = newestSeries;
        if (newestSeries != null) {
            newestSeries.nextOfNode = one;
        }
        newestSeries = one;
    }

    void unlink(Series one) {
        if (one.previousOfNode != null) {
            one.previousOfNode.nextOfNode = one.nextOfNode;
        }
        if (one.nextOfNode != null) {
            one.nextOfNode.previousOfNode = one.previousOfNode;
        } else {
            newestSeries = one.previousOfNode;
        }
        one.previousOfNode = null;
        one.nextOfNode = null;
    }

    /** Visits the unpacked series of a node, newest first. */
    void eachUnpacked(Consumer<Series> visitor) {
        for (Series one = newestSeries; one != null; one = one.previousOfNode) {
            visitor.accept(one);
        }
    }

    /** The same, followed by a {@linkplain Series#isCopy copy} of each packed one. */
    void eachSeries(Consumer<Series> visitor) {
        eachUnpacked(visitor);
        packed().map(Row::copy).forEach(visitor);
    }

    /** The packed series of a node. */
    Stream<Row> packed() {
        return UnreadSeries.rows(pages.stream());
    }

    void seen(long at) {
        lastSeen = at;
        reported = true;
    }

    /** Counts a series that has turned fresh, or one less if {@code more} is -1. */
    void count(Series.Evidence evidence, int more) {
        switch (evidence) {
            case NONE -> unreached += more;
            case ANSWERS -> answering += more;
            case PRESUMED -> presumed += more;
            case HEARD -> heardFrom += more;
        }
    }

    /** Whether a plugin that has run counts as heard from the node: no check hears nothing from it. */
    boolean presumesHeard() {
        return unreached + answering == 0;
    }

    /**
     * Whether a fresh series is heard from it.
     *
     * @param inGrace whether checks may have yet to report, so that a presumption ends no silence
     */
    boolean isHeardFrom(boolean inGrace) {
        return heardFrom > 0 || presumed > 0 && presumesHeard() && (heard || !inGrace);
    }

    /** Whether a fresh series says that it answers; {@code inGrace} as for {@link #isHeardFrom}. */
    boolean answers(boolean inGrace) {
        return answering > 0 || isHeardFrom(inGrace);
    }

    /** Whether it has not been heard for longer than a sender that is merely late would be, which is {@code patience}. */
    boolean isAway(long now, long patience) {
        return !heard && now - unheardSince >= patience;
    }

    /** How many observers of its node it stands for: its series, one while none has reported since a restart. */
    int representedObservers() {
        return check == null || !HealthCheck.observes(check) ? 0 : Math.max(1, series);
    }

    /** Whether it is a node, or a check whose silence shows that a Prometheus is gone. */
    boolean tellsOfLoss() {
        return check == null || heartbeat != null || check.equals(LabelSources.REMOTE_SCRAPE);
    }

    /** See {@link Source#machine}. */
    boolean isMachine() {
        return usage.isSteady() && goneAfter < 0;
    }

    Source fact() {
        return new Source(
                node,
                check,
                reported ? Instant.ofEpochMilli(lastSeen) : null,
                silent,
                observers,
                labels,
                heard,
                silent && monitoringSystem,
                isMachine(),
                heartbeat);
    }

    /** Whether a node has its time to report after a restart, so that its labels are not known. */
    boolean awaited() {
        return series == 0 && !silent && agreedLabels.isEmpty();
    }

    /** The labels on which the sources of the node agree, and those that have one value in all its readings that have them. */
    Map<String, String> presentLabels() {
        Map<String, String> common = new HashMap<>(series == 0 ? labels : Map.of());
        Set<String> varying = new HashSet<>();
        BiConsumer<String, String> add = (name, value) -> {
            if (!varying.contains(name) && !value.equals(common.computeIfAbsent(name, any -> value))) {
                varying.add(name);
            }
        };
        eachUnpacked(one -> {
            // the labels of an alert are those of a problem, which may be another node's
            if (!(one.reading instanceof ExternalAlert)) {
                one.reading.labels().forEach(add);
            }
        });
        pages.forEach(page -> page.rows().forEach(row -> page.labels(row).forEach(add)));
        common.keySet().removeAll(varying);
        common.putAll(agreedLabels);
        return common;
    }

    SeenSource stored(NodeLabelTable table) {
        return new SeenSource(
                node,
                check,
                Instant.ofEpochMilli(lastSeen),
                silent,
                ttl,
                transientNodesId,
                check == null
                        ? usage.storedWith(table.stored(node))
                        : monitoringSystem ? SeenSource.heartbeat(heartbeat) : Map.of());
    }

    String name() {
        return Source.name(node, check);
    }
}
