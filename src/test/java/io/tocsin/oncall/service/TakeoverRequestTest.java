package io.tocsin.oncall.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.Recipients;
import io.tocsin.platform.time.TimeParser;
import io.tocsin.recipients.RotaOverride;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times of day are those of the rota's zone, also when its clocks change: on 29 March 2026 at 02:00. */
class TakeoverRequestTest {
    private static final Rota ONCALL = new Rota(
            "oncall",
            ZoneId.of("Europe/Vienna"),
            List.of(OnCallFixtures.layer(
                    List.of("ann", "bob"),
                    LocalDateTime.parse("2026-01-05T09:00"),
                    Duration.ofDays(7),
                    false,
                    List.of())));
    private static final OnCallSettings SETTINGS =
            OnCallFixtures.onCallSettings(Map.of(), Map.of(), Map.of("oncall", ONCALL));
    private static final Recipients RECIPIENTS = new Recipients(Set.of("ann", "bob"), SETTINGS, List.of());

    /** The server's zone is not that of the rota. */
    private static TimeParser at(Instant now) {
        return new TimeParser(ZoneId.of("America/New_York"), now);
    }

    @ParameterizedTest
    @CsvSource({
        "2026-03-28T10:00:00Z, until, 18:00, 2026-03-28T17:00:00Z",
        "2026-03-28T18:30:00Z, until, 18:00, 2026-03-29T16:00:00Z",
        "2026-03-28T18:30:00Z, until, 2026-03-29T06:00:00+02:00, 2026-03-29T04:00:00Z",
        "2026-03-28T18:30:00Z, until, 2026-03-30 09:00, 2026-03-30T13:00:00Z",
        "2026-03-28T18:30:00Z, for, 12h, 2026-03-29T06:30:00Z",
    })
    void endIsTheNextSuchTime(Instant now, String field, String value, Instant end) {
        JsonObject request = new JsonObject().put(field, value).put("created_by", "Ann@desk");
        RotaOverride takeover = new TakeoverRequest(request, SETTINGS, RECIPIENTS, at(now)).read();
        assertThat(takeover.person()).isEqualTo("ann");
        assertThat(takeover.startsAt()).isEqualTo(now);
        assertThat(takeover.endsAt()).isEqualTo(end);
    }

    @Test
    void timeThatCannotBeStoredIsRefused() {
        JsonObject request = new JsonObject()
                .put("starts_at", "+999999999-06-01T00:00:00Z")
                .put("for", "6h")
                .put("created_by", "ann");
        assertThatThrownBy(() -> new TakeoverRequest(request, SETTINGS, RECIPIENTS, at(Instant.EPOCH)).read())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("starts_at: found \"+999999999-06-01T00:00:00Z\"; allowed: times such as ");
    }

    @Test
    void refusalNamesPeopleWhoCanBeNotified() {
        Recipients recipients = new Recipients(Set.of("ann"), SETTINGS, List.of());
        JsonObject request = new JsonObject().put("for", "6h").put("created_by", "bob");
        assertThatThrownBy(() -> new TakeoverRequest(request, SETTINGS, recipients, at(Instant.EPOCH)).read())
                .hasMessage("person: is missing, and the sender \"bob\" has no receiver; allowed: ann");
        request.put("person", "root");
        assertThatThrownBy(() -> new TakeoverRequest(request, SETTINGS, recipients, at(Instant.EPOCH)).read())
                .hasMessage("person: \"root\" is not in oncall.people; allowed: ann");
    }
}
