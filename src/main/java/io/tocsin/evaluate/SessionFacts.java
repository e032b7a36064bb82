package io.tocsin.evaluate;

import io.tocsin.evaluate.engine.AlphaFilter;
import io.tocsin.evaluate.rules.ReadMetrics;
import io.tocsin.evaluate.tables.ExpectedMetric;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.FailedNode;
import io.tocsin.model.Head;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Metric;
import io.tocsin.model.OverdueEvent;
import io.tocsin.model.Posting;
import io.tocsin.model.Reading;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.Trend;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.kie.api.runtime.KieSession;

/** The facts that go into a session, all but the alerts, and their expiry. */
final class SessionFacts {
    private final SessionSettings settings;
    private final Conclusions conclusions;
    private final AwaitedEvidence evidence;

    /** The key of the cluster health that comes in as a reading. */
    private final String receivedHealth;

    private final ExpiryWheel expiries = new ExpiryWheel();
    private final SeriesMap series;
    private final SourceTable sources;
    private final OutageFacts outages = new OutageFacts();
    private final ListedNodeFacts listedNodes = new ListedNodeFacts();
    private final SessionExceptions exceptions;
    private final VaryingLabels varyingLabels = new VaryingLabels(expiries);

    /** Series that were removed because their node or label is gone; nothing waits for their readings. */
    private final Set<String> forgotten = new HashSet<>();

    /** Restored series that were removed because they go on under another key. */
    private final Set<String> renamed = new HashSet<>();

    /** Series and totals that have ended while only the reasons of restored alerts knew them. */
    private final Set<String> endedUnknown = new HashSet<>();

    private final Set<Series> failedNodes = new LinkedHashSet<>();
    private final FormerSeries formerSeries = new FormerSeries();

    /** By the key of a series that began lately: the restored readings that it continues. */
    private final Map<String, List<Reading>> continued = new HashMap<>();

    private final StateBlocks state;
    private final TrendFacts trends;
    private final EventFacts events;
    private final TimeOfDayFact timeOfDay;
    private final WindowFacts windows;
    /** Whether a rule may notice by its trend that a series has vanished. */
    private boolean keepsEndedTrends;

    private ReadMetrics read;
    private KieSession session;
    private AlphaFilter.InSession readings;

    /** When the first session began, milliseconds since 1970. */
    private long begin;

    private boolean anyReturned;

    SessionFacts(SessionSettings settings, Conclusions conclusions, AwaitedEvidence evidence) {
        this.settings = settings;
        this.conclusions = conclusions;
        this.evidence = evidence;
        this.series = new SeriesMap(settings, expiries);
        this.state = new StateBlocks(settings.staleAfter());
        this.trends = new TrendFacts(state);
        this.receivedHealth = new ClusterHealth(
                        Head.of(settings.cluster(), null, null, null), null, null, null, null, null, null, null)
                .key();
        this.sources = new SourceTable(settings, expiries, series::get);
        this.exceptions = new SessionExceptions(settings.cluster(), series, sources.labels());
        this.timeOfDay = new TimeOfDayFact(settings.zone(), expiries);
        this.windows = new WindowFacts(settings, conclusions, evidence, state, key -> {
            forgotten.add(key);
            conclusions.markKeysOf(key);
            evidence.removed(key);
        });
        this.events = new EventFacts(settings, expiries, windows.limits());
    }

    void attach(KieSession session, RuleSet rules) {
        this.session = session;
        this.readings = rules.alphaFilter(session).in(session, rules.rowFilters(), exceptions::limitsOf);
        session.insert(new ExpectedMetric.Cluster(settings.cluster()));
        sources.attach(session);
        trends.attach(session);
        windows.attach(session, readings);
        events.attach(session);
        outages.attach(session);
        listedNodes.attach(session);
        timeOfDay.attach(session);
    }

    /** Inserts the topology, with each node as a source that has its time to live to report. */
    void begin(Instant now) {
        begin = now.toEpochMilli();
        state.advance(now);
        sources.kept().listenSince(now);
        if (settings.topology() != null) {
            session.insert(settings.topology());
            settings.topology().nodes().forEach(node -> sources.declare(node, now));
        }
    }

