package io.tocsin.evaluate;

import io.tocsin.evaluate.routes.RouteTable;
import io.tocsin.labels.LabelSets;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.JobOutput;
import io.tocsin.model.Reading;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The labels of the nodes of a session, by their sources. A source keeps its labels while it does not report, until it is said to
 * be gone or the node has gone on without it for {@code stale_after}.
 *
 * <p>The series of a node are examined again only after some of them began, ended or changed their labels, so a reading of a
 * known series costs nothing here.
 */
public final class NodeLabelTable {
    /** A node is examined at once if one in so many of its series has changed, which bounds the work for each change. */
    private static final int CHANGED_SHARE = 16;

    /** The same during a longer wait. Series turn stale as fast as they once came, and a lane that is behind cannot slow that down. */
    private static final int CHANGED_SHARE_OF_MANY = 2;

    /** How long the examination of other nodes may wait unless they have very many series, milliseconds. */
    private static final long LONGEST_WAIT_MS = 10_000;

    /** After examining more series than this for each millisecond of that wait, it lasts longer, so that a lane keeps up. */
    private static final int SERIES_PER_MS = 10;

    /** With pauses of the lane, a longer wait lasts at most so many times as long. */
    private static final int MOST_WAITS = 3;

    private static final String CHECK_IN = "checkin ";

    /** Stands for all sources of a silent node that a version without this table has stored. */
    private static final String FORMER = "former";

    private final SessionSettings settings;
    private final Function<String, SourceState> states;
    private final Map<String, Node> nodes = new HashMap<>();

    /** The node of each check-in that has labels, by the name of that source. */
    private final Map<String, Node> checkIns = new HashMap<>();

    private final Set<Node> due = new LinkedHashSet<>();
    private final Set<Node> waiting = new LinkedHashSet<>();
    private final Set<String> changed = new LinkedHashSet<>();
    private long waitingUntil;

    /** Whether the nodes that were last examined together had very many series. */
    private boolean waitsLonger;

    /** Pauses postpone the next examination no further than this, because outdated labels may route an alert to nobody. */
    private long waitingAtMostUntil;

    private RouteTable routes = RouteTable.EMPTY;

    /** @param restored whether it is as it was stored; then {@code lastReport} is the time of the restore */
    private record Known(Map<String, String> labels, long lastReport, boolean restored) {}

    private static final class Node {
        final String name;
        final Map<String, Known> sources = new TreeMap<>();

        /** The labels of each source, as of the last {@link #publish}. */
        Map<String, Map<String, String>> stored = Map.of();

        List<Map<String, String>> sets = List.of();
        int changes;
        long relabelledAt;

        /** Whether series were said to be gone since it was examined. */
        boolean lostSeries;

        /** Whether a series has got other labels since it was examined. */
        boolean relabelled;

        Node(String name) {
            this.name = name;
        }
    }

    /** @param states finds a node that has reported; null for another */
    NodeLabelTable(SessionSettings settings, Function<String, SourceState> states) {
        this.settings = settings;
        this.states = states;
    }

    /** The {@linkplain LabelSets label sets} of a node; null if nothing is known about it. */
    public List<Map<String, String>> of(String node) {
        Node known = nodes.get(node);
        return known == null ? null : known.sets;
    }

    /**
     * The label sets that an exception has to fit to apply to a node. Any exception can take a page away, so it must also fit without
     * the labels that {@link #combine} would not trust to mute the node.
     */
    List<Map<String, String>> forExceptions(String name) {
        Node node = nodes.get(name);
        if (node == null || node.stored.size() < 2) {
            return node == null ? List.of() : node.sets;
        }
        Set<Map<String, String>> sets = new LinkedHashSet<>(node.sets);
        List<Map<String, String>> trusted = labelSets(node, (label, value) -> true);
        sets.addAll(trusted.isEmpty() ? List.of(Map.of()) : trusted);
        return List.copyOf(sets);
    }

    /** Goes on with other tables of routes, which decide on the labels that could mute a node. */
    void use(RouteTable other) {
        routes = other;
        nodes.values().forEach(this::combine);
    }

    /** The labels of each source of a node, to be stored. */
    Map<String, Map<String, String>> stored(String node) {
        Node known = nodes.get(node);
        return known == null ? Map.of() : known.stored;
    }

    /** Continues with what was {@link #stored}. */
    void restore(String name, Map<String, Map<String, String>> stored, long now) {
        if (stored.isEmpty()) {
            return;
        }
        Node node = nodes.computeIfAbsent(name, Node::new);
        stored.forEach((source, labels) -> {
            node.sources.put(source, new Known(labels, now, true));
            if (source.startsWith(CHECK_IN)) {
                checkIns.put(source, node);
            }
        });
        publish(node);
        changed.remove(name);
    }

