package io.tocsin.membership;

import static io.tocsin.model.HealthStatus.DEGRADED;
import static io.tocsin.model.HealthStatus.HEALTHY;
import static io.tocsin.model.HealthStatus.UNHEALTHY;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.membership.MemberTable.Process;
import io.tocsin.membership.MemberTable.View;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Metric;
import io.tocsin.model.Rules;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Members join, leave and get lost at set times; the readings must follow. */
class MemberReadingsTest {
    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");
    private static final String A = "10.0.0.1:5701";
    private static final String B = "10.0.0.2:5701";

    private MemberTable table = new MemberTable(new ConfiguredMembers(List.of(), Runnable::run));
    private final Map<String, Announcement> announcements = new HashMap<>();
    private Instant now = START;

    @Test
    void readyMemberIsHealthyAndStartingOneIsNotReported() {
        announce(A, MemberState.READY);
        announce(B, MemberState.STARTING);
        assertThat(health(unconfigured(), view(A, B))).containsExactly(Map.entry(A, HEALTHY));
    }

    @Test
    void lostMemberIsUnhealthyForAnHour() {
        announce(A, MemberState.READY);
        announce(B, MemberState.READY);
        view(A, B);
        assertThat(health(unconfigured(), view(A)))
                .as("this member may be the one that is cut off")
                .containsOnlyKeys(A);
        now = START.plus(MemberReadings.LOSS_DOUBT);
        assertThat(health(unconfigured(), view(A))).containsEntry(B, UNHEALTHY);
        now = START.plus(Duration.ofMinutes(59));
        assertThat(health(unconfigured(), view(A))).containsEntry(B, UNHEALTHY);
        now = START.plus(Duration.ofMinutes(61));
        assertThat(health(unconfigured(), view(A))).containsEntry(B, HEALTHY);
        now = START.plus(Duration.ofHours(25));
        assertThat(health(unconfigured(), view(A))).doesNotContainKey(B);
    }

    @Test
    void lostConfiguredMemberIsUnhealthyUntilItIsBack() {
        announce(A, MemberState.READY);
        announce(B, MemberState.READY);
        view(A, B);
        view(A);
        now = START.plus(Duration.ofHours(30));
        assertThat(health(configured(), view(A))).containsEntry(B, UNHEALTHY);
        assertThat(health(configured(), view(A, B))).containsEntry(B, HEALTHY);
    }

    @Test
    void memberThatLeftInGoodOrderIsNeverUnhealthy() {
        table = new MemberTable(new ConfiguredMembers(List.of(A, B), Runnable::run));
        announce(A, MemberState.READY);
        announce(B, MemberState.READY);
        view(A, B);
        announce(B, MemberState.DRAINING);
        assertThat(health(unconfigured(), view(A, B))).containsEntry(B, DEGRADED);
        View left = view(A);
        assertThat(health(unconfigured(), left)).containsEntry(B, HEALTHY);
        assertThat(health(configured(), left)).containsEntry(B, DEGRADED);
        now = START.plus(Duration.ofHours(25));
        assertThat(health(configured(), view(A))).containsEntry(B, DEGRADED);
        announce(B, MemberState.READY);
        assertThat(view(A, B).departed()).isEmpty();
    }

    @Test
    void configuredMemberThatDoesNotJoinIsUnhealthyAfterAMinute() {
        announce(A, MemberState.READY);
        assertThat(health(configured(), view(A))).containsOnlyKeys(A);
        now = START.plusSeconds(61);
        assertThat(health(configured(), view(A))).containsEntry(B, UNHEALTHY);
    }

    @Test
    void alertAboutALostMemberSaysThatOneIsLeft() {
        announce(A, MemberState.READY);
        announce(B, MemberState.READY);
        view(A, B);
        view(A);
        now = START.plus(MemberReadings.LOSS_DOUBT);
        assertThat(configured().of(view(A), false, now))
                .filteredOn(one -> one instanceof ComponentHealth health && health.status() == UNHEALTHY)
                .extracting(one -> one.node() + ": " + Rules.saysUnhealthy((ComponentHealth) one))
                .containsExactly(B + ": this member of Tocsin is lost; one is left, and alerting goes on");
    }

    @Test
    void memberInAMinorityReportsNoDeparture() {
        announce(A, MemberState.READY);
        announce(B, MemberState.READY);
        view(A, B);
        now = START.plusSeconds(61);
        assertThat(configured().of(view(A), true, now))
                .filteredOn(ComponentHealth.class::isInstance)
                .extracting(one -> one.node())
                .containsExactly(A);
    }

    @Test
    void departureOfAStartingMemberIsNotReported() {
        announce(A, MemberState.READY);
        announce(B, MemberState.STARTING);
        view(A, B);
        assertThat(view(A).departed()).isEmpty();
    }

    @Test
    void differencesOfADepartedMemberAreReset() {
        announce(A, MemberState.READY);
        announce(B, MemberState.READY);
        View both = view(A, B);
        MemberView odd =
                both.members().get(1).withDifferences(Duration.ofSeconds(-3600), Set.of(MemberDifference.RULES));
        View judged = new View(List.of(both.members().get(0), odd), List.of(), List.of(), Set.of(), Map.of());
        assertThat(metrics(judged))
                .containsEntry("member_differs rules", 1.0)
                .containsEntry("member_differs version", 0.0)
                .containsEntry("member_clock_skew", -3600.0);
        view(A);
        now = START.plus(MemberReadings.LOSS_DOUBT);
        assertThat(metrics(view(A))).containsEntry("member_differs rules", 0.0).containsEntry("member_clock_skew", 0.0);
    }