    /** Provides the facts that the rules of a set ask for. */
    void use(RuleSet rules, Instant now) {
        read = rules.readMetrics();
        series.use(read);
        exceptions.use(rules.exceptions());
        trends.dropUnwanted(rules, series.unpacked());
        keepsEndedTrends = rules.asksForStaleTrends();
        windows.use(rules, series);
        timeOfDay.use(rules, now.toEpochMilli());
        events.use(rules);
        outages.use(rules);
        sources.silentNodes().use(rules);
    }

    /** Takes the saved state of the previous owner, as far as the rules of a set ask for it. */
    void restore(Map<Integer, byte[]> blocks, RuleSet rules) {
        state.restore(blocks);
        WindowStates.restore(state, windows);
        trends.dropUnwanted(rules, series.unpacked());
    }

    /** Has the state behind a fact saved before all other; whether the fact has such state. */
    boolean saveFirst(Object fact) {
        if (fact instanceof Statistics statistics) {
            return windows.tally(statistics) instanceof PeriodTally tally && state.saveFirst(tally.state);
        }
        Series one = fact instanceof Trend trend ? series.get(trend.key()) : null;
        return one != null && state.saveFirst(one.trend);
    }

    /** Inserts everything into the session that was attached last. */
    void refill() {
        if (settings.topology() != null) {
            session.insert(settings.topology());
        }
        timeOfDay.refill();
        windows.refill();
        events.refill();
        outages.refill();
        listedNodes.refill();
        sources.refill();
        for (Series one : series.unpacked()) {
            readings.insert(one);
            trends.refill(one);
        }
    }

    void copyInto(KieSession other) {
        if (settings.topology() != null) {
            other.insert(settings.topology());
        }
        other.insert(new ExpectedMetric.Cluster(settings.cluster()));
        timeOfDay.copyInto(other);
        windows.copyInto(other);
        events.copyInto(other);
        outages.copyInto(other);
        listedNodes.copyInto(other);
        sources.copyInto(other);
        for (Series one : series.unpacked()) {
            if (!one.unread) {
                other.insert(one.reading);
            }
            trends.copyInto(one, other);
        }
    }

    /** Whether a reading is older than this session and no longer fresh, or the last one of a series that has ended. */
    boolean isHistory(Reading reading, long now) {
        long received = reading.receivedAt().toEpochMilli();
        Duration ttl = Objects.requireNonNullElse(reading.head().ttl(), settings.defaultTtl());
        return reading.ended() || received < begin && received + ttl.toMillis() <= now;
    }

    /** Begins a series with a fresh reading. */
    Series add(Reading reading) {
        Series added = insert(reading);
        added.fresh = true;
        added.updateSources();
        sources.fresh(added);
        sources.reported(added);
        added.expiry = expiries.push(added.expiresAt, added);
        // the labels of an alert are its identity, however many there are
        if (added.node != null && !(reading instanceof ExternalAlert alert && alert.repeatedBy() != null)) {
            varyingLabels.check(added.node, added);
        }
        return added;
    }

    /** Begins a series with a reading that an earlier session has had, as fresh until {@link #expire} says otherwise. */
    Series resume(Reading reading) {
        return resume(
                insert(reading.fresh() ? reading : reading.with(reading.head().fresh(true))));
    }

    private Series resume(Series resumed) {
        resumed.repeated = true;
        resumed.fresh = true;
        sources.fresh(resumed);
        resumed.expiry = expiries.push(resumed.expiresAt, resumed);
        return resumed;
    }

    /**
     * Begins a series with one of the {@link LastingReadings}, which keeps its age.
     *
     * @param isEvidence whether it is behind an open alert, which waits for its series even if the reading is too old
     * @return null if it is too old, no rule reads it any more, or there is no room for its series
     */
    Series restoreLasting(Reading reading, boolean isEvidence, Instant now) {
        series.lasting().restore(reading, Series.hasLongTtl(reading, settings.defaultTtl()));
        boolean fresh = reading.fresh() && !isHistory(reading, now.toEpochMilli());
        boolean tooOld =
                !fresh && !reading.receivedAt().plus(settings.staleAfter()).isAfter(now);
        boolean isRead = !(reading instanceof Metric metric) || read.contains(metric.name());
        if (tooOld && !isEvidence
                || !isRead
                || series.get(reading.key()) != null
                || !settings.limit().acquire()) {
            return null;
        }
        Series one;
        if (!fresh && isEvidence) {
            one = restore(reading, now);
        } else {
            formerSeries.add(reading);
            // its sources have their stored time to report, and a longer one would hide a node that dies meanwhile
            one = insert(reading.with(reading.head().fresh(fresh)), false);
            if (fresh) {
                resume(one);
            } else {
                one.expiry = expiries.push(removalOf(one), one);
            }
        }
        one.hasReturned = true;
        anyReturned = true;
        return one;
    }

