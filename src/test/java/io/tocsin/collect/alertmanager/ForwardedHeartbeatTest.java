package io.tocsin.collect.alertmanager;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.bus.Decoded;
import io.tocsin.bus.Limits;
import io.tocsin.collect.MappingSettings;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.monitor.SharedRulesFixture;
import io.tocsin.monitor.port.Command;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is paged, with the default rules, when an Alertmanager's webhook repeats a {@code Watchdog} every four hours and reports its end. */
@Slow
class ForwardedHeartbeatTest extends SharedRulesFixture {
    private static final String REPLICA = "prometheus_replica";

    private final AlertPayload payload = new AlertPayload(
            MappingSettings.DEFAULT,
            new SeverityWords(),
            new Limits(100, Duration.ofMinutes(1), Set.of(REPLICA)),
            Set.of("Watchdog"));

    private int second;

    @Override
    public RuleSet rules() throws Exception {
        return shipped();
    }

    @BeforeEach
    void begin() {
        second = 0;
    }

    private static JsonObject watchdog(String status, String host, String label, String value) {
        return JsonObject.of(
                "status",
                status,
                "labels",
                JsonObject.of("alertname", "Watchdog", label, value),
                "generatorURL",
                "http://" + host + ":9090/graph");
    }

    private static JsonObject replica(String status, String host) {
        return watchdog(status, host, REPLICA, host);
    }

    private void post(JsonObject... alerts) {
        JsonObject body = JsonObject.of("externalURL", "http://am:9093", "alerts", new JsonArray(List.of(alerts)));
        Decoded decoded = payload.webhook(body.toBuffer(), at(second));
        assertThat(decoded.rejected()).isEmpty();
        fixture.put(second, decoded.accepted());
    }

    private void pass(int minutes) {
        for (int minute = 0; minute < minutes; minute++) {
            second += 60;
            fixture.put(second, List.of());
        }
    }

    private void restartIf(boolean restart) {
        if (restart) {
            fixture.restart(second);
        }
    }

    private List<String> paged() {
        return fixture.notifications.stream()
                .filter(one -> one.receiver().equals("pagerduty")
                        && one.alert().open()
                        && !one.spared()
                        && !one.addsConsequences())
                .map(one -> one.alert().subject())
                .distinct()
                .toList();
    }

    private void forgetAndWait(String node) {
        fixture.monitor().execute(new Command.Forget(null, node, "ann", null), at(second));
        pass(13 * 60);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void endOfTheOnlyPrometheusPages(boolean restart) {
        post(replica("firing", "a"));
        pass(60);
        restartIf(restart);
        pass(60);
        post(replica("resolved", "a"));
        pass(7);

        assertThat(paged()).containsExactly("a:9090");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void endOfItsFormerLabelsPagesNobody(boolean restart) {
        post(watchdog("firing", "a", "site", "old"));
        pass(60);
        post(watchdog("firing", "a", "site", "new"));
        pass(2);
        restartIf(restart);
        pass(2);
        post(watchdog("resolved", "a", "site", "old"));
        pass(60);
        assertThat(fixture.notifications).isEmpty();

        post(watchdog("resolved", "a", "site", "new"));
        pass(7);
        assertThat(paged()).containsExactly("a:9090");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pairPagesOnlyWhenItsSecondReplicaEnds(boolean restart) {
        post(replica("firing", "a"), replica("firing", "b"));
        pass(60);
        post(replica("resolved", "a"));
        pass(30);
        restartIf(restart);
        pass(30);
        assertThat(paged()).isEmpty();

        post(replica("resolved", "b"));
        pass(7);
        assertThat(paged()).containsExactly("b:9090");
        forgetAndWait("b:9090");
        assertThat(paged()).containsExactly("b:9090");
    }

    @Test
    void pairThatEndsInOneMessageIsOnePage() {
        post(replica("firing", "a"), replica("firing", "b"));
        pass(60);
        post(replica("resolved", "a"), replica("resolved", "b"));
        pass(7);
        assertThat(paged()).containsExactly("a:9090");

        forgetAndWait("a:9090");
        assertThat(paged()).containsExactly("a:9090");
    }

    /** Without a label for the replica, the Alertmanager has one alert for both. It names whichever has sent that last. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pairWithEqualLabelsPagesAtItsOnlyEnd(boolean restart) {
        post(watchdog("firing", "b", "site", "shop"));
        pass(240);
        post(watchdog("firing", "a", "site", "shop"));
        pass(30);
        restartIf(restart);
        pass(30);
        post(watchdog("resolved", "b", "site", "shop"));
        pass(7);
        assertThat(paged()).containsExactly("b:9090");

        restartIf(restart);
        forgetAndWait("b:9090");
        assertThat(paged()).containsExactly("b:9090");
    }
}
