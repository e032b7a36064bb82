package io.tocsin.oncall.service;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tocsin.oncall.DefaultRoute;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.PersonSettings;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.TimeZones;
import io.tocsin.platform.json.OrEmpty;
import io.tocsin.platform.json.Required;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** The part of {@link OnCallSettings} that decides who is notified when, as recordings have it. It has no phone numbers. */
public record OnCallJson(
        @OrEmpty Set<LocalDate> holidays,
        @JsonProperty("ack_for_ms") Duration ackFor,
        @OrEmpty Map<String, RouteJson> defaultRoutes,
        ZonesJson zones,
        Map<String, String> routedLike,
        Map<String, List<Contact>> people,
        @OrEmpty Map<String, QuietJson> quietHours,
        List<RotaJson> rotas) {

    /** Quiet hours; {@code hours} is a text such as {@code 22:00-07:00}. */
    record QuietJson(
            String hours,
            ZoneId zone,
            @JsonInclude(NON_DEFAULT) boolean passUnknownImpact) {
        static QuietJson of(QuietHours quiet) {
            return quiet == null ? null : new QuietJson(quiet.text(), quiet.zone(), quiet.passUnknownImpact());
        }

        QuietHours quietHours() {
            QuietHours times = QuietHours.parse(hours, zone);
            return new QuietHours(times.from(), times.to(), zone, passUnknownImpact);
        }
    }

    record RouteJson(
            @JsonUnwrapped QuietJson quiet, @Required boolean warnings) {
        DefaultRoute route() {
            return new DefaultRoute(warnings, quiet == null || quiet.hours() == null ? null : quiet.quietHours());
        }
    }

    record ZonesJson(
            @Required ZoneId rules,
            @Required ZoneId readers,
            @Required boolean unified) {}

    /** The JSON of some settings. */
    public static OnCallJson of(OnCallSettings settings) {
        Map<String, RouteJson> routes = new TreeMap<>();
        settings.defaultRoutes()
                .forEach((name, route) ->
                        routes.put(name, new RouteJson(QuietJson.of(route.quietHours()), route.warnings())));
        Map<String, QuietJson> quiet = new TreeMap<>();
        settings.personSettings().forEach((name, person) -> quiet.put(name, QuietJson.of(person.quietHours())));
        quiet.values().removeIf(Objects::isNull);
        TimeZones zones = settings.zones();
        return new OnCallJson(
                settings.holidays(),
                settings.ackFor(),
                routes,
                zones == null ? null : new ZonesJson(zones.rules(), zones.readers(), zones.unified()),
                new TreeMap<>(settings.routedLike()),
                new TreeMap<>(settings.people()),
                quiet,
                settings.rotas().values().stream().map(RotaJson::of).toList());
    }

    /** The settings in some JSON; none for null, as a recording may be older than they are. */
    public static OnCallSettings settings(OnCallJson json) {
        return json == null ? OnCallSettings.NONE : json.settings();
    }

    private OnCallSettings settings() {
        Map<String, PersonSettings> persons = new HashMap<>();
        quietHours.forEach((name, quiet) -> persons.put(
                name,
                new PersonSettings(
                        null,
                        people.get(name),
                        quiet.quietHours(),
                        quiet.zone(),
                        Set.of(),
                        PersonSettings.Defaults.NONE)));
        Map<String, Rota> byName = new LinkedHashMap<>();
        rotas.forEach(rota -> byName.put(rota.name(), rota.rota()));
        Map<String, DefaultRoute> routes = new HashMap<>();
        defaultRoutes.forEach((name, route) -> routes.put(name, route.route()));
        return new OnCallSettings(routedLike, people, byName, persons, null, false, Map.of(), null, null, Set.of())
                .withHolidays(holidays)
                .withAckFor(ackFor)
                .withRouting(
                        routes, zones == null ? null : new TimeZones(zones.rules(), zones.readers(), zones.unified()));
    }
}