    /**
     * Takes the previous owner's copy of a reading that has returned from the store; false for a newer reading. Such a copy shows that
     * there was no time in which nothing was received, so the series needs no time to report.
     */
    boolean takeCopy(Series returned, Reading reading) {
        long received = reading.receivedAt().toEpochMilli();
        boolean isOld =
                received < begin && received <= returned.reading.receivedAt().toEpochMilli();
        if (reading.ended() || !isOld && !reading.equals(returned.reading)) {
            return false;
        }
        returned.isHandedOver = true;
        conclusions.markKeysOf(returned.key);
        return true;
    }

    /** Whether any of the {@link LastingReadings} has returned when the session began. */
    boolean anyReturned() {
        return anyReturned;
    }

    /** When the first session began, milliseconds since 1970. */
    long begin() {
        return begin;
    }

    private Series insert(Reading reading) {
        return insert(reading, true);
    }

    /** @param tellsTtl whether its sources get its time to live, if that is longer than theirs */
    private Series insert(Reading reading, boolean tellsTtl) {
        Series added = new Series(reading.key());
        endedUnknown.remove(added.key);
        added.take(reading, settings.defaultTtl());
        added.use(read);
        added.takeLabels();
        added.repeated = added.lastReport < begin;
        series.markChanged(added);
        // a source keeps the longest time to live that it has had, and a dead node would be reported that much later
        // after every restart
        sources.connect(added, tellsTtl ? added.expiresAt - added.lastReport - Series.overloadMillis(reading) : 0);
        series.add(added);
        if (reading instanceof ExternalAlert alert && alert.failedNode() != null) {
            failedNodes.add(added);
        }
        readings.insert(added);
        return added;
    }

    /** Looks for the cause of too many series at the node of one that was refused. */
    void refused(Reading reading) {
        String node = SourceTable.reporter(reading);
        SourceState source = node == null ? null : sources.get(node, null);
        if (source != null && source.series > 0) {
            varyingLabels.checkFull(source, reading.receivedAt().toEpochMilli());
        }
    }

    /** Removes the restored series that go on as the series of its first reading, until {@link #endForgetting}. */
    void continueFormer(Reading first) {
        List<Series> former = formerSeries.take(first).stream()
                .map(one -> series.get(one.key()))
                .filter(one -> one != null && (!one.fresh || one.lastReport < begin))
                .toList();
        if (!former.isEmpty()) {
            continued.put(first.key(), former.stream().map(Series::newest).toList());
            former.forEach(one -> remove(one, renamed));
        }
    }

    /**
     * Ends a series that is not known under its key: because it was restored under another one, or because there was no room to
     * restore it. Alerts wait for neither.
     */
    void endUnknown(Reading end) {
        continueFormer(end);
        if (evidence.awaits(end.key())) {
            forgotten.add(end.key());
            evidence.removed(end.key());
        }
    }

    /** The restored readings that a series continues which began since the last {@link #endForgetting}. */
    List<Reading> continuedBy(String key) {
        return continued.isEmpty() ? List.of() : continued.getOrDefault(key, List.of());
    }

    /** Begins a series with a stored reading, which is not fresh. */
    Series restore(Reading reading, Instant now) {
        formerSeries.add(reading);
        Series restored = insert(reading.with(reading.head().fresh(false)));
        // readings are stored when an alert changes, their sources more often
        if (restored.node != null) {
            restored.lastReport = Math.max(restored.lastReport, restored.node.lastSeen);
        }
        if (restored.check != null) {
            restored.lastReport = Math.max(restored.lastReport, restored.check.lastSeen);
        }
        // no source tells when a reading without a node, or the result of a query, was last reported
        if (reading.head().node() == null || reading.head().isQueried()) {
            restored.lastReport = Math.max(restored.lastReport, now.toEpochMilli());
        }
        restored.keptUntil = sources.kept().timeToReportEnds(restored.ttlMillis());
        sources.startGrace(restored, now);
        restored.expiry = expiries.push(removalOf(restored), restored);
        return restored;
    }

