package io.tocsin.monitor.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CommandTest {
    /** Members of earlier versions read these fields, and recordings keep them. */
    @Test
    void jsonIsThatOfReleasedVersions() {
        assertJson(
                PortFixtures.acknowledge("a-1", "ann", "on it", Duration.ofMillis(90_500), "slack"),
                "{'what':'ack','alert_id':'a-1','acknowledged_by':'ann','ack_message':'on it','ack_for':'90500ms','answered_at':'slack'}");
        assertJson(new Command.Resolve("a-1", "ann", null), "{'what':'resolve','alert_id':'a-1','resolved_by':'ann'}");
        assertJson(
                new Command.Forget("main", "n1", "ann", "sold"),
                "{'what':'forget','cluster':'main','node':'n1','forgotten_by':'ann','reason':'sold'}");
        assertJson(
                new Command.HandsOff("a-1", "ann", null), "{'what':'hands_off','alert_id':'a-1','requested_by':'ann'}");
        assertJson(
                new Command.HandsOffNode("main", "n1", "ann", "repair"),
                "{'what':'hands_off','cluster':'main','node':'n1','requested_by':'ann','reason':'repair'}");
        assertJson(
                new Command.RulesVerdict("main", "a.drl", 3, "broken"),
                "{'what':'verdict','cluster':'main','file':'a.drl','line':3,'problem':'broken'}");
        assertJson(
                new Command.MemberProblem("main", "m1/store", "full", false),
                "{'what':'problem','cluster':'main','subject':'m1/store','problem':'full'}");
        assertJson(
                new Command.Acknowledge("a-1", "bot", "", null, null, true, null),
                "{'what':'ack','alert_id':'a-1','acknowledged_by':'bot','ack_message':'','auto_ack':true}");
        assertJson(
                new Command.Acknowledge("a-1", "ann", "", null, null, false, "shop-chat"),
                "{'what':'ack','alert_id':'a-1','acknowledged_by':'ann','ack_message':'','via':'shop-chat'}");
        assertJson(
                new Command.Unacknowledge("a-1", "pagerduty"), "{'what':'unack','alert_id':'a-1','via':'pagerduty'}");
        assertJson(new Command.Expiry(false), "{'what':'silence','counts':false}");
        assertJson(
                new Command.Pause(5000, 9000, 10),
                "{'what':'stood_still','lost_ms':5000,'refused_ms':9000,'next_ms':10}");
        assertJson(new Command.ClockJump(-7), "{'what':'clock_jumped','sum_ms':-7}");
        assertThat(CommandReader.recorded(JsonObject.of("what", "stood_still", "lost_ms", 6000)))
                .isEqualTo(new Command.Pause(Duration.ofSeconds(6)));
    }

    private static void assertJson(Command command, String expected) {
        assertThat(command.json().encode().replace('"', '\'')).isEqualTo(expected);
        assertThat(CommandReader.recorded(new JsonObject(command.json().encode())))
                .isEqualTo(command);
    }
}
