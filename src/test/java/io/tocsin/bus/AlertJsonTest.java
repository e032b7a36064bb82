package io.tocsin.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.model.Alert;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.TransitionCause;
import io.tocsin.tracking.json.HistoryJson;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlertJsonTest {
    private static final String FIELDS = "alert_type severity message context timestamp id key cluster node subject"
            + " labels value limit limit_type state stale degraded escalation_level next_escalation_at since fired_at"
            + " acknowledged_at acknowledged_by ack_message ack_expires_at auto_ack resolved_at resolved_because"
            + " resolved_by resolved_value fired_message fired_value updated_at revision rules rule_hash runbook";

    private static JsonObject json(String text) {
        return new JsonObject(text.replace('\'', '"'));
    }

    @Test
    void documentHasEveryField() {
        for (Alert alert : SampleAlerts.all()) {
            assertThat(AlertJson.encode(alert).fieldNames()).contains(FIELDS.split(" "));
        }
        JsonObject pending = AlertJson.encode(SampleAlerts.pending());
        assertThat(pending.getMap())
                .containsEntry("node", null)
                .containsEntry("value", null)
                .containsEntry("acknowledged_by", null)
                .containsEntry("auto_ack", null)
                .containsEntry("resolved_at", null);
        assertThat(pending.getJsonObject("labels")).isEmpty();
        assertThat(pending.getJsonArray("rules")).isEmpty();
    }

    @Test
    void documentHasTheValuesOfTheAlert() {
        JsonObject json = new JsonObject(AlertJson.encode(SampleAlerts.firing()).encode());
        assertThat(json.getMap())
                .containsEntry("key", "main/memory_usage/n1")
                .containsEntry("severity", "critical")
                .containsEntry("state", "firing")
                .containsEntry("limit_type", "max")
                .containsEntry("value", 90.0)
                .containsEntry("escalation_level", 2)
                .containsEntry("timestamp", "2026-11-23T12:00:01.001Z")
                .containsEntry("updated_at", "2026-11-23T12:00:01.001Z")
                .containsEntry("next_escalation_at", "2026-11-23T12:05:00.001Z");
        assertThat(json.getJsonArray("rules").getJsonObject(0))
                .isEqualTo(json("{'name':'memory is above 85 percent','file':'threshold/memory.drl','line':12}"));
    }

    @Test
    void documentSurvivesARoundTrip() {
        for (Alert alert : SampleAlerts.all()) {
            JsonObject json = AlertJson.encode(alert);
            assertThat(AlertJson.decode(json)).isEqualTo(alert);
            assertThat(AlertJson.decode(json.copy())).isEqualTo(alert);
            assertThat(AlertJson.decode(new JsonObject(json.encode()))).isEqualTo(alert);
        }
        assertThatThrownBy(() ->
                        AlertJson.decode(AlertJson.encode(SampleAlerts.firing()).put("state", "burning")))
                .isInstanceOf(InvalidMessage.class)
                .hasMessage("alert.state: expected one of pending, firing, acknowledged, resolved, found \"burning\"");
    }

    @Test
    void acknowledgementsAndEscalationsHaveMessages() {
        assertThat(AlertJson.ack(SampleAlerts.acknowledged()))
                .isEqualTo(json("{'type':'alert_ack','alert_id':'"
                        + SampleAlerts.firing().id()
                        + "','acknowledged_by':'bob','ack_message':'on it','auto_ack':true,"
                        + "'timestamp':'2026-11-23T12:00:00.001Z'}"));
        assertThatThrownBy(() -> AlertJson.ack(SampleAlerts.firing())).isInstanceOf(IllegalArgumentException.class);
        assertThat(HistoryJson.escalation(SampleAlerts.firing(), transition()))
                .isEqualTo(json("{'type':'alert_escalation','original_alert_id':'"
                        + SampleAlerts.firing().id()
                        + "','escalation_level':2,'escalated_to':['oncall'],'escalation_reason':'no answer',"
                        + "'timestamp':'2026-11-23T12:00:00.001Z'}"));
    }

    private static Transition transition() {
        return ModelFixtures.transition(
                SampleAlerts.firing().id(),
                7,
                ChangeKind.ESCALATED,
                SampleAlerts.NOW,
                TransitionCause.DEADLINE,
                "no answer",
                null,
                List.of("oncall"));
    }

    @Test
    void transitionsAndNotificationsAreEncoded() {
        assertThat(HistoryJson.encode(transition()))
                .isEqualTo(json("{'alert_id':'" + SampleAlerts.firing().id()
                        + "','revision':7,'kind':'escalated','at':'2026-11-23T12:00:00.001Z','cause':'deadline',"
                        + "'detail':'no answer','by':null,'to':['oncall']}"));
        Notification notification = new Notification(
                SampleAlerts.firing(),
                "slack",
                ChangeKind.FIRED,
                "memory",
                true,
                SampleAlerts.NOW,
                NotificationState.PENDING,
                null,
                SampleAlerts.NOW.plusSeconds(5),
                List.of(new Notification.Attempt(SampleAlerts.NOW, 12, "retry", "503")));
        assertThat(HistoryJson.encode(notification))
                .isEqualTo(json("{'receiver':'slack','change':'fired','detail':'memory','state':'pending',"
                        + "'state_detail':null,'created_at':'2026-11-23T12:00:00.001Z',"
                        + "'next_attempt_at':'2026-11-23T12:00:05.001Z','revision':7,'attempts':"
                        + "[{'at':'2026-11-23T12:00:00.001Z','took_ms':12,'outcome':'retry','detail':'503'}]}"));
    }

    @Test
    void reasonsContainTheirFacts() {
        StoredFinding because = ModelFixtures.because(
                new RuleRef("node is silent", "absence/node.drl", 3),
                Severity.WARNING,
                "no word",
                Duration.ofSeconds(30),
                Duration.ZERO,
                List.of(ModelFixtures.source("n1", null, SampleAlerts.NOW, true, 2)),
                1);
        assertThat(HistoryJson.encode(because))
                .isEqualTo(json("{'rule':{'name':'node is silent','file':'absence/node.drl','line':3},"
                        + "'severity':'warning','message':'no word','hold_for':'30s','quiet_for':'0s','facts':"
                        + "[{'type':'source','node':'n1','check':null,'last_seen':'2026-11-23T12:00:00.001Z',"
                        + "'silent':true,'observers':2}],'omitted':1}"));
    }
}
