package io.tocsin.evaluate;

import io.tocsin.evaluate.Series.Evidence;
import io.tocsin.labels.LabelSets;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Source;
import io.tocsin.model.UnknownImpact;
import io.tocsin.sources.SeenSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.kie.api.runtime.KieSession;

/**
 * The nodes and checks of a session as facts, and which of them are silent: a source is when none of its series is fresh. The
 * checks that connect to a node do not count for it while they hear nothing. One
 * that could not report, as before a start, has a grace period of its time to live first. Facts are updated only when silence
 * or the number of observers changes.
 */
public final class SourceTable {
    /** An alert about very many nodes follows them some seconds late. */
    private static final long GIVEN_UP_MILLIS = 10_000;

    private final SessionSettings settings;
    private final ExpiryWheel expiries;
    private final Map<String, SourceState> sources = new LinkedHashMap<>();
    private final Map<String, Integer> observers = new HashMap<>();
    private final SilentNodeFacts silentNodes = new SilentNodeFacts();
    private final Set<SourceState> changed = new LinkedHashSet<>();
    private final List<String> removed = new ArrayList<>();
    private final Set<SourceState> heartbeats = new LinkedHashSet<>();

    /** Transient nodes that were silent for long enough since the last {@link #drainGone}. */
    private final Set<String> gone = new LinkedHashSet<>();

    /** When a node was last removed as nothing was heard from it for {@code stale_after}, milliseconds since 1970. */
    private long givenUpAt = Long.MIN_VALUE;

    /** One node by its name in lower case. */
    private final Map<String, String> byLowerCase = new HashMap<>();

    /** The nodes whose names differ in letter case only, by their name in lower case. */
    private final Map<String, Set<String>> similar = new TreeMap<>();

    private boolean similarChanged;
    private final NodeNames names = new NodeNames();
    private final NodeLabelTable labels;
    private final KeptAlerts kept;
    private final BehindLabels behind = new BehindLabels(node -> get(node, null) != null);
    private final DependencyFacts dependencies = new DependencyFacts(node -> get(node, null) != null);
    private KieSession session;

    /** The instant at which a silent node counts as gone. */
    private record Departure(SourceState node) implements ExpiryWheel.Target {}

    /** @param series finds a series by its key; null for one that is unknown */
    SourceTable(SessionSettings settings, ExpiryWheel expiries, Function<String, Series> series) {
        this.settings = settings;
        this.expiries = expiries;
        this.labels = new NodeLabelTable(settings, node -> get(node, null));
        this.kept = new KeptAlerts(
                settings,
                node -> get(node, null),
                series,
                this::livingPartner,
                () -> session.getSessionClock().getCurrentTime());
    }

    void attach(KieSession session) {
        this.session = session;
        silentNodes.attach(session);
        dependencies.attach(session);
    }

    void refill() {
        sources.values().forEach(source -> source.handle = session.insert(source.fact()));
        silentNodes.refill();
        dependencies.refill();
    }

    void copyInto(KieSession other) {
        sources.values().forEach(source -> other.insert(source.fact()));
        silentNodes.copyInto(other);
        dependencies.copyInto(other);
    }

    SourceState get(String node, String check) {
        return sources.get(Source.name(node, check));
    }

    /** A node as it stands now, with the exact time at which it was last heard; null if it is unknown. */
    public Source node(String name) {
        SourceState node = get(name, null);
        return node == null ? null : node.fact();
    }

    /** Whether a node is just the address of a system that sends alerts, such as a Grafana, and has no reading of its own. */
    public boolean onlySendsAlerts(String name) {
        SourceState node = get(name, null);
        if (node == null || !node.monitoringSystem || !node.pages.isEmpty()) {
            return false;
        }
        for (Series one = node.newestSeries; one != null; one = one.previousOfNode) {
            if (!(one.reading instanceof ExternalAlert alert && alert.repeatedBy() != null)) {
                return false;
            }
        }
        return true;
    }

