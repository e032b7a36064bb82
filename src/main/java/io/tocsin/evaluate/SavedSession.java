package io.tocsin.evaluate;

import io.tocsin.model.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Saves what of a {@link RuleSession} outlasts a restart or a failover, and puts it back into a new one. */
public final class SavedSession {
    private final RuleSession session;
    private final SessionSettings settings;
    private final SessionFacts facts;
    private final AlertFacts alerts;

    SavedSession(RuleSession session, SessionSettings settings, SessionFacts facts, AlertFacts alerts) {
        this.session = session;
        this.settings = settings;
        this.facts = facts;
        this.alerts = alerts;
    }

    /** Restores a stored reading as stale, unless its series is known. */
    public void restore(Reading reading, Instant now) {
        if (!session.view().lookup().contains(reading.key())
                && facts.series().room().restore(reading)) {
            facts.restore(reading, now);
        }
    }

    /**
     * Restores one of the {@link #lasting} readings with its own age, after {@link #restoreState}; returns whether it is a fact again.
     *
     * @param isEvidence whether it is behind an open alert
     */
    public boolean restoreLasting(Reading reading, boolean isEvidence) {
        Series series = facts.restoreLasting(reading, isEvidence, session.now());
        if (series != null && series.fresh) {
            facts.windows().addReturned(series);
            session.addToTrend(series);
        }
        return series != null;
    }

    /** The readings that outlast a restart. */
    public LastingReadings lasting() {
        return facts.series().lasting();
    }

    /** The events that rules name, which outlast a restart too. */
    public EventFacts events() {
        return facts.events();
    }

    /** Continues the trends, windows and totals that {@link #state} has saved. Call it before the first reading. */
    public void restoreState(Map<Integer, byte[]> blocks) {
        facts.restore(blocks, session.rules());
    }

    /**
     * What {@link #resume} needs.
     *
     * @param withReadings false to leave them out, as there are too many
     */
    public ResumePoint resumePoint(Instant startedAt, boolean expiryEnabled, boolean withReadings) {
        return withReadings
                ? resumePoint(startedAt, expiryEnabled, session.view().readings())
                : new ResumePoint(startedAt, expiryEnabled, List.of(), List.of(), List.of());
    }

    /** The same with some of the newest readings. */
    public ResumePoint resumePoint(Instant startedAt, boolean expiryEnabled, List<Reading> readings) {
        return new ResumePoint(
                startedAt, expiryEnabled, readings, facts.sources().times(), alerts.all());
    }

    /** Goes on where another session stood. Call it after its state and its sources are restored, and before any reading. */
    public void resume(ResumePoint point) {
        long now = session.nowMs();
        facts.state().continueSince(point.startedAt());
        facts.sources().kept().listenSince(point.startedAt());
        for (Reading reading : point.readings()) {
            Duration ttl = Objects.requireNonNullElse(reading.head().ttl(), settings.defaultTtl());
            boolean expires = point.expiryEnabled() && reading.receivedAt().toEpochMilli() + ttl.toMillis() <= now;
            if (!reading.fresh() && !expires) {
                restore(reading, session.now());
            } else if (!session.view().lookup().contains(reading.key())
                    && facts.series().room().restore(reading)) {
                // a stale one goes the way that it went before, which leaves its trend and windows as stale facts
                Series series = facts.resume(reading);
                facts.windows().add(series);
                if (session.rules().wantsTrend(reading.metric())) {
                    facts.trends().add(series, series.reading);
                }
            }
        }
        if (point.expiryEnabled()) {
            facts.expire(now);
        }
        session.nodeUpdates().updateLabels();
        point.sources().forEach(source -> facts.sources().resume(source, now));
    }

    /** Ends {@link #resume} once the open alerts are put. */
    public void resumeAlerts(ResumePoint point) {
        point.alerts().forEach(alerts::show);
    }

    /** The trends, windows and totals, to be saved. */
    public StateBlocks state() {
        return facts.state();
    }

    /** Has the state behind a fact saved before all other; whether there is anything to save. */
    public boolean saveFirst(Object fact) {
        return facts.saveFirst(fact);
    }

    /** Has an alert about silent nodes continue that was open before a restart, though not all labels are known yet. */
    public void restoreSilentNodes(String subject) {
        facts.sources().silentNodes().restore(subject);
    }

    /** Whether it keeps any window or total. Those over a long period outlast their series. */
    public boolean hasWindows() {
        return facts.windows().named().stream().anyMatch(tallies -> !tallies.byId.isEmpty());
    }
}
