package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.ModelFixtures;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.plan.RemovedReceiver;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.store.StoreFixtures;
import io.tocsin.store.Transaction;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.json.StoredAlertJson;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A row applies in the minutes 0 to 60, 120 to 180 and 240 to 300, and its alert changes in between. */
class LastWordsTest extends SchedulesFixture {
    private static final String TABLE = """
            hours,zone,receivers,escalate
            00:00-01:00; 02:00-03:00; 04:00-05:00,UTC,ann chat pager,never
            ,,nobody,never
            """;

    @BeforeEach
    void startWithAPager() {
        start(TABLE, "chat", "pager");
        fixture.keepIncidents(0, "pager");
    }

    private void announce(double severity) {
        put(1, "app", "n1", "db", severity);
        assertThat(sent(1)).hasSize(3);
    }

    private static List<String> toAll(int minute, String change) {
        return Stream.of("ann-phone", "chat", "pager")
                .map(receiver -> minute + " " + receiver + " " + change + " app")
                .toList();
    }

    private List<String> toPager(int until) {
        return sent(until).stream().filter(one -> one.contains(" pager ")).toList();
    }

    private void silence(int from, int until) {
        Instant start = MonitorFixture.at(from * 60);
        Silence silence = ModelFixtures.silence(
                "work",
                List.of(LabelMatcher.parse("alertname=app")),
                start,
                MonitorFixture.at(until * 60),
                "bob",
                "work",
                start);
        fixture.silence(at(from), SilenceIndex.of(List.of(silence)));
    }

    /** Restarts from the open alerts as 0.3.0 stores them, which drops the key that it does not know. */
    private void takeOverFromThePreviousRelease(int minute) {
        double second = at(minute);
        StoredAlertJson json = new StoredAlertJson();
        List<Transaction.Change> changes = new ArrayList<>();
        for (StoredAlert life : fixture.monitor().registry().openLives()) {
            JsonObject tracking = new JsonObject(json.tracking(life.tracking()));
            assertThat(tracking.remove("last_words")).isNotNull();
            changes.add(new Transaction.Change(
                    new StoredAlert(life.alert(), json.tracking(tracking.encode()), life.because()), List.of(), false));
        }
        fixture.store(StoreFixtures.transaction(
                "default",
                fixture.monitor().epoch(),
                MonitorFixture.at(second),
                changes,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                0));
        fixture.restart(second);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void riseOutsideTheHoursPagesOnceWhenTheyBegin(boolean upgrades) {
        announce(WARNING);
        if (upgrades) {
            takeOverFromThePreviousRelease(30);
        }
        put(70, "app", "n1", "db", CRITICAL);
        fixture.restart(at(80));
        assertThat(sent(310)).isEqualTo(toAll(120, "RAISED"));
    }

    @Test
    void upgradePagesNobodyWhoKnowsTheAlert() {
        announce(CRITICAL);
        takeOverFromThePreviousRelease(30);
        assertThat(sent(310)).isEmpty();
    }

    @Test
    void riseThatIsOverBeforeTheHoursPagesNobody() {
        announce(WARNING);
        put(70, "app", "n1", "db", CRITICAL);
        put(80, "app", "n1", "db", WARNING);
        assertThat(sent(310)).isEmpty();
    }

    @Test
    void acknowledgementThatHasEndedUnderThePreviousReleasePagesWhenTheHoursBegin() {
        announce(CRITICAL);
        ack(10, "app", "ann", null, Duration.ofHours(1));
        sent(10);
        takeOverFromThePreviousRelease(80);
        assertThat(sent(310)).isEqualTo(toAll(120, "ACK_EXPIRED"));
    }

    @Test
    void silenceThatEndsOutsideTheHoursPagesWhenTheyBegin() {
        announce(CRITICAL);
        silence(50, 70);
        sent(50);
        assertThat(sent(310))
                .containsExactly("120 ann-phone ACK_EXPIRED app", "120 chat FIRED app", "120 pager ACK_EXPIRED app");
    }

    @Test
    void threeHundredRisesAreEachToldOnce() {
        for (double severity : List.of(WARNING, CRITICAL)) {
            for (int node = 0; node < 300; node++) {
                put(severity == WARNING ? 1 : 70, "app", "n" + node, "db", severity);
            }
        }
        sent(70);
        assertThat(toPager(310)).hasSize(300).containsOnly("120 pager RAISED app");
    }

    @Test
    void renamedPagerKeepsItsLastWord() {
        announce(CRITICAL);
        ack(10, "app", "ann", null, Duration.ofHours(1));
        sent(80);
        Recipients renamed = new Recipients(Set.of("log", "chat", "duty", "ann-phone"), PEOPLE, List.of());
        Map<String, RemovedReceiver> removed = Map.of("pager", new RemovedReceiver(true, false, Set.of("duty")));
        fixture.reconfigure(
                at(80), renamed, new OutputSettings(Map.of(), Set.of("duty", "pager"), Set.of("duty"), removed));
        fixture.reload(at(81), with(TABLE.replace("pager", "duty")));
        assertThat(sent(310))
                .filteredOn(one -> one.contains(" duty "))
                .containsExactly("80 duty ACKNOWLEDGED app", "120 duty ACK_EXPIRED app");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void incidentThatHasChangedHandsEndsWithItsFirstAlert(boolean upgrades) {
        announce(CRITICAL);
        String incident = fixture.alert("app").id();
        put(2, "server", "n1", "db", CRITICAL);
        assertThat(fixture.alert("server").incidentId()).isEqualTo(incident);
        silence(3, 50);
        if (upgrades) {
            takeOverFromThePreviousRelease(4);
        }
        sent(4);
        put(5, "server", "n1", "db", 0);
        assertThat(fixture.alert("app").incidentId()).isEqualTo(incident);
        put(20, "app", "n1", "db", 0);
        assertThat(toPager(60)).containsExactly("5 pager ACKNOWLEDGED app", "20 pager RESOLVED app");
    }

    @Test
    void nextCauseDoesNotPageThroughAnIncidentThatWasGivenBack() {
        announce(CRITICAL);
        put(2, "server", "n1", "db", CRITICAL);
        put(5, "server", "n1", "db", 0);
        put(6, "server", "n1", "db", CRITICAL);
        assertThat(toPager(6)).endsWith("5 pager ACKNOWLEDGED app", "6 pager FIRED server");
        assertThat(fixture.alert("server").incidentId())
                .isEqualTo(fixture.alert("server").id());
    }
}
