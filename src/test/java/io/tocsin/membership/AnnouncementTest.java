package io.tocsin.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AnnouncementTest {
    private static final String PLACE = "10.0.0.1:5701";
    private static final Announcement GOOD = MembershipFixtures.announcement(
            PLACE, "tocsin-0:5701", "web", "1.2", "abc", MemberState.READY, true, Instant.EPOCH);

    @Test
    void announcementSurvivesARoundTrip() throws Exception {
        assertThat(Announcement.read(GOOD.toJson(), PLACE)).isEqualTo(GOOD);
    }

    @Test
    void outvotedMemberIsKnownAsSuch() throws Exception {
        JsonObject other = new JsonObject(GOOD.toJson()).put("place", "10.0.0.2:5701");
        assertThat(outvotedBeside(other)).containsExactly(PLACE);
    }

    @Test
    void previousReleaseLearnsThatThisMemberSharesWork() {
        assertThat(new JsonObject(GOOD.toJson()).getBoolean("shares_work")).isTrue();
    }

    private static Set<String> outvotedBeside(JsonObject json) throws Exception {
        Announcement other = Announcement.read(json.encode(), json.getString("place"));
        Map<String, Announcement> byId = Map.of("a", GOOD.withOutvoted(true), "b", other);
        List<MemberTable.Process> both =
                List.of(new MemberTable.Process("a", PLACE), new MemberTable.Process("b", other.place()));
        return new MemberTable(new ConfiguredMembers(List.of(), Runnable::run))
                .update(both, process -> Optional.of(byId.get(process.id())), List.of(), Instant.EPOCH)
                .outvoted();
    }

    @Test
    void unknownFieldsAreIgnored() throws Exception {
        String later = new JsonObject(GOOD.toJson()).put("colour", "red").encode();
        assertThat(Announcement.read(later, PLACE)).isEqualTo(GOOD);
    }

    @Test
    void announcementWithAnotherPlaceIsInvalid() {
        unusable(GOOD.toJson(), "10.0.0.2:5701", "place");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "7", "[1]", "null", "\"x\""})
    void textThatIsNotAnObjectIsInvalid(String text) {
        unusable(text, PLACE, "shape");
    }

    @ParameterizedTest
    @CsvSource({"node,", "node,5", "name,' '", "version,{}", "rule_hash,[]", "state,king", "state,lost", "since,now"})
    void wrongFieldIsInvalid(String field, String value) {
        Object wrong = value == null || !value.matches("[5{\\[].*")
                ? value
                : Map.of("5", 5, "{}", Map.of(), "[]", List.of()).get(value);
        unusable(new JsonObject(GOOD.toJson()).put(field, wrong).encode(), PLACE, "shape");
    }

    @Test
    void controlCharactersAndLongTextsAreInvalid() {
        unusable(new JsonObject(GOOD.toJson()).put("name", "a\u001b[31m").encode(), PLACE, "shape");
        unusable(new JsonObject(GOOD.toJson()).put("name", "a".repeat(301)).encode(), PLACE, "shape");
        unusable("x".repeat(1_000_000), PLACE, "length");
        unusable(List.of(GOOD.toJson()), PLACE, "type");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "[1]", "[null]", "[{}]", "[{\"place\":\"a:1\",\"state\":\"ready\"}]"})
    void textThatIsNotAListOfDepartedMembersIsInvalid(String text) {
        assertThatThrownBy(() -> DepartedMembers.read(text)).hasMessage("shape");
    }

    private static void unusable(Object raw, String place, String why) {
        assertThatThrownBy(() -> Announcement.read(raw, place))
                .isInstanceOf(Announcement.Unusable.class)
                .hasMessage(why);
    }
}