    /** Whether {@code telemetry.transient_nodes} lists a node. */
    public boolean isTransient(String name) {
        SourceState node = get(name, null);
        return node != null && node.goneAfter >= 0;
    }

    /** How many nodes are servers. Probed web sites and Tocsin itself count only if such a node is among those that are lost. */
    public int serverCount(Collection<String> lost) {
        return silentNodes.counts().servers(lost.stream().map(node -> get(node, null)));
    }

    /** How many nodes have a label. */
    public int nodesWith(String label, String value) {
        return silentNodes.counts().with(label, value);
    }

    /** What checks the labels {@code behind} of the nodes. */
    public BehindLabels behind() {
        return behind;
    }

    /** What the labels {@code depends_on} of the nodes say. */
    public DependencyFacts dependencies() {
        return dependencies;
    }

    /** The critical alerts that stay open while their nodes are silent. */
    public KeptAlerts kept() {
        return kept;
    }

    /** Adds a node that the configuration lists, before it has reported. */
    void declare(String node, Instant now) {
        SourceState source = new SourceState(node, null);
        source.lastSeen = now.toEpochMilli();
        source.ttl = settings.defaultTtl().toMillis();
        source.declared = true;
        source.reported = false;
        add(source);
        startGrace(source, now);
    }

    /** Adds or updates a source as it was stored; it falls silent unless it reports within its time to live. */
    public void restore(SeenSource stored, Instant now) {
        long lastSeen = stored.lastSeen().toEpochMilli();
        SourceState source = get(stored.node(), stored.check());
        if (source == null) {
            source = add(stored.node(), stored.check(), lastSeen, stored.silent(), stored.ttlMillis());
        } else {
            if (!source.reported || lastSeen > source.lastSeen) {
                source.seen(lastSeen);
            }
            source.ttl = Math.max(source.ttl, stored.ttlMillis());
            if (stored.silent() && !source.answers(true)) {
                set(source, true, false, now.toEpochMilli());
            }
        }
        if (source.check == null) {
            findDeparture(source, one -> one.id() == stored.transientNodesId());
            labels.restore(source.node, source.usage.restore(stored.labels()), now.toEpochMilli());
            takeLabels(source);
            if (source.isMachine()) {
                machineChanged(source);
            }
        } else if (stored.isHeartbeat()) {
            markMonitoringSystem(get(stored.node(), null));
            markMonitoringSystem(source);
            beat(source, stored.partners());
        }
        changed.remove(source);
        source.backSince = now.toEpochMilli();
        startGrace(source, now);
    }

    private SourceState add(String node, String check, long lastSeen, boolean silent, long ttl) {
        SourceState source = new SourceState(node, check);
        source.lastSeen = lastSeen;
        source.silent = silent;
        source.heard = !silent;
        source.ttl = ttl;
        changed.add(source);
        add(source);
        return source;
    }

    private void add(SourceState source) {
        sources.put(source.name(), source);
        if (source.check == null) {
            if (source.silent) {
                silentNodes.add(source);
            }
            source.observers = observers.getOrDefault(source.node, 0);
            names.add(source.node);
            silentNodes.nodeChanged(source);
            source.agreedLabels = agreedLabels(source);
            findDeparture(source, one -> one.matches(source.node, Map.of()));
            String lowerCase = source.node.toLowerCase(Locale.ROOT);
            String other = byLowerCase.putIfAbsent(lowerCase, source.node);
            if (other != null) {
                similar.computeIfAbsent(lowerCase, any -> new TreeSet<>(Set.of(other)))
                        .add(source.node);
                similarChanged = true;
            }
        }
        source.handle = session.insert(source.fact());
        countObservers(source.node, source.representedObservers());
    }

