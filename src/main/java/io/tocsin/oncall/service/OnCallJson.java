package io.tocsin.oncall.service;

import io.tocsin.model.Severity;
import io.tocsin.oncall.Absence;
import io.tocsin.oncall.DefaultRoute;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Cadence;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.OnCallSettings.Former;
import io.tocsin.oncall.OnCallSettings.Hours;
import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.Order;
import io.tocsin.oncall.PersonSettings;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.TimeZones;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Who is on call when, in the header of a recording and in the store. */
public final class OnCallJson {
    private OnCallJson() {}

    /** What decides who is notified when; no phone numbers. */
    public static JsonObject write(OnCallSettings settings) {
        JsonObject routedLike = new JsonObject();
        new TreeMap<>(settings.routedLike()).forEach(routedLike::put);
        JsonObject people = new JsonObject();
        new TreeMap<>(settings.people()).forEach((name, contacts) -> people.put(name, write(contacts)));
        JsonObject quiet = new JsonObject();
        new TreeMap<>(settings.personSettings()).forEach((name, person) -> {
            QuietHours hours = person.quietHours();
            if (hours != null) {
                quiet.put(name, write(hours));
            }
        });
        JsonObject routes = new JsonObject();
        new TreeMap<>(settings.defaultRoutes())
                .forEach((name, route) -> routes.put(
                        name,
                        (route.quietHours() == null ? new JsonObject() : write(route.quietHours()))
                                .put("warnings", route.warnings())));
        return new JsonObject()
                .put("holidays", write(settings.holidays()))
                .put("ack_for_ms", ackForMs(settings))
                .put("default_routes", routes)
                .put("zones", settings.zones() == null ? null : write(settings.zones()))
                .put("routed_like", routedLike)
                .put("people", people)
                .put("quiet_hours", quiet)
                .put("rotas", array(settings.rotas().values(), OnCallJson::write));
    }

    /** Dates in their order. */
    public static JsonArray write(Set<LocalDate> dates) {
        return array(new TreeSet<>(dates), LocalDate::toString);
    }

    /** The dates that {@link #write(Set)} has written; none for null. */
    public static Set<LocalDate> dates(JsonArray json) {
        return json == null
                ? Set.of()
                : texts(json).stream().map(LocalDate::parse).collect(Collectors.toSet());
    }

    /** An absence, as the store, recordings and the API have it. */
    public static JsonObject write(Absence absence) {
        return new JsonObject()
                .put("id", absence.id())
                .put("person", absence.person())
                .put("starts_at", absence.from().toString())
                .put("ends_at", absence.until().toString())
                .put("created_by", absence.createdBy());
    }

    /** The absences of a list that {@link #write(Absence)} has filled; none for null. */
    public static List<Absence> absences(JsonArray json) {
        return json == null
                ? List.of()
                : objects(
                        json,
                        one -> new Absence(
                                one.getString("id"),
                                one.getString("person"),
                                Instant.parse(one.getString("starts_at")),
                                Instant.parse(one.getString("ends_at")),
                                one.getString("created_by")));
    }

    private static JsonObject write(QuietHours hours) {
        JsonObject json =
                JsonObject.of("hours", hours.text(), "zone", hours.zone().getId());
        return hours.passUnknownImpact() ? json.put("pass_unknown_impact", true) : json;
    }

    private static QuietHours quietHours(JsonObject json) {
        QuietHours times = QuietHours.parse(json.getString("hours"), ZoneId.of(json.getString("zone")));
        return new QuietHours(times.from(), times.to(), times.zone(), json.getBoolean("pass_unknown_impact", false));
    }

    private static JsonObject write(TimeZones zones) {
        return JsonObject.of(
                "rules", zones.rules().getId(), "readers", zones.readers().getId(), "unified", zones.unified());
    }

    private static TimeZones zones(JsonObject json) {
        return json == null
                ? null
                : new TimeZones(
                        ZoneId.of(json.getString("rules")),
                        ZoneId.of(json.getString("readers")),
                        json.getBoolean("unified"));
    }

    private static Map<String, DefaultRoute> defaultRoutes(JsonObject json) {
        Map<String, DefaultRoute> routes = new LinkedHashMap<>();
        for (String name : json.fieldNames()) {
            JsonObject route = json.getJsonObject(name);
            routes.put(
                    name,
                    new DefaultRoute(
                            route.getBoolean("warnings"), route.containsKey("hours") ? quietHours(route) : null));
        }
        return routes;
    }

    /** {@link OnCallSettings#ackFor} in milliseconds; null for no limit. */
    static Long ackForMs(OnCallSettings settings) {
        return settings.ackFor() == null ? null : settings.ackFor().toMillis();
    }

    /** The contacts of a person. */
    public static JsonArray write(List<Contact> contacts) {
        return array(contacts, contact -> {
            JsonObject json = JsonObject.of(
                    "receiver", contact.receiver(), "after_ms", contact.after().toMillis());
            if (contact.least() != null) {
                json.put("min_severity", contact.least().name());
            }
            return contact.every() == null
                    ? json
                    : json.put("every_ms", contact.every().toMillis());
        });
    }

    /** The contacts that {@link #write(List)} has written. */
    public static List<Contact> contacts(JsonArray json) {
        return objects(
                json,
                one -> new Contact(
                        one.getString("receiver"),
                        Duration.ofMillis(one.getLong("after_ms")),
                        one.containsKey("every_ms") ? Duration.ofMillis(one.getLong("every_ms")) : null,
                        one.containsKey("min_severity") ? Severity.valueOf(one.getString("min_severity")) : null));
    }

