package io.tocsin.collect.alertmanager;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.Limits;
import io.tocsin.collect.MappingSettings;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Severity;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.notify.NotificationText;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.ZoneOffset;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What people read when Grafana could not judge. The states and reasons are those of its package {@code ngalert}. */
class GrafanaStatesTest {
    private static RuleSet rules;

    private final MonitorFixture fixture = new MonitorFixture(rules);
    private final AlertPayload payload =
            new AlertPayload(MappingSettings.DEFAULT, new SeverityWords(), Limits.DEFAULT, Set.of());

    @BeforeAll
    static void compile() throws Exception {
        rules = MonitorFixture.rules("""
                rule "external"
                when
                    $e : ExternalAlert()
                then
                    insertLogical(Finding.of($e.alertType(), $e).severity($e.severity(), $e.message()).context($e.context()));
                end
                rule "route"
                when
                    $a : Alert()
                then
                    insertLogical(new Route($a.id(), "log"));
                end
                """);
    }

    @AfterAll
    static void discard() {
        rules.close();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private static JsonObject alert(String name, String status, String reason) {
        JsonObject labels = JsonObject.of("alertname", name, "grafana_folder", "Shop");
        if (name.startsWith("Datasource")) {
            labels.put("rulename", "Orders").put("datasource_uid", "c7f2").put("ref_id", "A");
        }
        JsonObject annotations = JsonObject.of("summary", "The shop takes no orders");
        if (reason != null) {
            annotations.put("grafana_state_reason", reason);
        }
        if ((name + reason).contains("Error")) {
            annotations.put("Error", "connection refused");
        }
        return JsonObject.of("status", status, "labels", labels, "annotations", annotations)
                .put("generatorURL", "http://grafana:3000/alerting/grafana/b81d/view");
    }

    private void post(int second, Object... alerts) {
        JsonObject body = JsonObject.of("externalURL", "http://grafana:3000/", "alerts", JsonArray.of(alerts));
        fixture.put(second, payload.grafana(body.toBuffer(), at(second)).accepted());
    }

    private Notification last(String type, ChangeKind change) {
        return fixture.notifications.stream()
                .filter(one -> one.alert().alertType().equals(type) && one.change() == change)
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    private static String text(Notification notification) {
        return String.join("\n", NotificationText.lines(notification, ZoneOffset.UTC));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DatasourceNoData |                  | Grafana has no data for the rule Orders | It cannot tell whether this is so: "The shop
            DatasourceError  |                  | Grafana cannot evaluate the rule Orders | onnection refused. It cannot tell whether
            Orders           | NoData           | Grafana has no data for the rule Orders | It cannot tell whether this is so: "The shop
            Orders           | Error            | Grafana cannot evaluate the rule Orders | onnection refused. It cannot tell whether
            Orders           | NoData, KeepLast | Grafana has no data for the rule Orders | It keeps its last state: "The shop
            Orders           | Error, KeepLast  | Grafana cannot evaluate the rule Orders | It keeps its last state: "The shop
            Orders           |                  | The shop takes no orders                | Orders
            """)
    void titleSaysWhatGrafanaKnowsAndTheAlertStillPages(String name, String reason, String title, String text) {
        post(1, alert(name, "firing", reason));

        Notification page = last(name, ChangeKind.FIRED);
        assertThat(NotificationText.title(page)).isEqualTo(title);
        assertThat(text(page)).contains(text);
        assertThat(page.alert().severity()).isEqualTo(Severity.CRITICAL);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            MissingSeries    | Its series has ended in Grafana
            NoData           | Grafana has no data for its rule
            NoData, KeepLast | Grafana has no data for its rule
            Error            | Grafana cannot evaluate its rule
            Paused           | Its rule was paused in Grafana
            Updated          | Its rule was changed in Grafana
            RuleDeleted      | Its rule was deleted in Grafana
            Archived         | Grafana has ended it with the reason Archived
            """)
    void endWithAReasonIsUnconfirmedAndOthersOfItsRequestAreNot(String reason, String words) {
        post(1, alert("Before", "firing", null), alert("Orders", "firing", null), alert("After", "firing", null));
        post(
                600,
                alert("Before", "resolved", null),
                alert("Orders", "resolved", reason),
                alert("After", "resolved", null));

        Notification end = last("Orders", ChangeKind.RESOLVED);
        assertThat(NotificationText.title(end)).startsWith("Closed unconfirmed");
        assertThat(text(end)).contains(words + ", and nothing has confirmed a repair");
        assertThat(text(last("Before", ChangeKind.RESOLVED))).contains("Back to normal");
        assertThat(text(last("After", ChangeKind.RESOLVED))).contains("Back to normal");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void soItIsIfGrafanaPostsAsToAnAlertmanager(boolean restart) {
        JsonObject alert = alert("Orders", null, null).put("startsAt", at(0).toString());
        for (int second = 60; second <= 180; second += 60) {
            alert.put("endsAt", at(second + 240).toString());
            fixture.put(
                    second,
                    payload.alerts(JsonArray.of(alert).toBuffer(), at(second)).accepted());
        }
        if (restart) {
            fixture.restart(200);
        }
        alert.put("endsAt", at(239).toString()).getJsonObject("annotations").put("grafana_state_reason", "Paused");
        fixture.put(240, payload.alerts(JsonArray.of(alert).toBuffer(), at(240)).accepted());

        assertThat(text(last("Orders", ChangeKind.RESOLVED))).contains("Its rule was paused in Grafana");
    }

    @Test
    void recoveryAfterMissingDataIsARecovery() {
        post(1, alert("Orders", "firing", "NoData"));
        post(600, alert("Orders", "resolved", null));

        assertThat(last("Orders", ChangeKind.RESOLVED).alert().hasEndedUnconfirmed())
                .isFalse();
    }
}