    private void countObservers(String node, int added) {
        if (added == 0) {
            return;
        }
        Integer count = observers.merge(node, added, (a, b) -> a + b == 0 ? null : Integer.valueOf(a + b));
        SourceState observed = get(node, null);
        if (observed != null) {
            observed.observers = count == null ? 0 : count;
            session.update(observed.handle, observed.fact());
        }
    }

    /** Connects a new series with its sources, which are added if need be. */
    void connect(Series series, long ttl) {
        Reading reading = series.reading;
        String node = reporter(reading);
        if (node != null) {
            series.node = connect(node, null, reading, ttl);
            link(series);
            findDeparture(series.node, one -> one.matches(node, reading.labels()));
            if (reading instanceof HealthCheck check) {
                series.check = connect(check.node(), check.checkName(), reading, ttl);
            }
            noteMonitoringSystem(series);
        }
    }

    /** Notes that a series has a new reading, which may make its node a machine, or be a heartbeat. */
    void reported(Series series) {
        if (series.reading instanceof ResourceUsage) {
            if (series.node != null && series.node.usage.count(series)) {
                machineChanged(series.node);
            }
        } else if (series.check != null
                && series.reading instanceof HealthCheck check
                && UnknownImpact.isOfMonitoringSystem(check)) {
            noteMonitoringSystem(series);
            String partners = check.details().get(UnknownImpact.PARTNERS) instanceof String text ? text : "";
            if (!partners.equals(series.check.heartbeat)) {
                changed.add(series.check);
                series.node.backSince = series.lastReport;
            }
            if (HeartbeatEnd.of(check) != null) {
                // the grace period after a start is the ttl of a forwarded beat, which is 12 hours
                series.check.graceUntil = Math.min(series.check.graceUntil, series.expiresAt);
                series.node.graceUntil = Math.min(series.node.graceUntil, series.expiresAt);
            }
            beat(series.check, partners);
        }
    }

    /** The heartbeats of other senders that an end is about. */
    List<Series> alsoEndedBy(HeartbeatEnd end) {
        return heartbeats.stream()
                .flatMap(check -> unpackedOf(check.node).stream().filter(one -> one.check == check))
                .filter(end::alsoEnds)
                .toList();
    }

    /** Keeps the silent partners that a node has outlived from paging in its place, until they beat again. Call it before a person removes the node. */
    public void retirePartners(String node) {
        for (SourceState own : heartbeats) {
            if (own.node.equals(node) && own.heartbeat != null) {
                heartbeats.stream()
                        .filter(other -> other.silent && !other.node.equals(node))
                        .filter(other -> own.heartbeat.equals(other.heartbeat))
                        .filter(other -> !own.silent || other.lastSeen <= own.lastSeen)
                        .forEach(other -> {
                            other.heartbeat = null;
                            changed.add(other);
                            session.update(other.handle, other.fact());
                        });
            }
        }
    }

    private void beat(SourceState check, String partners) {
        check.heartbeat = partners;
        heartbeats.add(check);
        SourceState node = get(check.node, null);
        if (node != null) {
            node.hasHeartbeat = true;
        }
        session.update(check.handle, check.fact());
    }

    /** The monitoring system that goes on beating for a silent one, as its replica or its pod under a new name; otherwise that one itself. */
    private SourceState livingPartner(SourceState sender) {
        return heartbeats.stream()
                .filter(own -> sender.silent && own.node.equals(sender.node) && own.heartbeat != null)
                .flatMap(own -> heartbeats.stream().filter(other -> own.heartbeat.equals(other.heartbeat)))
                .filter(other -> !other.silent)
                .findFirst()
                .map(other -> get(other.node, null))
                .orElse(sender);
    }

    /** Notes that a series has ended or is gone for good. A node whose sender has ended all of its usage is not missed. */
    void ended(Series series) {
        if (series.reading instanceof ResourceUsage && series.node != null) {
            endUsage(series.node);
        }
    }

