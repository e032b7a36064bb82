package io.tocsin.monitor.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.platform.json.JsonBinder;
import io.vertx.core.json.JsonObject;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Pins the JSON of what members send to each other, which other releases read and write too. */
class MemberJsonTest {
    @Test
    void notifiedAlertKeepsItsText() {
        String text = """
                {"id":"a","named_as":null,"group":"g","within_ms":30000,"title":"Disk","severity":"CRITICAL",\
                "fired_at":"2026-03-01T10:00:00.120Z","raised_at":"2026-03-02T10:00:00Z","acknowledged":true,\
                "suppressed":false}""";

        assertThat(JsonBinder.encode(JsonBinder.decode(text, NotifiedAlert.class)))
                .isEqualTo(text);
    }

    static Stream<String> commands() {
        return """
                {"what":"ack","alert_id":"a","acknowledged_by":"ann","ack_message":""}
                {"what":"ack","alert_id":"a","acknowledged_by":"ann","ack_message":"","answered_at":"slack"}
                {"what":"team_ack","alert_id":"a","acknowledged_by":"ann","ack_message":"mine","ack_for":"90000ms",\
                "answered_at":"slack","auto_ack":true,"via":"mail","sets_duration":true,"as_of":"2026-03-02T10:00:00Z",\
                "shown_at":"2026-03-01T10:00:00Z"}
                {"what":"withdraw_ack","alert_id":"a","requested_by":"ann","message":"no","given_by":"bob"}
                {"what":"unack","alert_id":"a","via":"pager"}
                {"what":"resolve","alert_id":"a","resolved_by":"ann","answered_at":"slack"}
                {"what":"next_person","alert_id":"a","requested_by":"ann"}
                {"what":"escalate_to","alert_id":"a","requested_by":"ann","to":"db","unless_taken":true}
                {"what":"forget","cluster":"c","node":"n","forgotten_by":"ann","reason":"gone"}
                {"what":"hands_off","alert_id":"a","requested_by":"ann"}
                {"what":"hands_off","cluster":"c","node":"n","requested_by":"ann","reason":"mine"}
                {"what":"change","cluster":"c","nodes":["b","a"],"message":"deploy","reported_by":"ci"}
                {"what":"page","request_id":"r","to":"db","message":"help","requested_by":"ann"}
                {"what":"limited","alert_id":"a","acknowledged_by":"ann","ack_message":"","command":"ack",\
                "account_matchers":[],"for_team":"db"}
                {"what":"limited","alert_id":"a","resolved_by":"ann","command":"resolve","account":"ann",\
                "account_matchers":[["team=\\"db\\""]]}
                {"what":"verdict","cluster":"c","file":"a.drl","line":3,"problem":"wrong"}
                {"what":"problem","cluster":"c","subject":"m/store","problem":"slow","critical":true}
                {"what":"problem","cluster":"c","subject":"m/store"}
                {"what":"recovered","cluster":"c","alert_id":"a","number":0,"outcome":"done","detail":""}
                {"what":"webhook","cluster":"c","webhook":"w","fixed_labels":{},"kind":"end","key":"k","time":null}
                {"what":"silence","counts":false}
                {"what":"stood_still","lost_ms":1,"refused_ms":2,"next_ms":0}
                {"what":"clock_jumped","sum_ms":-5}
                """.lines();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void commandKeepsItsText(String text) {
        assertThat(CommandReader.recorded(new JsonObject(text)).json().encode()).isEqualTo(text);
    }
}
