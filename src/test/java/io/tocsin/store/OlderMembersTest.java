package io.tocsin.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.membership.Feature;
import io.tocsin.membership.OlderMemberException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a member of the previous release lacks is refused, with its address. */
class OlderMembersTest {
    private static final Feature FEATURE = Feature.RULE_LANGUAGE;

    private final OlderMembers oneIsOlder = _ -> List.of("old:5701");

    @Test
    void whatIsStoredForAllWaitsForTheLastMember() {
        OlderMembers noneIsOlder = _ -> List.of();

        assertThat(noneIsOlder.require(FEATURE).succeeded()).isTrue();
        assertThat(oneIsOlder.require(FEATURE).cause())
                .isInstanceOf(OlderMemberException.class)
                .hasMessageContainingAll("the member old:5701 runs an earlier release", FEATURE.words());
    }

    @Test
    void requestWaitsOnlyForTheMemberThatGetsIt() {
        assertThat(oneIsOlder.requireAt("new:5701", FEATURE).succeeded()).isTrue();
        assertThat(oneIsOlder.requireAt("old:5701", FEATURE).cause()).isInstanceOf(OlderMemberException.class);
    }
}