    /** Continues with the labels that a stored alert has of its silent node, if no others were stored. */
    void restoreFormer(String name, Map<String, String> labels, long now) {
        if (stored(name).isEmpty() && !labels.isEmpty()) {
            restore(name, Map.of(FORMER, LabelSources.ofNode(labels)), now);
        }
    }

    /** Notes that a series has other labels. One that does so with each reading has its node examined only now and then. */
    void seriesRelabelled(Series series) {
        Node node = series.node == null ? null : nodes.get(series.node.node);
        if (node != null && series.lastReport >= node.relabelledAt + LONGEST_WAIT_MS) {
            node.relabelledAt = series.lastReport;
            due.add(node);
        } else if (node != null) {
            node.relabelled = true;
            waiting.add(node);
        }
    }

    /** Has the next {@link #update} examine a node that waits for that with changed series; returns whether it is such a one. */
    boolean hurry(String name) {
        Node node = nodes.get(name);
        boolean mayBeOutdated = node != null && waiting.contains(node) && (node.changes > 0 || node.relabelled);
        if (mayBeOutdated) {
            due.add(node);
        }
        return mayBeOutdated;
    }

    /** Notes that a series began, ended, or turned stale or fresh. */
    void seriesChanged(Series series) {
        if (series.node != null) {
            Node node = nodes.computeIfAbsent(series.node.node, Node::new);
            int share = waitsLonger ? CHANGED_SHARE_OF_MANY : CHANGED_SHARE;
            boolean urgent = ++node.changes >= series.node.series / share || series.check != null;
            (urgent ? due : waiting).add(node);
        }
    }

    /** Notes that a series is gone for good: a source that has no other one ends with it. */
    void seriesGone(Series series) {
        Node node = series.node == null ? null : nodes.get(series.node.node);
        if (node != null && !(series.reading instanceof ExternalAlert)) {
            node.lostSeries = true;
        }
    }

    /** Ends the sources of a node that have not reported since the restore, and whose readings would pass a test; returns whether it had any. */
    boolean restoredGone(String name, Predicate<Reading> gone) {
        Node node = nodes.get(name);
        if (node != null
                && node.sources
                        .entrySet()
                        .removeIf(source -> source.getValue().restored
                                && !source.getKey().startsWith(CHECK_IN)
                                && gone.test(readingWith(name, source.getValue().labels)))) {
            publish(node);
            return true;
        }
        return false;
    }

    /** Ends the sources of a node that are health checks of a name. */
    void checkGone(String name, String check) {
        Node node = nodes.get(name);
        if (node != null && node.sources.keySet().removeIf(source -> LabelSources.isCheck(source, check))) {
            publish(node);
        }
    }

    /** Ends the sources of a node that are series of a job; returns whether it had some, and no other source. */
    boolean lastSeriesGone(String name, String job) {
        Node node = nodes.get(name);
        if (node == null || !node.sources.keySet().removeIf(source -> LabelSources.isSeriesOf(source, job))) {
            return false;
        }
        publish(node);
        return node.sources.isEmpty();
    }