    /** The same for the series of a node that has not reported since the restore, if its labels show that nothing else has sent for it. */
    void endRestored(String name) {
        SourceState node = get(name, null);
        if (node != null && labels.stored(name).isEmpty()) {
            endUsage(node);
        }
    }

    private void endUsage(SourceState node) {
        if (node.usage.seriesEnded(node)) {
            machineChanged(node);
        }
    }

    private void machineChanged(SourceState node) {
        changed.add(node);
        session.update(node.handle, node.fact());
        if (node.silent) {
            silentNodes.remove(node);
            silentNodes.add(node);
        }
    }

    private void noteMonitoringSystem(Series series) {
        if (UnknownImpact.isOfMonitoringSystem(series.reading)) {
            markMonitoringSystem(series.node);
            markMonitoringSystem(series.check);
        }
    }

    /** Only the mark of a heartbeat is stored; it stands for its node too. */
    private void markMonitoringSystem(SourceState source) {
        if (source != null && !source.monitoringSystem) {
            source.monitoringSystem = true;
            if (source.check != null) {
                changed.add(source);
            }
            if (source.silent) {
                session.update(source.handle, source.fact());
            }
        }
    }

    /**
     * The node that has reported if a reading arrives. For an alert of a monitoring system that is the system, not the node
     * that the alert is about. For the result of a query it is none.
     */
    static String reporter(Reading reading) {
        if (reading.head().isQueried()) {
            return null;
        }
        String repeatedBy = reading instanceof ExternalAlert alert ? alert.repeatedBy() : null;
        return repeatedBy == null ? reading.node() : repeatedBy.isEmpty() ? null : repeatedBy;
    }

    private void findDeparture(SourceState node, Predicate<TransientNodeSettings> which) {
        if (node.goneAfter < 0 && !node.declared && !settings.transientNodes().isEmpty()) {
            settings.transientNodes().stream().filter(which).findFirst().ifPresent(one -> {
                node.goneAfter = one.after().toMillis();
                node.transientNodesId = one.id();
                changed.add(node);
                if (node.usage.isSteady()) {
                    machineChanged(node);
                }
            });
        }
    }

    private void link(Series series) {
        series.node.link(series);
        silentNodes.nodeChanged(series.node);
        labels.seriesChanged(series);
    }

    private void unlink(Series series) {
        series.node.unlink(series);
        silentNodes.nodeChanged(series.node);
        labels.seriesChanged(series);
    }

    private SourceState connect(String node, String check, Reading reading, long ttl) {
        SourceState source = get(node, check);
        if (source == null) {
            long at = reading.receivedAt().toEpochMilli();
            source = add(node, check, at, false, ttl);
            if (Evidence.of(reading) != Evidence.HEARD) {
                extendGrace(source, at + ttl(source));
            }
        }
        int before = source.representedObservers();
        source.series++;
        countObservers(source.node, source.representedObservers() - before);
        source.ttl = Math.max(source.ttl, ttl);
        return source;
    }

    /** Notes that the newest reading of a series has other labels than the one before. */
    void relabelled(Series series) {
        labels.seriesRelabelled(series);
        if (series.node != null) {
            silentNodes.nodeChanged(series.node);
        }
    }

    /** Notes that a series has turned fresh. */
    void fresh(Series series) {
        series.wasFresh = true;
        labels.seriesChanged(series);
        count(series.node, series.evidence, 1, series.lastReport);
        count(series.check, Evidence.HEARD, 1, series.lastReport);
    }

    /** Notes that a series stopped being fresh at an instant. */
    void stale(Series series, long at) {
        // the first reading of the series may be of a version that did not mark heartbeats
        noteMonitoringSystem(series);
        labels.seriesChanged(series);
        count(series.node, series.evidence, -1, at);
        count(series.check, Evidence.HEARD, -1, at);
    }

