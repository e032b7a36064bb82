package io.tocsin.oncall;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.oncall.KnownDuties.News;
import io.tocsin.oncall.KnownDuties.Plan;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.recipients.RotaOverride;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ann's week begins on 2 March, bob's on the 9th. Times are those of Vienna, with the day of March. */
class KnownDutiesTest {
    private static final ZoneId ZONE = ZoneId.of("Europe/Vienna");

    private final Map<String, KnownDuties> known = new HashMap<>();
    private final List<RotaOverride> takeovers = new ArrayList<>();
    private Rota rota = rota("09:00", "ann", "bob");
    private Instant now = at("03T12:00");

    private static Rota rota(String handover, String... people) {
        LocalDateTime first = LocalDateTime.parse("2026-03-02T" + handover);
        return new Rota(
                "oncall",
                ZONE,
                List.of(OnCallFixtures.layer(List.of(people), first, Duration.ofDays(7), true, List.of())));
    }

    private static Instant at(String time) {
        return LocalDateTime.parse("2026-03-" + time).atZone(ZONE).toInstant();
    }

    private static String text(Instant at) {
        return at.atZone(ZONE).toLocalDateTime().toString().substring(8);
    }

    private void override(String person, String from, String to, String by) {
        takeovers.add(new RotaOverride("t" + takeovers.size(), "oncall", person, at(from), at(to), by, now));
    }

    /** What is told until a time, looking every half hour and 10 days ahead. */
    private List<String> toldUntil(String end) {
        List<String> told = new ArrayList<>();
        for (; now.isBefore(at(end)); now = now.plus(Duration.ofMinutes(30))) {
            Instant today = now.truncatedTo(ChronoUnit.DAYS);
            Instant until = today.plus(Duration.ofDays(10));
            Map<String, List<Duty>> duties = Duty.byPerson(List.of(rota), takeovers, TimeOff.NONE, today, until);
            for (String person : List.of("ann", "bob")) {
                Plan plan = new Plan(
                        person,
                        duties.getOrDefault(person, List.of()),
                        until,
                        takeovers,
                        QuietHours.parse("22:00-07:00", ZONE));
                News news = known.computeIfAbsent(person, any -> KnownDuties.of(plan, now))
                        .news(plan, now);
                known.put(person, news.known());
                String start = text(now) + " " + person;
                news.gained().forEach(one -> told.add(start + " gains " + text(one.from()) + " to " + text(one.to())));
                news.lost().forEach(one -> told.add(start + " loses " + text(one.from()) + " to " + text(one.to())));
                news.beginning().forEach(one -> told.add(start + " begins"));
            }
        }
        return told;
    }

    @ParameterizedTest
    @CsvSource({
        "09:00, 09T08:00",
        "07:30, 09T07:00",
        "07:00, 08T21:00",
        "00:00, 08T21:00",
        "22:30, 09T21:30",
        "23:30, 09T21:00"
    })
    void shiftIsAnnouncedOnceAtAWakingHourBeforeIt(String handover, String notice) {
        rota = rota(handover, "ann", "bob");
        assertThat(toldUntil("14T00:00")).containsExactly(notice + " bob begins");
    }

    @Test
    void personWhoIsAlwaysOnCallIsNeverTold() {
        rota = rota("09:00", "ann");
        assertThat(toldUntil("30T00:00")).isEmpty();
    }

    @Test
    void overrideIsToldToAllButWhoEnteredItAndTheRestOfTheShiftIsNotAnnouncedAgain() {
        toldUntil("03T13:00");
        override("bob", "04T12:00", "04T18:00", "bob@laptop");
        assertThat(toldUntil("05T12:00"))
                .containsExactly("03T13:00 ann loses 04T12:00 to 04T18:00", "04T11:00 bob begins");
        override("bob", "06T12:00", "06T18:00", "ann");
        assertThat(toldUntil("05T13:00")).containsExactly("05T12:00 bob gains 06T12:00 to 06T18:00");
    }

    @Test
    void atNightOnlyWhoIsPutOnCallBeforeTheMorningIsTold() {
        toldUntil("03T23:00");
        override("bob", "04T02:00", "04T09:00", "eve");
        override("bob", "06T12:00", "06T18:00", "eve");
        assertThat(toldUntil("04T01:00"))
                .contains("03T23:00 bob gains 04T02:00 to 04T09:00")
                .noneMatch(one -> one.contains("ann"));
        takeovers.remove(1);
        assertThat(toldUntil("04T12:00"))
                .containsExactly("04T07:00 ann loses 04T07:00 to 04T09:00", "04T07:00 bob loses 06T12:00 to 06T18:00");
    }

    @Test
    void editIsToldToThoseWhoseDutiesChange() {
        toldUntil("03T13:00");
        rota = rota("10:00", "ann", "bob");
        assertThat(toldUntil("09T12:00"))
                .containsExactly(
                        "03T13:00 ann gains 09T09:00 to 09T10:00",
                        "03T13:00 bob loses 09T09:00 to 09T10:00",
                        "09T09:00 bob begins");
    }

    @Test
    void noticeThatWasMissedComesLateWhileTheShiftLasts() {
        toldUntil("09T06:00");
        now = at("10T03:00");
        assertThat(toldUntil("11T00:00")).containsExactly("10T07:00 bob begins");
    }
}
