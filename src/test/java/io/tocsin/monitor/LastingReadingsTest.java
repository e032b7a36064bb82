package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.AlertState;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Total;
import io.tocsin.model.Window;
import io.tocsin.sources.SeriesEnd;
import io.tocsin.store.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A reading with a long time to live outlasts a restart as a fact, and as nothing more. */
class LastingReadingsTest extends SharedRulesFixture {
    private static final int HOUR = 3600;
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration TWO_HOURS = Duration.ofHours(2);
    private static final Duration DAY = Duration.ofDays(1);

    static final String RULES = """
            rule "errors outside a deploy"
            when
                $m : Metric(name == "errors", value > 0, fresh, $n : node)
                not Metric(name == "deploying", value > 0, fresh, node == $n)
            then insertLogical(Finding.of("errors", $m).critical("errors")); end
            rule "the quota is exceeded"
            when
                Metric(name == "quota", $q : value, $n : node)
                $m : Metric(name == "used", value > $q, fresh, node == $n)
            then insertLogical(Finding.of("quota", $m).critical("exceeded")); end
            rule "the backup is missing" when $m : Metric(name == "backup", !fresh, !ended)
            then insertLogical(Finding.of("backup", $m).warning("missing")); end
            rule "many retries" when $w : Window(metric == "retry", over == "1h", count > 2)
            then insertLogical(Finding.of("retries", $w).warning("many")); end
            rule "much stock" when $t : Total(metric == "stock", sum > 100)
            then insertLogical(Finding.of("stock", $t).warning("much")); end
            """;

