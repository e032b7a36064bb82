package io.tocsin.monitor.readings;

import io.tocsin.evaluate.SessionView;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.evidence.InternalFindings;
import io.tocsin.tracking.ActiveFinding;

/** Raises a built-in alert for a failed query server that no rule raises one for, as nothing can alert on its results meanwhile. */
final class FailedQueryServers {
    private FailedQueryServers() {}

    /** Whether a message says that a server fails, or that it answers again. No other alert about queries is critical. */
    static boolean isReport(Telemetry message) {
        return message instanceof ExternalAlert alert
                && alert.head().isQueried()
                && alert.severity() == Severity.CRITICAL;
    }

    /** Sets or removes the built-in finding, once the rules have seen a report. */
    static void review(ExternalAlert report, SessionView session, AlertEvidence evidence) {
        ActiveFinding builtIn = InternalFindings.failedQueryServer(report);
        boolean unraised = session.lookup().reading(report.key()) instanceof ExternalAlert present
                && !present.ended()
                && !session.isEvidence(report.key());
        evidence.report(InternalFindings.MEMBER_PROBLEM, builtIn.finding().subject(), unraised ? builtIn : null);
    }
}
