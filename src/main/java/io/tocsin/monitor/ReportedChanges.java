package io.tocsin.monitor;

import io.tocsin.evaluate.NodeNames;
import io.tocsin.evaluate.SessionView;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Change;
import io.tocsin.model.Finding;
import io.tocsin.model.Resolution;
import io.tocsin.model.RuleRef;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.monitor.settle.SettleLoop;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Opens the alerts for a change that a deploy script reports. No reading is behind them, so the report is no sign of life and
 * creates no node. Their findings end at once, and their resolve delay keeps them open, which also holds across a restart.
 */
record ReportedChanges(SessionView session, AlertRegistry alerts, AlertEvidence evidence, SettleLoop settleLoop) {
    private static final RuleRef RULE = new RuleRef("a change is reported", "(built in)", 0);

    /** As long as a reboot. Later alerts name the change whether it is open or not. */
    private static final String OPEN_FOR = "10m";

    /** The result is {@code {cluster, alert_ids, unknown_nodes}}. */
    CommandResult report(Command.ReportChange report, Instant now) {
        Map<AlertKey, Finding> findings = new LinkedHashMap<>();
        for (String name : report.nodes()) {
            Finding finding = Finding.of(Change.REPORTED, nodeOf(name))
                    .change(report.message())
                    .context("reported_by", report.by())
                    .quietFor(OPEN_FOR)
                    .runbook("docs/runbooks/change.md#reported_change");
            findings.put(new AlertKey(report.cluster(), Change.REPORTED, finding.subject()), finding);
        }
        // a rollback two minutes after the deploy is a change of its own
        alerts.end(
                life -> findings.containsKey(life.alert().key()),
                new Signal.Gone(
                        TransitionCause.COMMAND, "another change was reported", null, Resolution.Basis.RECOVERY),
                now);
        findings.values().forEach(finding -> evidence.assume(new ActiveFinding(finding, RULE, List.of(), 0)));
        settleLoop.settle(TransitionCause.COMMAND, now);

        JsonArray ids = new JsonArray();
        JsonArray unknown = new JsonArray();
        findings.forEach((key, finding) -> {
            evidence.report(key.alertType(), key.subject(), null);
            StoredAlert life = alerts.life(key);
            if (life != null) {
                ids.add(life.alert().id());
            }
            if (!session.knowsNode(finding.node())) {
                unknown.add(finding.node());
            }
        });
        settleLoop.settle(TransitionCause.READING, now);
        return new CommandResult(
                null, JsonObject.of("cluster", report.cluster(), "alert_ids", ids, "unknown_nodes", unknown), 0, null);
    }

    /** A script may say {@code web-1} for the node {@code web-1.example.org}, or the other way round. */
    private String nodeOf(String name) {
        NodeNames names = session.sources().names();
        Set<String> meant = session.knowsNode(name) ? Set.of() : names.meant(name);
        return meant.size() == 1 ? meant.iterator().next() : name;
    }
}