    /**
     * Notes that the newest reading of a fresh series says something else of its node than the one before.
     *
     * @param validUntil until when that one would have counted, as it does still
     */
    void evidenceChanged(Series series, Evidence before, long validUntil) {
        if (series.node != null && series.evidence != before) {
            if (series.evidence.compareTo(before) < 0) {
                extendGrace(series.node, validUntil);
            }
            series.node.count(before, -1);
            count(series.node, series.evidence, 1, series.lastReport);
        }
    }

    private void count(SourceState source, Evidence evidence, int more, long at) {
        if (source != null) {
            source.count(evidence, more);
            judge(source, at);
        }
    }

    /** Decides whether a source is silent, and whether it is heard. Neither ends in its grace period. */
    private void judge(SourceState source, long at) {
        boolean inGrace = at < source.graceUntil;
        set(
                source,
                !source.answers(inGrace) && (source.silent || !inGrace),
                source.isHeardFrom(inGrace) || source.heard && inGrace,
                at);
    }

    private void set(SourceState source, boolean silent, boolean heard, long at) {
        boolean changes = silent != source.silent;
        if (!changes && heard == source.heard) {
            return;
        }
        if (heard && source.isAway(at, settings.defaultTtl().toMillis())) {
            source.backSince = at;
        } else if (!heard && source.heard) {
            source.unheardSince = at;
        }
        source.silent = silent;
        source.heard = heard;
        if (changes) {
            changed.add(source);
            countSilent(source);
        }
        if (changes && silent) {
            source.usage.fellSilent();
        }
        session.update(source.handle, source.fact());
        if (changes && silent && source.goneAfter == 0) {
            gone.add(source.node);
        } else if (changes && silent) {
            awaitDeparture(source, at);
        }
    }

    private void countSilent(SourceState source) {
        if (source.check != null) {
            return;
        }
        silentNodes.remove(source);
        source.labels = source.silent ? source.presentLabels() : Map.of();
        if (source.silent) {
            silentNodes.add(source);
        }
    }

    /** Restores the labels of a silent node whose readings are not known any more. */
    public void restoreLabels(Source stored) {
        SourceState source = stored.check() == null ? get(stored.node(), null) : null;
        if (source != null && source.silent) {
            labels.restoreFormer(
                    source.node, stored.labels(), session.getSessionClock().getCurrentTime());
            source.agreedLabels = agreedLabels(source);
            silentNodes.nodeChanged(source);
            silentNodes.remove(source);
            Map<String, String> all = new HashMap<>(stored.labels());
            all.putAll(source.labels);
            source.labels = all;
            silentNodes.add(source);
            session.update(source.handle, source.fact());
        }
    }

    /** Restores that nothing was heard from a node although it answered, so that a restart lowers no alert about that. */
    public void restoreUnheard(Source stored) {
        SourceState source = stored.check() == null ? get(stored.node(), null) : null;
        if (source != null && source.heard && !stored.heard() && !stored.silent()) {
            source.heard = false;
            session.update(source.handle, source.fact());
        }
    }

    /** The labels of the nodes. */
    public NodeLabelTable labels() {
        return labels;
    }

    /** Brings the labels of the nodes up to date, before rules fire; returns the nodes for which they have changed. */
    List<String> updateLabels() {
        List<String> relabelled = labels.update(session.getSessionClock().getCurrentTime());
        for (String node : relabelled) {
            SourceState source = get(node, null);
            if (source != null) {
                changed.add(source);
                takeLabels(source);
            }
        }
        dependencies.publish();
        return relabelled;
    }

    private void takeLabels(SourceState node) {
        Map<String, String> agreed = agreedLabels(node);
        behind.put(node.node, agreed);
        dependencies.put(node.node, labels.stored(node.node).values());
        if (node.silent) {
            silentNodes.labelsChanged(node);
        }
        if (!agreed.equals(node.agreedLabels)) {
            node.agreedLabels = agreed;
            silentNodes.nodeChanged(node);
            if (node.silent) {
                countSilent(node);
                session.update(node.handle, node.fact());
            }
        }
    }