    /** A rota with its former states. */
    public static JsonObject write(Rota rota) {
        JsonObject json = new JsonObject()
                .put("name", rota.name())
                .put("zone", rota.zone().getId())
                .put("layers", array(rota.layers(), OnCallJson::write));
        Former former = rota.former();
        return former == null
                ? json
                : json.put("former", write(former.rota()))
                        .put("changed_at", former.until().toString());
    }

    private static JsonObject write(Layer layer) {
        JsonObject json = new JsonObject();
        if (layer.every() instanceof Cadence.Fixed fixed) {
            json.put("length_s", fixed.length().toSeconds());
        } else if (layer.every() instanceof Cadence.Monthly monthly) {
            json.put("months", monthly.months())
                    .put("week", monthly.week())
                    .put("day", monthly.day() == null ? null : monthly.day().name());
        }
        if (layer.order() instanceof Order.Continued continued) {
            json.put("since", continued.since().toString())
                    .put("running", new JsonArray(continued.running()))
                    .put("next", continued.next());
        }
        return json.put("by_turns", layer.order() != Order.Counted.BY_HANDOVERS)
                .put("people", new JsonArray(layer.people()))
                .put("first", layer.first().toString())
                .put("begins", layer.begins())
                .put("hours", array(layer.hours(), OnCallJson::write));
    }

    private static JsonObject write(Hours hours) {
        JsonObject json = new JsonObject()
                .put("days", array(new TreeSet<>(hours.days()), DayOfWeek::name))
                .put("from", hours.from().toString())
                .put("to", hours.to().toString());
        return hours.onHolidays() ? json.put("holiday", true) : json;
    }

    /** The settings; none if the recording is older than they are. */
    public static OnCallSettings read(JsonObject json) {
        if (json == null) {
            return OnCallSettings.NONE;
        }
        Map<String, String> routedLike = new LinkedHashMap<>();
        json.getJsonObject("routed_like").forEach(one -> routedLike.put(one.getKey(), (String) one.getValue()));
        Map<String, List<Contact>> people = new LinkedHashMap<>();
        JsonObject contacts = json.getJsonObject("people");
        for (String name : contacts.fieldNames()) {
            people.put(name, contacts(contacts.getJsonArray(name)));
        }
        Map<String, PersonSettings> personSettings = new LinkedHashMap<>();
        JsonObject quiet = json.getJsonObject("quiet_hours", new JsonObject());
        for (String name : quiet.fieldNames()) {
            QuietHours hours = quietHours(quiet.getJsonObject(name));
            personSettings.put(name, new PersonSettings(null, people.get(name), hours, hours.zone(), Set.of()));
        }
        Map<String, Rota> rotas = new LinkedHashMap<>();
        for (Rota rota : objects(json.getJsonArray("rotas"), OnCallJson::rota)) {
            rotas.put(rota.name(), rota);
        }
        Long ackForMs = json.getLong("ack_for_ms");
        return new OnCallSettings(routedLike, people, rotas, personSettings)
                .withHolidays(dates(json.getJsonArray("holidays")))
                .withAckFor(ackForMs == null ? null : Duration.ofMillis(ackForMs))
                .withRouting(
                        defaultRoutes(json.getJsonObject("default_routes", new JsonObject())),
                        zones(json.getJsonObject("zones")));
    }

    /** The rota that {@link #write(Rota)} has written. */
    public static Rota rota(JsonObject json) {
        JsonObject former = json.getJsonObject("former");
        return new Rota(
                json.getString("name"),
                ZoneId.of(json.getString("zone")),
                objects(json.getJsonArray("layers"), OnCallJson::layer),
                former == null ? null : new Former(rota(former), Instant.parse(json.getString("changed_at"))));
    }

    private static Cadence cadence(JsonObject layer) {
        if (!layer.containsKey("months")) {
            return new Cadence.Fixed(Duration.ofSeconds(layer.getLong("length_s")));
        }
        String day = layer.getString("day");
        return new Cadence.Monthly(
                layer.getInteger("months"), layer.getInteger("week"), day == null ? null : DayOfWeek.valueOf(day));
    }

    private static Order order(JsonObject layer) {
        if (layer.containsKey("since")) {
            return new Order.Continued(
                    Instant.parse(layer.getString("since")),
                    texts(layer.getJsonArray("running")),
                    layer.getInteger("next"));
        }
        return layer.getBoolean("by_turns", false) ? Order.Counted.BY_TURNS : Order.Counted.BY_HANDOVERS;
    }

    private static Layer layer(JsonObject json) {
        return new Layer(
                texts(json.getJsonArray("people")),
                LocalDateTime.parse(json.getString("first")),
                cadence(json),
                json.getBoolean("begins"),
                objects(
                        json.getJsonArray("hours"),
                        one -> new Hours(
                                texts(one.getJsonArray("days")).stream()
                                        .map(DayOfWeek::valueOf)
                                        .collect(Collectors.toSet()),
                                LocalTime.parse(one.getString("from")),
                                LocalTime.parse(one.getString("to")),
                                one.getBoolean("holiday", false))),
                order(json));
    }

    private static <T> JsonArray array(Collection<T> items, Function<T, Object> json) {
        return new JsonArray(items.stream().map(json).toList());
    }

    private static <T> List<T> objects(JsonArray array, Function<JsonObject, T> item) {
        return array.stream().map(one -> item.apply((JsonObject) one)).toList();
    }

    private static List<String> texts(JsonArray array) {
        return array.stream().map(String.class::cast).toList();
    }
}
