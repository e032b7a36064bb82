package io.tocsin.monitor.webhooks;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Finding;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.sources.WebhookAlert;
import io.tocsin.sources.WebhookMessage;
import io.tocsin.tracking.ActiveFinding;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Words the findings under the alerts of webhooks. */
final class WebhookFindings {
    private static final String RUNBOOK = "docs/runbooks/built-in/webhook.md";
    private static final String LATEST = "latest";
    private static final String REFUSED_BODIES = "refused_bodies";
    private static final int LONGEST_LATEST = 200;

    private WebhookFindings() {}

    /** What a sender reports. */
    static ActiveFinding started(AlertKey key, WebhookMessage.Content content) {
        return standing(about(key, content.node(), content.labels())
                .severity(content.severity(), content.message())
                .context("source_url", content.link())
                .context(WebhookAlert.GROUP, content.group())
                .runbook(RUNBOOK));
    }

    /**
     * Counts the keys that have no alert of their own.
     *
     * @param worst the highest severity among them
     * @param count how many there are, in words
     * @param latest the message of the latest one
     */
    static ActiveFinding further(
            AlertKey key, Map<String, String> labels, Severity worst, int listed, String count, String latest) {
        String shown = Text.cut(latest, LONGEST_LATEST);
        return standing(about(key, null, labels)
                .severity(
                        worst,
                        "webhook " + labels.get(WebhookAlert.LABEL) + " has over " + listed + " open alerts: " + count
                                + " counted but not listed, the latest being \"" + shown + '"')
                .context(LATEST, shown)
                .runbook(RUNBOOK + "#further-alerts"));
    }

    /** The latest message that an alert of {@link #further} quotes. */
    static String latestOf(Alert further) {
        return Rules.text(further.symptom().context(), LATEST);
    }

    /** @param open the warning about earlier bodies; null if there is none */
    static ActiveFinding refused(AlertKey key, WebhookMessage refusal, Alert open) {
        long bodies = open == null ? 1 : (long) Rules.num(open.symptom().context(), REFUSED_BODIES) + 1;
        String what = bodies == 1 ? "a body that may have been an alert" : bodies + " bodies that may have been alerts";
        return standing(about(key, null, refusal.fixedLabels())
                .warning("webhook " + refusal.webhook() + " has refused " + what + ": "
                        + refusal.content().message())
                .context(REFUSED_BODIES, bodies)
                .runbook(RUNBOOK + "#a-refused-body"));
    }

    /** What a stored alert says. */
    static ActiveFinding restored(Alert alert) {
        return standing(Finding.ofCluster(alert.alertType(), alert.subject()).keepsOpen(alert));
    }

    private static Finding about(AlertKey key, String node, Map<String, String> labels) {
        return new Finding(
                key.alertType(),
                key.subject(),
                node,
                null,
                null,
                null,
                null,
                null,
                Map.of(),
                labels,
                Duration.ZERO,
                Duration.ZERO,
                null);
    }

    private static ActiveFinding standing(Finding finding) {
        return new ActiveFinding(finding, WebhookAlert.RULE, List.of(), 0);
    }
}