    private Map<String, String> agreedLabels(SourceState node) {
        List<Map<String, String>> sets = labels.of(node.node);
        return sets == null ? Map.of() : LabelSets.agreed(sets);
    }

    /**
     * Brings the counts of silent nodes up to date, before rules fire.
     *
     * @param changedAlerts gets the ids of the alerts that are about other nodes from now on
     */
    void countSilentNodes(Collection<String> changedAlerts) {
        silentNodes.update(changedAlerts);
    }

    SilentNodeFacts silentNodes() {
        return silentNodes;
    }

    private void awaitDeparture(SourceState source, long silentSince) {
        if (source.goneAfter >= 0) {
            source.silentSince = silentSince;
            expiries.push(silentSince + source.goneAfter, new Departure(source));
        }
    }

    /** Gives the sources of a series their time to live to report, from an instant on. */
    void startGrace(Series series, Instant now) {
        startGrace(series.node, now);
        startGrace(series.check, now);
    }

    private void startGrace(SourceState source, Instant now) {
        if (source != null) {
            extendGrace(source, now.toEpochMilli() + ttl(source));
            if (source.silent) {
                // it may have reported while nothing was received
                awaitDeparture(source, source.graceUntil);
            }
        }
    }

    /** Postpones silence after an interval in which no source could report, by the length of the interval. */
    public void postponeSilence(Duration outage, Instant end) {
        long begin = end.minus(outage).toEpochMilli();
        for (SourceState source : sources.values()) {
            long silentAt = Math.max(source.graceUntil, source.lastSeen + ttl(source));
            if (silentAt > begin) {
                extendGrace(source, silentAt + outage.toMillis());
            }
        }
    }

    /** Postpones the silence of a reading's sources at least until an instant. */
    public void postponeSilence(Reading reading, Instant until) {
        SourceState node = get(reporter(reading), null);
        SourceState check = reading instanceof HealthCheck one ? get(one.node(), one.checkName()) : null;
        if (node != null) {
            extendGrace(node, until.toEpochMilli());
        }
        if (check != null) {
            extendGrace(check, until.toEpochMilli());
        }
    }

    /** Gives the checks of a node one more round before it counts as silent, as another system has heard it at an instant. */
    void heardElsewhere(String node, long at) {
        SourceState source = get(node, null);
        if (source != null && source.heard) {
            extendGrace(source, at + ttl(source) / 3);
        }
    }

    private long ttl(SourceState source) {
        return Math.max(source.ttl, settings.defaultTtl().toMillis());
    }

    private void extendGrace(SourceState source, long until) {
        if (until > source.graceUntil) {
            source.graceUntil = until;
            if (source.graceEnd != null) {
                expiries.cancel(source.graceEnd);
            }
            source.graceEnd = expiries.push(until, source);
        }
    }

    /** Ends the grace period of a source that is due, and removes it if it has no series and is too old. */
    void expire(SourceState source, long at) {
        if (at >= source.graceUntil) {
            source.graceEnd = null;
        }
        if (sources.get(source.name()) != source || at < source.graceUntil) {
            return;
        }
        judge(source, at);
        long removeAt = source.lastSeen + settings.staleAfter().toMillis();
        if (source.series == 0 && !source.declared) {
            if (removeAt > at) {
                expiries.push(removeAt, source);
            } else if (kept.needsOrAwaits(source)) {
                expiries.push(kept.nextCheck(), source);
            } else {
                remove(source);
            }
        }
    }

    /** Whether a target of the expiry wheel was the departure of a node, which is noted if it is due. */
    boolean depart(ExpiryWheel.Target due, long at) {
        if (!(due instanceof Departure departure)) {
            return false;
        }
        SourceState node = departure.node();
        if (get(node.node, null) == node && node.silent && node.silentSince + node.goneAfter <= at) {
            gone.add(node.node);
        }
        return true;
    }