    /** When a series is removed if it does not report again. */
    private long removalOf(Series one) {
        return lastNews(one) + settings.staleAfter().toMillis();
    }

    /**
     * When a series last reported. If its absence keeps a critical alert open, as that of a degraded array does, each report of its node
     * says that it is still missing. The alert then does not resolve for want of news. Neither does it {@linkplain KeptAlerts while the
     * node is silent}.
     */
    long lastNews(Series one) {
        long last = one.node != null && !one.fresh && conclusions.keepsCriticalAlertOpen(one.key)
                ? Math.max(one.lastReport, one.node.lastSeen)
                : one.lastReport;
        if (one.hasReturned && !one.isHandedOver && !one.fresh && conclusions.misses(one.key)) {
            // the alert waits until its source has had its time to report, and must not lapse before
            last = Math.max(last, begin + one.ttlMillis());
        }
        long staleAfter = settings.staleAfter().toMillis();
        return sources.kept().start(one.key, Math.max(last, one.keptUntil - staleAfter));
    }

    /** Replaces a reading that is not fresh by a newer one that is not either. */
    void renewStale(Series one, Reading reading) {
        one.take(reading.with(reading.head().fresh(false)), settings.defaultTtl());
        series.markChanged(one);
        readings.update(one);
        expiries.cancel(one.expiry);
        one.expiry = expiries.push(removalOf(one), one);
    }

    /** Replaces the reading of a series by a newer one. */
    void renew(Series one, Reading reading) {
        long before = one.expiresAt;
        Series.Evidence evidence = one.evidence;
        one.repeated = true;
        if (one.hasReturned) {
            formerSeries.remove(one.key);
            conclusions.markKeysOf(one.key);
        }
        if (reading instanceof ExternalAlert alert) {
            take(one, alert);
        } else {
            one.take(reading, settings.defaultTtl());
        }
        if (one.takeLabels()) {
            sources.relabelled(one);
            one.exceptions = null;
        } else if (one.node == null || reading instanceof ExternalAlert) {
            // it is not among the series of the node that it names, which follow a change of that node's labels
            one.exceptions = null;
        }
        series.markChanged(one);
        one.updateSources();
        readings.update(one);
        if (!one.fresh || one.expiresAt < before) {
            expiries.cancel(one.expiry);
            one.expiry = expiries.push(one.expiresAt, one);
        }
        if (!one.fresh) {
            one.fresh = true;
            // a reading of the former owner of the cluster does not show that the series still has this key
            if (one.lastReport >= begin) {
                formerSeries.remove(one.key);
            }
            sources.fresh(one);
            conclusions.markKeysOf(one.key);
        } else {
            sources.evidenceChanged(one, evidence, before);
        }
        sources.reported(one);
    }

    /**
     * Continues a series with other labels, unless another series has these already.
     *
     * @param relabelled its newest reading with these labels, or a stand-in if only restored windows or trends know the series
     */
    void relabel(String key, Reading relabelled) {
        Series one = series.unpack(series.get(key));
        if (!key.equals(relabelled.key())) {
            if (series.get(relabelled.key()) != null) {
                return;
            }
            trends.rename(key, one, relabelled);
            formerSeries.remove(key);
            if (one != null) {
                series.rename(one, relabelled.key());
            }
        }
        windows.relabel(key, relabelled);
        if (one != null) {
            readings.delete(one);
            one.changeHead(head -> relabelled.head());
            one.takeLabels();
            one.exceptions = null;
            readings.insert(one);
            series.markChanged(one);
        }
    }

    /** Has the readings and findings of nodes judged again, as other exceptions may apply to their new labels. */
    void reapplyExceptions(List<String> nodes) {
        if (exceptions.table().rows().isEmpty()) {
            return;
        }
        if (!nodes.isEmpty() && exceptions.table().setsLimits()) {
            readings.limitsChanged();
        }
        for (String node : nodes) {
            for (Series one : sources.unpackedOf(node)) {
                if (one.exceptions != null) {
                    one.exceptions = null;
                    readings.update(one);
                }
            }
        }
        Set<String> names = new HashSet<>(nodes);
        conclusions.markSelected(exceptions.table(), names::contains);
    }