    /** The labels of those sources of a node that are health checks of a name. */
    List<Map<String, String>> ofCheck(String name, String check) {
        return stored(name).entrySet().stream()
                .filter(source -> LabelSources.isCheck(source.getKey(), check))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Ends a source at the moment at which its successor is found, so that the node is never without labels. */
    void sourceReplaced(String name, String source) {
        Node node = nodes.get(name);
        if (node != null && node.sources.remove(source) != null) {
            due.add(node);
        }
    }

    private Reading readingWith(String node, Map<String, String> labels) {
        Head head = new Head(settings.cluster(), node, null, null, labels, null, false, null, labels.keySet());
        return new HealthCheck(head, "", null, null, null, null);
    }

    /** Takes the labels of a check-in from a message about it, which is also sent while the job is fine. Ignores other alerts. */
    public void checkIn(ExternalAlert message) {
        String job = message.labels().get(JobOutput.ALERT_TYPE);
        if (job == null || !message.alertType().equals(JobOutput.ALERT_TYPE)) {
            return;
        }
        String source = CHECK_IN + job;
        Map<String, String> labels = LabelSources.ofNode(message.labels());
        Node node =
                labels.isEmpty() || message.node() == null ? null : nodes.computeIfAbsent(message.node(), Node::new);
        Node former = node == null ? checkIns.remove(source) : checkIns.put(source, node);
        if (former != null && former != node) {
            former.sources.remove(source);
            publish(former);
        }
        if (node != null) {
            node.sources.put(source, new Known(labels, message.receivedAt().toEpochMilli(), false));
            publish(node);
        }
    }

    /** Forgets a node that has no series any more. Its check-ins go on. */
    void remove(String name) {
        Node node = nodes.get(name);
        if (node == null) {
            return;
        }
        due.remove(node);
        waiting.remove(node);
        node.sources.keySet().removeIf(source -> !source.startsWith(CHECK_IN));
        if (node.sources.isEmpty()) {
            nodes.remove(name);
        } else {
            publish(node);
        }
    }

    /**
     * Brings the labels up to date; call it before rules fire.
     *
     * @return the nodes whose sources or labels have changed since the last call
     */
    List<String> update(long now) {
        if (now >= waitingUntil && !waiting.isEmpty()) {
            due.addAll(waiting);
            long series = waiting.stream()
                    .map(node -> states.apply(node.name))
                    .mapToLong(state -> state == null ? 0 : state.series)
                    .sum();
            long wait = waitAfter(series);
            waitingUntil = now + wait;
            waitingAtMostUntil = now + MOST_WAITS * wait;
            waitsLonger = wait > LONGEST_WAIT_MS;
        }
        if (!due.isEmpty()) {
            due.forEach(node -> examine(node, now));
            due.clear();
        }
        if (changed.isEmpty()) {
            return List.of();
        }
        List<String> names = List.copyOf(changed);
        changed.clear();
        return names;
    }

    /** How long the next walk through the series of the changed nodes waits after one through so many, milliseconds. */
    static long waitAfter(long series) {
        return Math.max(LONGEST_WAIT_MS, series / SERIES_PER_MS);
    }

    /** Leaves a pause of the lane out of a longer wait. On a starved machine, one examination would otherwise use up the wait for the next. */
    public void paused(Duration pause) {
        if (waitsLonger) {
            waitingUntil = Math.min(waitingUntil + pause.toMillis(), waitingAtMostUntil);
        }
    }

    private void examine(Node node, long now) {
        waiting.remove(node);
        SourceState state = states.apply(node.name);
        if (state == null) {
            return;
        }
        Map<String, LabelSources.Found> found = LabelSources.of(state);
        found.forEach((source, one) -> take(node, source, one, now));
        if (found.values().stream().anyMatch(LabelSources.Found::reported)) {
            node.sources.remove(FORMER);
        }
        long oldest = state.lastSeen - settings.staleAfter().toMillis();
        node.sources.entrySet().removeIf(source -> {
            Known known = source.getValue();
            if (found.containsKey(source.getKey())) {
                return false;
            }
            boolean isCheckIn = source.getKey().startsWith(CHECK_IN);
            if (known.lastReport < oldest || node.lostSeries && !known.restored && !isCheckIn) {
                checkIns.remove(source.getKey(), node);
                return true;
            }
            if (!isCheckIn) {
                waiting.add(node);
            }
            return false;
        });
        node.changes = 0;
        node.lostSeries = false;
        node.relabelled = false;
        publish(node);
    }

    private void take(Node node, String source, LabelSources.Found found, long now) {
        Known known = node.sources.get(source);
        if (known != null && !found.reported()) {
            return;
        }
        if (known != null
                && known.restored
                && !found.declared()
                && now < known.lastReport + settings.defaultTtl().toMillis()) {
            // the first series after a restart may share more labels than all of them do
            waiting.add(node);
        } else if (found.labels() == null) {
            node.sources.remove(source);
        } else {
            node.sources.put(source, new Known(found.labels(), found.lastReport(), !found.reported()));
        }
    }

    private void publish(Node node) {
        Map<String, Map<String, String>> present = new TreeMap<>();
        node.sources.forEach((source, known) -> present.put(source, known.labels));
        if (!present.equals(node.stored)) {
            node.stored = Map.copyOf(present);
            changed.add(node.name);
            combine(node);
        }
    }

    /**
     * A test application that pushes {@code env=test} from a production server must not mute that server. So series give a node such
     * a label only if its other labelled sources have one of that name too.
     */
    private void combine(Node node) {
        List<Map<String, String>> sets = labelSets(node, routes::canMute);
        if (!sets.equals(node.sets)) {
            node.sets = sets;
            changed.add(node.name);
        }
    }

    private static List<Map<String, String>> labelSets(Node node, BiPredicate<String, String> canMute) {
        Map<String, Map<String, String>> given = new TreeMap<>(node.stored);
        given.replaceAll(
                (source, labels) -> LabelSources.isInferred(source) ? harmless(labels, node, canMute) : labels);
        return LabelSets.of(given.values());
    }

    private static Map<String, String> harmless(
            Map<String, String> labels, Node node, BiPredicate<String, String> canMute) {
        Map<String, String> left = new HashMap<>(labels);
        left.entrySet()
                .removeIf(label -> canMute.test(label.getKey(), label.getValue())
                        && node.stored.values().stream()
                                .anyMatch(other -> !other.isEmpty() && !other.containsKey(label.getKey())));
        return Map.copyOf(left);
    }
}