    /** The transient nodes that were silent for long enough since the last call. */
    public List<String> drainGone() {
        if (gone.isEmpty()) {
            return List.of();
        }
        List<String> nodes = List.copyOf(gone);
        gone.clear();
        return nodes;
    }

    /** Finds known nodes by their other names. */
    public NodeNames names() {
        return names;
    }

    /** Groups of nodes whose names differ in letter case only; null if they are the same as at the last call. */
    public Collection<Set<String>> drainSimilar() {
        if (!similarChanged) {
            return null;
        }
        similarChanged = false;
        return similar.values();
    }

    /** The checks of a node, then the node. */
    List<SourceState> ofNode(String node) {
        return sources.values().stream()
                .filter(source -> source.node.equals(node))
                .sorted(Comparator.comparing(source -> source.check == null))
                .toList();
    }

    /** The series of a node, with copies of the packed ones. */
    List<Series> seriesOf(String node) {
        return collect(node, SourceState::eachSeries);
    }

    /** The series of a node that are not packed, newest first. Its checks and all that rules read are among them. */
    List<Series> unpackedOf(String node) {
        return collect(node, SourceState::eachUnpacked);
    }

    private List<Series> collect(String node, BiConsumer<SourceState, Consumer<Series>> each) {
        List<Series> all = new ArrayList<>();
        SourceState source = get(node, null);
        if (source != null) {
            each.accept(source, all::add);
        }
        return all;
    }

    /**
     * Notes that a series was removed; its sources go with their last one, unless the configuration lists them or an alert keeps them.
     *
     * @param gone whether the series was said to be gone for good, so that no alert keeps its sources
     */
    void disconnect(Series series, boolean gone) {
        disconnect(series.check, series, gone);
        if (series.node != null) {
            unlink(series);
            if (gone || series.node.heard && series.node.lastSeen > series.lastReport) {
                ended(series);
            }
        }
        disconnect(series.node, series, gone);
    }

    private void disconnect(SourceState source, Series removed, boolean gone) {
        if (source == null) {
            return;
        }
        int before = source.representedObservers();
        source.series--;
        countObservers(source.node, source.representedObservers() - before);
        Evidence evidence = source.check == null ? removed.evidence : Evidence.HEARD;
        if (removed.fresh) {
            source.count(evidence, -1);
        }
        if (source.series <= 0 && !source.declared) {
            if (gone || !kept.needsOrAwaits(source)) {
                remove(source);
            } else {
                expiries.push(kept.nextCheck(), source);
            }
        } else if (removed.fresh && evidence != Evidence.NONE) {
            // the source has reported with that series, so it is not silent before the series would have turned stale
            extendGrace(source, removed.expiresAt);
        }
    }

    /** Removes a check without series, and then its node if nothing else is known to report about it. */
    public void removeRestored(String node, String check) {
        SourceState source = get(node, check);
        if (source == null || source.series > 0) {
            return;
        }
        remove(source);
        labels.checkGone(node, check);
        removeIfEmpty(node);
    }

    /** Removes a node that has not reported since the restore, if it was known by nothing but the series of a job. */
    public void removeRestoredOfJob(String node, String job) {
        SourceState machine = get(node, null);
        if (machine != null && machine.series == 0 && labels.lastSeriesGone(node, job)) {
            removeIfEmpty(node);
        }
    }

    private void removeIfEmpty(String node) {
        SourceState machine = get(node, null);
        if (machine != null
                && machine.series == 0
                && !machine.declared
                && ofNode(node).size() == 1) {
            remove(machine);
        }
    }

    void remove(SourceState source) {
        if (sources.remove(source.name()) != null) {
            changed.remove(source);
            heartbeats.remove(source);
            session.delete(source.handle);
            removed.add(source.name());
            if (source.node.indexOf('/') >= 0) {
                // version 0.1.0 stored it under this name
                removed.add(source.check == null ? source.node : source.node + "/" + source.check);
            }
            if (source.check == null) {
                noteIfGivenUp(source);
                silentNodes.forget(source);
                names.remove(source.node);
                labels.remove(source.node);
                behind.put(source.node, Map.of());
                dependencies.put(source.node, List.of());
                forgetCase(source.node);
            }
            countObservers(source.node, -source.representedObservers());
        }
    }

