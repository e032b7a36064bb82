package io.tocsin.membership;

import static io.tocsin.membership.MemberDifference.CLOCK;
import static io.tocsin.membership.MemberDifference.NAME;
import static io.tocsin.membership.MemberDifference.RULES;
import static io.tocsin.membership.MemberDifference.STORE;
import static io.tocsin.membership.MemberDifference.VERSION;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConsistencyCheckTest {
    private static final MemberView A = member("10.0.0.1:1", "alpha", "1", "h", true);
    private static final MemberView B = member("10.0.0.2:1", "beta", "1", "h", true);
    private static final MemberView C = member("10.0.0.3:1", "gamma", "1", "h", true);

    @Test
    void equalMembersHaveNoDifferences() {
        assertThat(ConsistencyCheck.of(List.of(A, B, C), Map.of()))
                .allMatch(one -> one.differs().isEmpty());
    }

    @Test
    void minorityOfRulesOrVersionsDiffers() {
        MemberView odd = member("10.0.0.1:1", "alpha", "2", "other", true);
        List<MemberView> checked = ConsistencyCheck.of(List.of(odd, B, C), Map.of());
        assertThat(checked.get(0).differs()).containsExactlyInAnyOrder(RULES, VERSION);
        assertThat(checked.subList(1, 3)).allMatch(one -> one.differs().isEmpty());
    }

    @Test
    void olderOfTwoMembersIsRight() {
        MemberView odd = member("10.0.0.2:1", "beta", "2", "other", true);
        List<MemberView> checked = ConsistencyCheck.of(List.of(A, odd), Map.of(B.place(), Duration.ofHours(1)));
        assertThat(checked.get(0).differs()).isEmpty();
        assertThat(checked.get(1).differs()).contains(RULES, VERSION);
    }

    @Test
    void memberReportsItsOwnClockSkew() {
        Map<String, Duration> seenByA =
                Map.of(A.place(), Duration.ZERO, B.place(), Duration.ofHours(-1), C.place(), Duration.ofMinutes(-60));
        List<MemberView> checked = ConsistencyCheck.of(List.of(A, B, C), seenByA);
        assertThat(checked.get(0).differs()).containsExactly(CLOCK);
        assertThat(checked.get(0).skew()).isEqualTo(Duration.ofHours(1));
        assertThat(checked.get(1).differs()).isEmpty();
    }

    @Test
    void olderOfTwoClocksIsRight() {
        List<MemberView> checked =
                ConsistencyCheck.of(List.of(A, B), Map.of(B.place(), Duration.ZERO, A.place(), Duration.ofHours(-1)));
        assertThat(checked.get(0).differs()).isEmpty();
        assertThat(checked.get(1).differs()).containsExactly(CLOCK);
        assertThat(checked.get(1).skew()).isEqualTo(Duration.ofHours(1));
    }

    @Test
    void skewUpToTwoSecondsAndUnknownClocksAreNoDifference() {
        assertThat(ConsistencyCheck.of(
                        List.of(A, B, C), Map.of(A.place(), Duration.ZERO, B.place(), Duration.ofSeconds(2))))
                .allMatch(one -> one.differs().isEmpty());
        assertThat(ConsistencyCheck.of(
                                List.of(A, B), Map.of(A.place(), Duration.ZERO, B.place(), Duration.ofMillis(-2001)))
                        .get(1)
                        .differs())
                .containsExactly(CLOCK);
    }

    @Test
    void youngerOfTwoHostsWithOneNameDiffers() {
        MemberView twin = member("10.0.0.9:1", "alpha", "1", "h", true);
        MemberView sameHost = member("10.0.0.1:2", "alpha", "1", "h", true);
        List<MemberView> checked = ConsistencyCheck.of(List.of(A, twin, sameHost), Map.of());
        assertThat(checked.get(0).differs()).isEmpty();
        assertThat(checked.get(1).differs()).containsExactly(NAME);
        assertThat(ConsistencyCheck.of(List.of(A, sameHost), Map.of()))
                .allMatch(one -> one.differs().isEmpty());
    }

    @Test
    void unsharedStoreDiffersOnlyAmongSeveralMembers() {
        MemberView file = member("10.0.0.1:1", "alpha", "1", "h", false);
        assertThat(ConsistencyCheck.of(List.of(file), Map.of()).get(0).differs())
                .isEmpty();
        assertThat(ConsistencyCheck.of(List.of(file, B), Map.of()).get(0).differs())
                .containsExactly(STORE);
    }

    @Test
    void startingMemberIsNeitherCheckedNorCounted() {
        MemberView file = member("10.0.0.1:1", "alpha", "1", "h", false);
        MemberView newcomer = MemberView.of(MembershipFixtures.announcement(
                "10.0.0.2:1", "n", "alpha", "2", "none", MemberState.STARTING, false, Instant.EPOCH));
        assertThat(ConsistencyCheck.of(List.of(file, newcomer), Map.of(newcomer.place(), Duration.ofHours(1))))
                .allMatch(one -> one.differs().isEmpty());
    }

    private static MemberView member(String place, String name, String version, String hash, boolean shared) {
        return MemberView.of(MembershipFixtures.announcement(
                place, place, name, version, hash, MemberState.READY, shared, Instant.EPOCH));
    }
}