    /** Takes the next message of an alert, which may come from another system; a change of its senders is stored. */
    private void take(Series one, ExternalAlert alert) {
        if (!Posting.sendersOf(alert).equals(Posting.sendersOf(one.reading))) {
            conclusions.markKeysOf(one.key);
        }
        if (Objects.equals(SourceTable.reporter(alert), one.node == null ? null : one.node.node)) {
            one.take(alert, settings.defaultTtl());
            return;
        }
        sources.disconnect(one, false);
        one.node = null;
        one.take(alert, settings.defaultTtl());
        sources.connect(one, one.expiresAt - one.lastReport);
        if (one.fresh) {
            sources.fresh(one);
        }
    }

    /** When to call {@link #expire} next, milliseconds since 1970; {@link Long#MAX_VALUE} for never. */
    long nextExpiry() {
        return Math.min(expiries.next(), windows.nextExpiry());
    }

    /** Does all that is due at an instant: readings turn stale, sources silent, and what is too old is removed. */
    void expire(long at) {
        for (ExpiryWheel.Target due = expiries.poll(at); due != null; due = expiries.poll(at)) {
            if (due instanceof Series one) {
                expire(one, at);
            } else if (due instanceof UnreadPage page) {
                series.expire(page, at, one -> expire(one, at));
            } else if (due instanceof SourceState source) {
                sources.expire(source, at);
            } else if (sources.depart(due, at) || varyingLabels.expire(due, at)) {
                continue;
            } else if (due == timeOfDay) {
                timeOfDay.expire(at);
            } else {
                events.expire((EventTrack) due);
            }
        }
        windows.expire(at);
    }

    private void expire(Series one, long at) {
        one.expiry = null;
        long removal = removalOf(one);
        if (one.fresh && one.expiresAt > at) {
            one.expiry = expiries.push(one.expiresAt, one);
        } else if (one.fresh) {
            one.fresh = false;
            one.changeHead(head -> head.fresh(false));
            readings.update(one);
            trends.stale(one);
            windows.stale(one);
            if (one.reading.ended()) {
                withdraw(one);
            }
            sources.stale(one, at);
            conclusions.markKeysOf(one.key);
            one.expiry = expiries.push(Math.max(removal, at), one);
        } else if (removal > at) {
            one.expiry = expiries.push(removal, one);
        } else {
            remove(one);
            evidence.removed(one.key);
        }
    }

    /** Ends a series. Its last reading stays a fact for the rules that ask for it, as long as a stale one would. */
    void end(String key, long now) {
        Series one = series.unpack(series.get(key));
        if (one == null ? !evidence.awaits(key) && !conclusions.hasFindings(key) : one.reading.ended()) {
            return;
        }
        if (one == null) {
            endedUnknown.add(key);
        } else {
            one.changeHead(Head::asEnded);
            series.markChanged(one);
            sources.ended(one);
            if (one.fresh) {
                // before it turns stale, which a total would take for missing data
                windows.end(one);
                one.expiresAt = Math.min(one.expiresAt, now);
                expiries.cancel(one.expiry);
                expire(one, now);
            } else {
                readings.update(one);
                withdraw(one);
            }
        }
        conclusions.markKeysOf(key);
        evidence.removed(key);
    }

    private void withdraw(Series ended) {
        windows.end(ended);
        if (!keepsEndedTrends) {
            trends.withdraw(ended);
        }
    }

    /** Whether a series has ended, or all series of a total. */
    boolean ended(String key) {
        Series one = series.get(key);
        if (one != null) {
            return one.reading.ended();
        }
        Tally group = windows.group(key);
        return group == null || group.members == 0 ? endedUnknown.contains(key) : group.allSeriesEnded();
    }

    private void remove(Series packedOrNot) {
        Series one = series.unpack(packedOrNot);
        series.remove(one);
        failedNodes.remove(one);
        formerSeries.remove(one.key);
        if (one.expiry != null) {
            expiries.cancel(one.expiry);
        }
        settings.limit().release(1);
        readings.delete(one);
        trends.remove(one);
        windows.remove(one, forgotten(one.key) || renamed(one.key));
        sources.disconnect(one, forgotten(one.key));
    }

    /** Removes a node with its checks and series, its events and the count of its recurring alerts. */
    void forget(String node) {
        List<SourceState> all = sources.ofNode(node);
        forget(sources.seriesOf(node));
        // what other systems say of it
        forget(series.unpacked().stream()
                .filter(one -> node.equals(one.reading.node())
                        || one.reading instanceof ExternalAlert alert && node.equals(alert.failedNode()))
                .toList());
        all.forEach(sources::remove);
        events.forget(node);
        windows.forgetNode(node);
        state.removeRestored(saved -> node.equals(saved.node()));
    }