    private void noteIfGivenUp(SourceState node) {
        long now = session.getSessionClock().getCurrentTime();
        if (node.lastSeen + settings.staleAfter().toMillis() <= now) {
            givenUpAt = now;
        }
    }

    /** Whether a node has just been removed as nothing was heard from it for {@code stale_after}. */
    public boolean hasJustGivenUpANode() {
        return session.getSessionClock().getCurrentTime() < givenUpAt + GIVEN_UP_MILLIS;
    }

    private void forgetCase(String node) {
        String lowerCase = node.toLowerCase(Locale.ROOT);
        Set<String> names = similar.get(lowerCase);
        if (names == null) {
            byLowerCase.remove(lowerCase);
            return;
        }
        names.remove(node);
        similarChanged = true;
        byLowerCase.put(lowerCase, names.iterator().next());
        if (names.size() == 1) {
            similar.remove(lowerCase);
        }
    }

    /** The sources that first reported, fell silent or came back since the last call. */
    public List<SeenSource> drainChanged() {
        if (changed.isEmpty()) {
            return List.of();
        }
        List<SeenSource> drained = changed.stream()
                .filter(source -> source.reported)
                .map(source -> source.stored(labels))
                .toList();
        changed.clear();
        return drained;
    }

    /** The names of the sources that were removed since the last call and have not reported again. */
    public List<String> drainRemoved() {
        if (removed.isEmpty()) {
            return List.of();
        }
        List<String> names =
                removed.stream().filter(name -> !sources.containsKey(name)).toList();
        removed.clear();
        return names;
    }

    /** Where each source stands, for {@link #resume}. */
    List<ResumePoint.SourceTimes> times() {
        List<ResumePoint.SourceTimes> all = new ArrayList<>(sources.size());
        sources.forEach((name, source) -> {
            Instant shown = ((Source) session.getObject(source.handle)).lastSeen();
            all.add(new ResumePoint.SourceTimes(
                    name,
                    source.lastSeen,
                    shown == null ? null : shown.toEpochMilli(),
                    source.graceUntil,
                    source.silent,
                    source.silentSince,
                    source.heard,
                    source.labels));
        });
        return all;
    }

    /** Puts a restored source where it stood, without the grace period of a restart. */
    void resume(ResumePoint.SourceTimes times, long now) {
        SourceState source = sources.get(times.name());
        if (source == null) {
            return;
        }
        if (source.graceEnd != null) {
            expiries.cancel(source.graceEnd);
        }
        source.graceUntil = times.graceUntil();
        source.graceEnd = source.graceUntil > now || source.series == 0
                ? expiries.push(Math.max(source.graceUntil, now), source)
                : null;
        if (source.check == null) {
            silentNodes.remove(source);
        }
        source.silent = times.silent();
        source.heard = times.heard();
        source.labels = times.labels();
        if (source.silent && source.check == null) {
            silentNodes.add(source);
            awaitDeparture(source, times.silentSince());
        }
        source.lastSeen = times.shownLastSeen() == null ? times.lastSeen() : times.shownLastSeen();
        session.update(source.handle, source.fact());
        source.lastSeen = times.lastSeen();
    }

    /** The sources that have reported. */
    public List<SeenSource> all() {
        return seenSince(Instant.MIN);
    }

    /** Those that last did so at an instant or later. */
    public List<SeenSource> seenSince(Instant since) {
        return sources.values().stream()
                .filter(source -> source.reported
                        && !Instant.ofEpochMilli(source.lastSeen).isBefore(since))
                .map(source -> source.stored(labels))
                .toList();
    }
}
