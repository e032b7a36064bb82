package io.tocsin.monitor.readings;

import io.tocsin.evaluate.RuleSession;
import io.tocsin.evaluate.VaryingLabel;
import io.tocsin.evaluate.tables.SpellingCheck.Misspelling;
import io.tocsin.model.Reading;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.evidence.InternalFindings;
import io.tocsin.monitor.port.Command;
import io.tocsin.tracking.ActiveFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reports what is wrong with the telemetry itself, such as a label that varies or a clock that is off, as Tocsin's own findings. */
public final class TelemetryFindings {
    private final String cluster;
    private final RuleSession session;
    private final AlertEvidence evidence;
    private final LateReadings late;
    private final NodeResolver nodeResolver;
    private final SessionInput input;
    private final Supplier<Instant> time;

    /** How far the clock of this member has jumped, in sum; negative for back. */
    private Duration clockJumps;

    private boolean checksSpellings;

    /** @param time gives the instant up to which the monitor has handled everything */
    public TelemetryFindings(
            String cluster,
            RuleSession session,
            AlertEvidence evidence,
            LateReadings late,
            NodeResolver nodeResolver,
            SessionInput input,
            Supplier<Instant> time) {
        this.cluster = cluster;
        this.session = session;
        this.evidence = evidence;
        this.late = late;
        this.nodeResolver = nodeResolver;
        this.input = input;
        this.time = time;
    }

    /** Adds findings about the names in telemetry: labels that vary or make too many groups, and nodes that differ in letter case only. */
    public void updateNameFindings() {
        session.varyingLabels().drainFound().forEach(this::leaveOut);
        session.varyingLabels().drainEnded().forEach(label -> evidence.labelVaries(label, false));
        Collection<Set<String>> similar = session.view().sources().drainSimilar();
        if (similar != null) {
            evidence.replace(
                    Set.of(InternalFindings.SIMILAR_NODES),
                    similar.stream().map(InternalFindings::similar).toList());
        }
        Map<String, String> limited = session.windowLimits().drainReports();
        if (limited != null) {
            evidence.replace(
                    Set.of(InternalFindings.WINDOW_LIMIT),
                    limited.entrySet().stream()
                            .map(one -> InternalFindings.windowLimit(one.getKey(), one.getValue()))
                            .toList());
        }
        Map<String, String> unstored = session.saved().lasting().drainReachedLimits();
        if (unstored != null) {
            evidence.replace(
                    Set.of(InternalFindings.READING_LIMIT),
                    unstored.entrySet().stream()
                            .map(InternalFindings::readingLimit)
                            .toList());
        }
        reportLabels(
                InternalFindings.BEHIND_LABEL, session.view().sources().behind().drainMistakes(time.get()));
        reportLabels(
                InternalFindings.DEPENDS_ON_LABEL,
                session.view().sources().dependencies().drainMistakes(time.get()));
        List<ActiveFinding> doubts = nodeResolver.drainDoubts();
        if (doubts != null) {
            evidence.replace(Set.of(InternalFindings.DOUBTFUL_NODE), doubts);
        }
        updateSpellings();
    }

    /** Lets {@link #updateSpellings} find something from now on. */
    public void checkSpellings() {
        checksSpellings = true;
    }

    /** Adds a finding for each file with misspelled names. Returns whether the findings may have changed. */
    public boolean updateSpellings() {
        List<Misspelling> rows = checksSpellings ? session.spellings().drain() : null;
        if (rows != null) {
            Map<String, List<Misspelling>> byTable = rows.stream()
                    .sorted(Comparator.comparingInt(Misspelling::line))
                    .collect(Collectors.groupingBy(Misspelling::file));
            evidence.replace(
                    Set.of(InternalFindings.ROW_SPELLING),
                    byTable.values().stream().map(InternalFindings::misspelled).toList());
        }
        return rows != null;
    }

    private void reportLabels(String type, Map<String, String> mistakes) {
        if (mistakes != null) {
            evidence.replace(
                    Set.of(type),
                    mistakes.entrySet().stream()
                            .map(mistake -> InternalFindings.wrongLabel(type, mistake))
                            .toList());
        }
    }

    /** Merges the series that differ only in a label which varies. */
    private void leaveOut(String label, Map<String, VaryingLabel> byKind) {
        Collection<Reading> newest = session.removal().forget(label, byKind);
        byKind.values().forEach(found -> evidence.labelVaries(found, true));
        input.endForgotten("label " + label + " takes a new value in each reading");
        for (Reading reading : newest) {
            if (reading.fresh()) {
                input.take(reading);
            } else {
                session.saved().restore(reading, time.get());
            }
        }
    }

    /** Adds findings about the clocks of nodes that are wrong. */
    public void updateClockFindings() {
        Map<String, Duration> wrong = late.drainWrongClocks();
        if (wrong != null) {
            evidence.replace(
                    InternalFindings.CLOCK_TYPES,
                    ClockFindings.of(cluster, wrong, session.view().nodes().size(), clockJumps));
        }
    }

    /** See {@link Command.ClockJump}. */
    public void clockJumped(Duration sum) {
        clockJumps = sum;
    }
}