    /** Removes some series; nothing waits for their readings until {@link #endForgetting}. */
    void forget(List<Series> some) {
        some.forEach(one -> remove(one, forgotten));
    }

    private void remove(Series one, Set<String> removed) {
        removed.add(one.key);
        sources.labels().seriesGone(one);
        conclusions.markKeysOf(one.key);
        remove(one);
        evidence.removed(one.key);
    }

    boolean forgotten(String key) {
        return !forgotten.isEmpty() && forgotten.contains(key);
    }

    boolean renamed(String key) {
        return !renamed.isEmpty() && renamed.contains(key);
    }

    void endForgetting() {
        forgotten.clear();
        renamed.clear();
        continued.clear();
    }

    VaryingLabels varyingLabels() {
        return varyingLabels;
    }

    /**
     * Removes those among some facts that are readings without a fresh series, alerts that no one repeats, or silent sources with
     * all their series. An overdue event is no longer waited for. What {@linkplain KeptAlerts keeps another alert open} stays.
     */
    void removeStale(List<Object> facts) {
        for (Object fact : facts) {
            Series one = fact instanceof Reading reading ? series.get(reading.key()) : null;
            if (one != null
                    && (!one.fresh || Posting.isSingle(one.reading))
                    && !sources.kept().needs(one)) {
                remove(one);
            } else if (fact instanceof Source source) {
                removeSilent(sources.get(source.node(), source.check()));
            } else if (fact instanceof Statistics statistics) {
                windows.hideIfStale(statistics);
            } else if (fact instanceof OverdueEvent overdue) {
                events.giveUp(overdue);
            }
        }
    }

    private void removeSilent(SourceState source) {
        if (source == null
                || !source.silent
                || source.declared
                || sources.kept().needs(source)) {
            return;
        }
        List<Series> all = sources.seriesOf(source.node).stream()
                .filter(one -> source.check == null || one.check == source)
                .toList();
        if (all.stream().noneMatch(sources.kept()::needs)) {
            if (source.tellsOfLoss()) {
                sources.retirePartners(source.node);
            }
            all.forEach(this::remove);
            sources.remove(source);
        }
    }

    /** The cluster health that came in as a reading; null if none did. */
    ClusterHealth receivedHealth() {
        Series received = series.get(receivedHealth);
        return received == null ? null : (ClusterHealth) received.reading;
    }

    /** Brings the nodes that the cluster lists as unhealthy up to date. */
    void publishListedNodes() {
        listedNodes.publish(receivedHealth());
    }

    /** The series of the alerts that name a failed node. */
    Collection<Series> failedNodes() {
        return failedNodes;
    }

    /** Notes in each alert about a failed node whether that node has been heard since, or the cluster calls all nodes healthy. */
    void noteReturnedNodes() {
        ClusterHealth report = failedNodes.isEmpty() ? null : receivedHealth();
        boolean allHealthy = report != null
                && report.status() == HealthStatus.HEALTHY
                && report.totalNodes() != null
                && report.totalNodes().equals(report.healthyNodes());
        for (Series one : failedNodes) {
            ExternalAlert alert = (ExternalAlert) one.reading;
            SourceState node = sources.get(alert.failedNode(), null);
            long heard = Math.max(
                    node != null && node.reported ? node.lastSeen : 0,
                    allHealthy && !report.unhealthyNodes().contains(alert.failedNode())
                            ? report.receivedAt().toEpochMilli()
                            : 0);
            if (heard > one.lastReport && !FailedNode.hasReportedAgain(alert)) {
                one.reading = FailedNode.reportedAgain(alert, Instant.ofEpochMilli(heard));
                series.markChanged(one);
                readings.update(one);
                conclusions.markKeysOf(one.key);
            }
        }
    }

    SeriesMap series() {
        return series;
    }

    SessionExceptions exceptions() {
        return exceptions;
    }

    SourceTable sources() {
        return sources;
    }

    StateBlocks state() {
        return state;
    }

    TrendFacts trends() {
        return trends;
    }

    WindowFacts windows() {
        return windows;
    }

    OutageFacts outages() {
        return outages;
    }

    EventFacts events() {
        return events;
    }

    TimeOfDayFact timeOfDay() {
        return timeOfDay;
    }

    KieSession session() {
        return session;
    }
}
