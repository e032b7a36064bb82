package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Releases;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Severity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The alerts about the usage of a disk and about its slope. */
class OneDiskTest extends TeamsFixture {
    private ResourceUsage disk(String mount, double percent) {
        return new ResourceUsage(head("n1").labelled(Map.of("mount", mount)), ResourceType.DISK, percent, null, null);
    }

    /** Moves the usage of /var evenly between two values, while that of /home stays at a third. */
    private void fill(int minutes, double from, double to, double home) {
        target("n1:9100", "team=db");
        int begin = second;
        run(
                minutes * 60,
                now -> List.of(disk("/var", from + (to - from) * (now - begin) / (minutes * 60)), disk("/home", home)));
    }

    /** A site's own hold applies however little time is left, so the usage pages first. */
    private void holdTheSlope() throws Exception {
        String table = "alert,severity,node,labels,limit,hold,becomes\ndisk_full,critical,n1,,,5m,\n";
        fixture.reload(0, rules().withExceptions(Map.of("site/exceptions.csv", table)));
    }

    @Test
    void diskThatFillsAndIsCleanedIsOneAlertForItsTeam() throws Exception {
        fill(20, 42, 42, 10);
        fill(4, 42, 98, 10);
        fill(4, 98, 99, 10);
        assertThat(fixture.alert("disk_full").message()).startsWith("/var is filling up");
        assertThat(fixture.alert("disk_full").labels())
                .containsEntry("mount", "/var")
                .containsEntry("team", "db");
        fixture.reload(second, rules());
        assertThat(fixture.alert("disk_full").suppression().id())
                .isEqualTo(fixture.alert("disk_usage").id());
        fixture.restart(second);
        fill(1, 99, 99, 10);
        fill(30, 40, 40, 10);
        assertThat(fixture.alerts()).isEmpty();
        assertThat(messages()).containsOnly("db-chat disk_usage", "db-chat end of disk_usage");
    }

    @Test
    void slopeOfTheTimeBeforeTheCleaningIsNotNotified() throws Exception {
        holdTheSlope();
        fill(20, 42, 42, 10);
        fill(3, 42, 86, 10);
        fill(5, 86, 99, 10);
        fill(20, 84, 84, 10);
        assertThat(fixture.kinds("disk_full")).contains("FIRED", "RESOLVED");
        assertThat(messages()).containsOnly("db-chat disk_usage", "db-chat end of disk_usage");
    }

    @Test
    void slopeThatPagesBeforeTheUsageIsCriticalStandsForIt() {
        fill(20, 42, 42, 10);
        fill(3, 42, 86, 10);
        fill(5, 86, 99, 10);
        assertThat(fixture.alert("disk_usage").severity()).isEqualTo(Severity.CRITICAL);
        assertThat(fixture.alert("disk_usage").suppression().id())
                .isEqualTo(fixture.alert("disk_full").id());
        fill(20, 84, 84, 10);
        assertThat(messages())
                .containsExactly(
                        "db-chat disk_usage",
                        "db-chat disk_full",
                        "db-chat end of disk_usage",
                        "db-chat end of disk_full");
    }

    @Test
    void diskThatGoesOnFillingAfterTheCleaningIsNotified() {
        fill(20, 86, 86, 10);
        fill(10, 86, 87.5, 10);
        fill(1, 84.9, 84.9, 10);
        fill(15, 70, 75, 10);
        assertThat(messages()).containsExactly("db-chat disk_usage", "db-chat end of disk_usage", "db-chat disk_full");
    }

    @Test
    void slopeIsNotifiedIfItIsMoreSevere() {
        fill(20, 86, 86, 10);
        fill(10, 86, 92, 10);
        assertThat(fixture.alert("disk_usage").severity()).isEqualTo(Severity.WARNING);
        assertThat(fixture.alert("disk_full").severity()).isEqualTo(Severity.CRITICAL);
        assertThat(messages()).containsExactly("db-chat disk_usage", "db-chat disk_full");
    }

    @Test
    void silenceOnAllUsageAlertsDoesNotHideTheSlope() {
        silence(7200, "alertname=disk_usage");
        fill(20, 96, 96, 10);
        fill(10, 96, 99, 10);
        assertThat(messages()).containsOnly("db-chat disk_full");
    }

    @Test
    void silenceOnTheUsageOfOneDiskCoversItsSlope() {
        fill(20, 96, 96, 10);
        silence(
                7200,
                "alertname=disk_usage",
                "subject=" + fixture.alert("disk_usage").subject());
        fill(10, 96, 99, 10);
        assertThat(fixture.isOpen("disk_full")).isTrue();
        assertThat(messages()).containsExactly("db-chat disk_usage");
    }

    @Test
    void slopeWaitsOnlyFiveMinutesForAUsageThatAnExceptionHolds() throws Exception {
        String table = "alert,severity,node,labels,limit,hold,becomes\ndisk_usage,warning,n1,,,12h,\n";
        fixture.reload(0, rules().withExceptions(Map.of("site/exceptions.csv", table)));
        fill(20, 86, 86, 10);
        fill(9, 86, 87.5, 10);
        Alert full = fixture.alert("disk_full");
        assertThat(full.suppression().until()).isEqualTo(full.firedAt().plusSeconds(300));
        fixture.restart(second);
        fill(5, 87.5, 88.3, 10);
        assertThat(fixture.alert("disk_usage").state()).isEqualTo(AlertState.PENDING);
        assertThat(messages()).containsExactly("db-chat disk_full");
    }

    @Test
    void usageOfAnotherMountIsNoCause() {
        fill(20, 60, 60, 99);
        fill(10, 60, 66, 99);
        assertThat(messages()).containsExactly("db-chat disk_usage", "db-chat disk_full");
    }

    @Test
    void restartAfterTheCleaningDoesNotEndTheWaitForTheSlope() throws Exception {
        holdTheSlope();
        fill(20, 42, 42, 10);
        fill(3, 42, 86, 10);
        fill(5, 86, 99, 10);
        fill(1, 82, 84, 10);
        assertThat(fixture.alert("disk_full").suppression().awaitsReading()).isTrue();
        fixture.restart(second);
        fill(30, 84, 84, 10);
        assertThat(messages()).containsOnly("db-chat disk_usage", "db-chat end of disk_usage");
    }

    @Test
    void folderOfAnEarlierReleaseGetsTheCause() throws Exception {
        Map<String, String> texts = new HashMap<>();
        for (String file : List.of("trend/disk_full.drl", "threshold/disk.drl", "routing/slack.drl")) {
            texts.put(file, Files.readString(Releases.rules("a869089e").resolve(file)));
        }
        fixture.reload(0, RuleSet.of(texts));
        fill(20, 42, 42, 10);
        fill(3, 42, 86, 10);
        fill(5, 86, 99, 10);
        fill(20, 84, 84, 10);
        assertThat(fixture.kinds("disk_full")).contains("FIRED", "RESOLVED");
        assertThat(messages()).containsOnly("slack disk_usage", "slack end of disk_usage");
    }

    @Test
    void ruleOfAnEarlierReleaseNamesTheMountToo() throws Exception {
        Path former = Releases.rules("0.1.0").resolve("trend/disk_full.drl");
        fixture.reload(0, RuleSet.of(Map.of("trend/disk_full.drl", Files.readString(former))));
        fill(20, 60, 60, 10);
        fill(10, 60, 66, 10);
        assertThat(fixture.alert("disk_full").message()).startsWith("/var at ");
    }
}