    private static final String MORE = """
            rule "a worn part is in use" when $m : Metric(name == "worn", value > 0) exists Metric(name == "running")
            then insertLogical(Finding.of("worn", $m).warning("worn")); end
            rule "silent" when $s : Source(node == "lonely", check == null, silent)
            then insertLogical(Finding.of("node_silent", $s).warning("silent")); end
            """;

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules(RULES + MORE);
    }

    private static Metric metric(String node, String name, double second, double value, Duration ttl) {
        return new Metric(Head.of("default", node, at(second), ttl), name, value);
    }

    private List<Reading> stored() {
        return fixture.stored().readings();
    }

    private <T> T fact(Class<T> type) {
        return type.cast(
                fixture.monitor().session().lookup().facts(List.of(type), 1).get(0));
    }

    @Test
    void flagHoldsAnAlertBackAfterARestartUntilItsOwnEnd() {
        put("deploying", 0, 1, TWO_HOURS);
        fixture.restart(HOUR);
        put("errors", 2 * HOUR - 30, 1, MINUTE);
        fixture.advance(2 * HOUR - 1);
        assertThat(fixture.kinds("errors")).isEmpty();

        fixture.advance(2 * HOUR);
        assertThat(fixture.kinds("errors")).containsExactly("FIRED");
    }

    @Test
    void quotaIsExceededAfterTwoRestarts() {
        put("quota", 0, 100, DAY);
        fixture.restart(HOUR);
        fixture.restart(2 * HOUR);
        put("used", 2 * HOUR + 1, 101, MINUTE);

        assertThat(fixture.kinds("quota")).containsExactly("FIRED");
    }

    @Test
    void nextUsageEndsTheAlertWithoutAnotherQuota() {
        put("quota", 0, 100, DAY);
        put("used", 1, 101, MINUTE);
        fixture.restart(10);
        assertThat(fixture.isOpen("quota")).isTrue();

        put("used", 20, 50, MINUTE);
        assertThat(fixture.isOpen("quota")).isFalse();
    }

    @Test
    void laterReadingReplacesItWhateverItsTimeToLive() {
        put("deploying", 0, 1, TWO_HOURS);
        put("deploying", 10, 0, MINUTE);
        assertThat(stored()).extracting(Reading::figure).containsExactly(0.0);
        put("deploying", 20, 0, MINUTE);
        assertThat(stored()).isEmpty();

        fixture.restart(30);
        put("errors", 31, 1, MINUTE);
        assertThat(fixture.kinds("errors")).containsExactly("FIRED");
    }

    @Test
    void endOfItsSeriesDeletesIt() {
        Metric flag = metric("n1", "deploying", 0, 1, TWO_HOURS);
        fixture.put(0, flag);
        fixture.restart(5);
        fixture.put(
                10, new SeriesEnd.Named(Head.of("default", "n1", at(10), null), at(10), Set.of(flag.key())).message());

        assertThat(stored()).isEmpty();
    }

    @Test
    void readingsThatAreShortOrUnreadAreNotStored() {
        put("deploying", 0, 1, Duration.ofMinutes(5));
        put("unread", 0, 1, DAY);

        assertThat(stored()).isEmpty();
    }

    @Test
    void readingsAboutMembersAndReceiversAreNotStored() {
        try (MonitorFixture own = new MonitorFixture(rules, "tocsin")) {
            Head head = Head.of("tocsin", "10.0.0.1:5701", at(0), DAY);
            own.put(
                    0,
                    new ComponentHealth(head, "member", HealthStatus.HEALTHY, Map.of(), at(0)),
                    new HealthCheck(head, HealthCheck.RECEIVER + "slack", CheckResult.PASS, 0.0, Map.of(), null),
                    new Metric(head, "deploying", 1));

            assertThat(own.stored().readings()).extracting(Reading::metric).containsExactly("deploying");
        }
    }

    @Test
    void reloadStoresWhatTheRulesBeginToReadAndDeletesTheRest() throws Exception {
        put("deploying", 0, 1, DAY);
        put("unread", 0, 1, DAY);
        try (RuleSet other = MonitorFixture.rules("""
                rule "other" when $m : Metric(name == "unread", value > 5)
                then insertLogical(Finding.of("other", $m).warning("high")); end
                """)) {
            fixture.reload(10, other);
            assertThat(stored()).extracting(Reading::metric).containsExactly("unread");

            fixture.restart(20, rules);
            assertThat(stored()).isEmpty();
        }
    }

    @Test
    void readingIsDeletedWhenItIsAsOldAsStaleAfterAlsoAcrossRestarts() {
        put("quota", 0, 100, TWO_HOURS);
        fixture.restart(23 * HOUR);
        assertThat(stored()).hasSize(1);

        fixture.advance(24 * HOUR);
        assertThat(stored()).isEmpty();
    }

    @Test
    void noWindowCountsItAgain() {
        put("retry", 0, 1, TWO_HOURS);
        put("retry", 10, 1, TWO_HOURS);
        fixture.restartWithState(20);
        fixture.restartWithState(30);
        // as the previous owner hands it over
        fixture.put(30, metric("n1", "retry", 10, 1, TWO_HOURS));

        assertThat(fact(Window.class).count()).isEqualTo(2);
        assertThat(fixture.kinds("retries")).isEmpty();
    }

    @Test
    void totalOfThePresentHasItButEndsNoAlertByIt() {
        fixture.put(0, metric("n1", "stock", 0, 60, DAY), metric("n2", "stock", 0, 60, MINUTE));
        fixture.restartWithState(10);

        assertThat(fact(Total.class).sum()).isEqualTo(60);
        assertThat(fixture.isOpen("stock")).isTrue();
    }

    @Test
    void itResolvesNothingWhileAShortReadingIsMissing() {
        put("running", 0, 1, MINUTE);
        put("worn", 1, 1, DAY);
        fixture.restart(10);
        fixture.advance(40);
        assertThat(fixture.isOpen("worn")).isTrue();

        put("running", 50, 1, MINUTE);
        put("worn", 60, 0, DAY);
        assertThat(fixture.kinds("worn")).containsOnlyOnce("FIRED").endsWith("RESOLVED");
    }

    @Test
    void itRaisesNothingBeforeAShortFlagCanBeRepeated() {
        put("deploying", 0, 1, Duration.ofMinutes(5));
        put("errors", 1, 1, DAY);
        fixture.restart(10);
        put("deploying", 200, 1, Duration.ofMinutes(5));
        fixture.advance(499);
        assertThat(fixture.kinds("errors")).doesNotContain("FIRED");

        fixture.advance(500);
        assertThat(fixture.alert("errors").state()).isEqualTo(AlertState.FIRING);
    }

    @Test
    void itRaisesItsAlertFiveMinutesAfterTheStartIfTheFlagHasRunOut() {
        put("deploying", 0, 1, TWO_HOURS);
        put("errors", 1, 1, DAY);
        fixture.restart(3 * HOUR);
        fixture.advance(3 * HOUR + 300);

        assertThat(fixture.alert("errors").firedAt()).isEqualTo(at(3 * HOUR + 300));
    }

    @Test
    void itsSourceHasOneTimeToLiveBeforeItIsMissed() {
        fixture.put(0, metric("lonely", "backup", 0, 1, TWO_HOURS));
        fixture.restart(3 * HOUR);
        fixture.restart(4 * HOUR);
        fixture.advance(6 * HOUR - 1);
        assertThat(fixture.kinds("backup")).doesNotContain("FIRED");
        assertThat(fixture.kinds("node_silent")).isEmpty();

        fixture.advance(6 * HOUR);
        assertThat(fixture.kinds("backup")).contains("FIRED");
        assertThat(fixture.kinds("node_silent")).contains("FIRED");
    }

    @Test
    void itIsMissedAlsoIfStaleAfterPassesDuringThatTime() {
        put("backup", 0, 1, Duration.ofHours(20));
        fixture.restart(19 * HOUR);
        fixture.advance(39 * HOUR);

        assertThat(fixture.alert("backup").firedAt()).isEqualTo(at(39 * HOUR));
    }

    @Test
    void readingThatThePreviousOwnerHandsOverIsMissedOnTime() {
        put("backup", 0, 1, TWO_HOURS);
        fixture.restart(HOUR);
        fixture.put(HOUR, metric("n1", "backup", 0, 1, TWO_HOURS));
        fixture.advance(2 * HOUR);

        assertThat(fixture.kinds("backup")).containsExactly("FIRED");
    }

    @Test
    void outdatedCopyOfThePreviousOwnerDoesNotBringAFlagBack() {
        put("deploying", 0, 1, TWO_HOURS);
        put("deploying", 10, 0, MINUTE);
        fixture.restart(11);
        fixture.put(11, metric("n1", "deploying", 0, 1, TWO_HOURS));
        put("errors", 12, 1, MINUTE);

        assertThat(fixture.kinds("errors")).containsExactly("FIRED");
    }

    @Test
    void jumpOfTheClockMovesTheStoredReading() {
        put("deploying", 0, 1, TWO_HOURS);
        fixture.jumpClock(10, 5 * HOUR + 10, 5 * HOUR);

        assertThat(stored()).extracting(Reading::receivedAt).containsExactly(at(5 * HOUR));
    }

    @Test
    void readingsWaitWhileTheStoreIsUnavailableAndOnlyTheNewestIsWritten() {
        ClusterMonitor monitor = fixture.monitor();
        put("errors", 0, 0, MINUTE);
        for (int second = 1; second <= 3; second++) {
            monitor.put(List.of(metric("n1", "quota", second, second, DAY)), at(second));
            assertThat(monitor.drain(false).transaction().isEmpty()).isTrue();
        }
        assertThat(monitor.hasUnstoredReadings()).isTrue();

        // the store may be back before the process has ended
        monitor.storeFigures();
        Transaction last = monitor.drain(false).transaction();
        assertThat(last.readings()).extracting(Reading::figure).containsExactly(3.0);
    }

    private void flood(String name, int count, double second) {
        fixture.put(
                second,
                IntStream.range(0, count)
                        .<Telemetry>mapToObj(number -> new Metric(
                                Head.of("default", "n" + number / 100, at(second), DAY)
                                        .labelled(Map.of("shelf", "s" + number % 100)),
                                name,
                                0))
                        .toList());
    }

    @Test
    void floodOfOneMetricRaisesAWarningAndLeavesRoomForAFlag() {
        flood("worn", 10_050, 0);
        put("deploying", 1, 1, TWO_HOURS);
        fixture.restart(2);

        assertThat(stored()).hasSize(10_001).anyMatch(one -> one.metric().equals("deploying"));
        assertThat(fixture.alert("reading_limit").message())
                .startsWith("10000 readings of metric worn with a ttl above 5 minutes");
        assertThat(fixture.kinds("reading_limit")).containsExactly("FIRED");

        flood("backup", 10_000, 3);
        assertThat(stored()).hasSize(20_000);
        assertThat(fixture.alerts()).anyMatch(alert -> alert.subject().equals("all readings"));

        fixture.restart(30 * 24 * HOUR);
        fixture.advance(30 * 24 * HOUR + 300);
        assertThat(stored()).isEmpty();
        assertThat(fixture.isOpen("reading_limit")).isFalse();
    }
}