    @Test
    void newMemberLearnsOfDepartedMembers() throws Exception {
        announce(A, MemberState.READY);
        announce(B, MemberState.READY);
        view(A, B);
        view(A);
        List<MemberView> departed = DepartedMembers.read(table.departedJson());
        assertThat(departed).singleElement().satisfies(one -> {
            assertThat(one.node()).isEqualTo(B);
            assertThat(one.state()).isEqualTo(MemberState.LOST);
            assertThat(one.since()).isEqualTo(START);
        });
        MemberTable other = new MemberTable(new ConfiguredMembers(List.of(), Runnable::run));
        Process process = new Process(A, A);
        assertThat(other.update(List.of(process), any -> Optional.of(announcements.get(A)), departed, now)
                        .departed())
                .isEqualTo(departed);
    }

    /** Any process in the cluster can write them. */
    @Test
    void departedMembersWithExtremeTimesAreHandled() throws Exception {
        announce(A, MemberState.READY);
        announce(B, MemberState.READY);
        view(A, B);
        view(A);
        String text = table.departedJson();
        for (Instant since : List.of(Instant.MIN, Instant.MAX)) {
            List<MemberView> departed = DepartedMembers.read(text.replace(START.toString(), since.toString()));
            MemberTable other = new MemberTable(new ConfiguredMembers(List.of(), Runnable::run));
            View view =
                    other.update(List.of(new Process(A, A)), any -> Optional.of(announcements.get(A)), departed, START);
            assertThat(health(unconfigured(), view)).containsEntry(A, HEALTHY);
        }
    }

    @Test
    void presentMemberKeepsItsLastAnnouncement() {
        announce(A, MemberState.READY);
        view(A);
        announcements.clear();
        assertThat(view(A).members()).hasSize(1);
    }

    private Map<String, Double> metrics(View view) {
        return unconfigured().of(view, false, now).stream()
                .filter(Metric.class::isInstance)
                .map(Metric.class::cast)
                .filter(one -> one.node().equals(B))
                .collect(Collectors.toMap(
                        one -> (one.name() + " " + one.labels().getOrDefault("what", "")).strip(), Metric::value));
    }

    private Map<String, HealthStatus> health(MemberReadings readings, View view) {
        return readings.of(view, false, now).stream()
                .filter(ComponentHealth.class::isInstance)
                .map(ComponentHealth.class::cast)
                .collect(Collectors.toMap(ComponentHealth::node, ComponentHealth::status));
    }

    private static MemberReadings configured() {
        return new MemberReadings(new ConfiguredMembers(List.of(A, B), Runnable::run), START, MembersSeen.all());
    }

    private static MemberReadings unconfigured() {
        return new MemberReadings(new ConfiguredMembers(List.of(), Runnable::run), START, MembersSeen.all());
    }

    @Test
    void memberIsOneNodeWhetherAnnouncedByNameOrAddress() {
        // this list has host names; one member found its own in its list, the other one has a list of addresses
        ConfiguredMembers configured = new ConfiguredMembers(
                List.of("localhost:5701", "localhost:5702", "nowhere.invalid:5703"), Runnable::run);
        MemberReadings readings = new MemberReadings(configured, START, MembersSeen.all());
        announce("127.0.0.1:5701", "localhost:5701", MemberState.READY);
        announce("127.0.0.1:5702", "127.0.0.1:5702", MemberState.READY);
        now = START.plus(Duration.ofMinutes(2));
        MemberTable.View view = view("127.0.0.1:5701", "127.0.0.1:5702");
        assertThat(health(readings, view))
                .as("not reported before its name is resolved")
                .doesNotContainKey("127.0.0.1:5702");
        configured.resolveNames(view, 0);
        assertThat(health(readings, view))
                .isEqualTo(Map.of(
                        "localhost:5701", HEALTHY, "localhost:5702", HEALTHY, "nowhere.invalid:5703", UNHEALTHY));

        view("127.0.0.1:5701");
        now = now.plus(MemberReadings.LOSS_DOUBT);
        assertThat(health(readings, view("127.0.0.1:5701"))).containsEntry("localhost:5702", UNHEALTHY);
        announce("127.0.0.1:5702", "localhost:5702", MemberState.READY);
        assertThat(health(readings, view("127.0.0.1:5701", "127.0.0.1:5702")))
                .as("after a restart, announced by name")
                .containsEntry("localhost:5702", HEALTHY)
                .doesNotContainKey("127.0.0.1:5702");
    }

    @Test
    void ownEntryIsFoundByHostNameBeforeDnsKnowsIt() {
        HazelcastSettings pod = MembershipFixtures.hazelcastSettings(true, "t", "127.0.0.1", 5701, List.of());
        assertThat(ConfiguredMembers.isMe("localhost:5701", pod, "127.0.0.1", "web"))
                .isTrue();
        assertThat(ConfiguredMembers.isMe("localhost:5702", pod, "127.0.0.1", "web"))
                .isFalse();
        assertThat(ConfiguredMembers.isMe("tocsin-0.members.invalid:5701", pod, "127.0.0.1", "tocsin-0"))
                .isTrue();
        assertThat(ConfiguredMembers.isMe("tocsin-01.members.invalid:5701", pod, "127.0.0.1", "tocsin-0"))
                .isFalse();
    }

    private void announce(String place, MemberState state) {
        announce(place, place, state);
    }

    private void announce(String place, String node, MemberState state) {
        announcements.put(place, MembershipFixtures.announcement(place, node, "host", "1", "h", state, true, START));
    }

    private View view(String... present) {
        return table.update(
                Stream.of(present).map(place -> new Process(place, place)).toList(),
                process -> Optional.ofNullable(announcements.get(process.id())),
                List.of(),
                now);
    }
}
