package io.tocsin.monitor.readings;

import io.tocsin.evaluate.PutResult;
import io.tocsin.evaluate.RuleFault;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.model.FactScope;
import io.tocsin.model.Reading;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.settle.SettleLoop;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Puts readings into the rule session, and has the alerts follow. A rule that fails on a reading is quarantined. */
public final class SessionInput {
    private final RuleSession session;
    private final AlertRegistry alerts;
    private final SettleLoop settleLoop;
    private final Supplier<Instant> time;

    /** @param time gives the instant up to which the monitor has handled everything */
    public SessionInput(RuleSession session, AlertRegistry alerts, SettleLoop settleLoop, Supplier<Instant> time) {
        this.session = session;
        this.alerts = alerts;
        this.settleLoop = settleLoop;
        this.time = time;
    }

    /** Makes a reading a fact. The loop has to settle afterwards. */
    PutResult take(Reading reading) {
        PutResult result = insert(reading);
        if (result == PutResult.AGAIN) {
            // the batch has two readings of one series: evaluate the first before the second replaces it
            settleReadings();
            result = insert(reading);
        }
        return result;
    }

    private PutResult insert(Reading reading) {
        try {
            return session.put(reading);
        } catch (RuntimeException | StackOverflowError thrown) {
            settleLoop.quarantine(RuleFault.of(thrown));
            return PutResult.TAKEN;
        }
    }

    /** Has the alerts follow the readings that were taken or forgotten. */
    void settleReadings() {
        settleLoop.settle(TransitionCause.READING, time.get());
        session.removal().endForgetting();
    }

    /** Ends the alerts whose series have all been forgotten. */
    void endForgotten(String because) {
        alerts.end(this::isOnlyOnForgotten, new Signal.Gone(TransitionCause.READING, because, null), time.get());
        settleReadings();
    }

    private boolean isOnlyOnForgotten(StoredAlert life) {
        List<String> series = AlertEvidence.facts(life).stream()
                .map(FactScope::seriesOf)
                .filter(Objects::nonNull)
                .toList();
        return !series.isEmpty() && series.stream().allMatch(session.view().lookup()::forgotten);
    }
}
