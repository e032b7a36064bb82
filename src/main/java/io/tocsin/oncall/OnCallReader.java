package io.tocsin.oncall;

import io.tocsin.model.DidYouMean;
import io.tocsin.model.Limit;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.OnCallSettings.Hours;
import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.PersonSettings.Defaults;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.Key;
import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.SettingProblem;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.silence.MaintenanceReader;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads {@code oncall}: people with their receivers, and rotas. */
public final class OnCallReader {
    @Limit("layers of a rota")
    private static final int MAX_LAYERS = 100;

    @Limit("people of a layer of a rota")
    private static final int MAX_PEOPLE = 100;

    @Limit("hours in `restrict` of a layer of a rota")
    private static final int MAX_HOURS = 100;

    private final Map<String, String> routedLike;
    private final Set<String> receivers;
    private final Map<String, List<Contact>> people = new LinkedHashMap<>();
    private final Map<String, PersonSettings> personSettings = new LinkedHashMap<>();
    private final Set<ContactMethodKind> ways;
    private final Map<String, ZoneId> receiverZones = new LinkedHashMap<>();
    private final Map<String, ConfigSection> testedRotas = new LinkedHashMap<>();

    /** The people whose entry says when they sleep, by a zone or by quiet hours. */
    private final Set<String> withOwnNight = new HashSet<>();

    private Map<String, Rota> rotas = Map.of();

    /** Whether hours are in UTC only because the file names no zone. */
    private boolean lacksZone;

    private PersonSettings.QuietHours quietHours;
    private Set<LocalDate> holidays = Set.of();
    private boolean sparesSleepers = true;

    /**
     * For a configuration.
     *
     * @param receivers the names of the configured receivers
     * @param ways the ways whose service is configured
     */
    public OnCallReader(Map<String, String> routedLike, Set<String> receivers, Set<ContactMethodKind> ways) {
        this.ways = ways;
        this.routedLike = routedLike;
        this.receivers = receivers;
    }

    /**
     * The people and rotas below the key {@code oncall} of a scenario, with its {@code holidays}. Their default zone is UTC. A case begins
     * at night, so warnings neither wait nor lose their calls unless it says so.
     */
    public static OnCallSettings read(YamlNode.Mapping keys, Consumer<SettingProblem> problems) {
        ProblemCollector report = new ProblemCollector();
        ConfigSection root = new ConfigSection(Key.COMMON, keys, report);
        OnCallReader reader = new OnCallReader(Map.of(), Set.of(), Set.of(ContactMethodKind.values()));
        reader.sparesSleepers = false;
        OnCallSettings settings = reader.read(root, ZoneOffset.UTC, ZoneOffset.UTC);
        report.problems().forEach(problems);
        return settings;
    }

    /** @param readerZone the time zone of people, unless the section or their entry names one */
    public OnCallSettings read(ConfigSection root, ZoneId defaultZone, ZoneId readerZone) {
        holidays = HolidaysReader.read(root);
        try (ConfigSection section = root.section("oncall")) {
            ZoneId zone = section.byDefault("zone", defaultZone).value("zone");
            Defaults defaults = defaults(section);
            quietHours = defaults.quietHours();
            section.section("people")
                    .entries()
                    .forEach((name, entry) -> person(name, entry, section.has("zone") ? zone : readerZone, defaults));
            lacksZone = !root.has("time_zone")
                    && !section.has("zone")
                    && readerZone.normalized().equals(ZoneOffset.UTC);
            rotas = new LinkedHashMap<>();
            section.entries("rotas", entry -> rota(entry, zone)).forEach(rota -> rotas.put(rota.name(), rota));
            if (section.has("zone")) {
                rotas.values().forEach(this::addReceiverZones);
            }
            return new OnCallSettings(
                            routedLike,
                            people,
                            rotas,
                            personSettings,
                            countryCodes(section),
                            section.value("shift_notices"),
                            Map.of(),
                            null,
                            null,
                            Set.of())
                    .withAckFor(section.value("ack_for"))
                    .withHolidays(holidays);
        }
    }

    private Defaults defaults(ConfigSection section) {
        if (!sparesSleepers) {
            section.byDefault("calls_for", Severity.INFO.wire())
                    .byDefault("quiet_hours", PersonSettings.QuietHours.NONE);
        }
        Severity calls = Severity.ofWord(section.text("calls_for")).orElseThrow();
        return new Defaults(
                calls == Severity.INFO ? null : calls,
                PersonReader.quietHours(section, section.text("quiet_hours"), ZoneOffset.UTC));
    }

    /** Null if the key is not set. */
    private static List<String> countryCodes(ConfigSection section) {
        if (!section.has("country_codes")) {
            return null;
        }
        return section.list("country_codes").stream()
                .map(text -> section.parsed("country_codes", text, OnCallReader::countryCode))
                .filter(Objects::nonNull)
                .toList();
    }

    private static String countryCode(String text) {
        if (!isCountryCode(text)) {
            throw new IllegalArgumentException(Text.quoted(text, 40)
                    + " is not a country code; write + and up to 6 digits with which numbers begin, such as \"+43\"");
        }
        return text.startsWith("+") ? text : "+" + text;
    }

    /** Whether an item of {@code country_codes} is written as it should; YAML takes the + of a number for its sign. */
    public static boolean isCountryCode(String text) {
        return text != null && text.matches("\\+?[1-9][0-9]{0,5}");
    }

    /** By receiver, the time zone of its person, else that of a rota that notifies it; only zones that {@link #read} has found. */
    public Map<String, ZoneId> receiverZones() {
        return receiverZones;
    }

    /** The times of day in {@code oncall.quiet_hours}, after {@link #read}; null if there are none. */
    public PersonSettings.QuietHours quietHours() {
        return quietHours;
    }

    /** The names of the rotas with {@code test_page: true}, after {@link #read}. */
    public Set<String> testedRotas() {
        return Set.copyOf(testedRotas.keySet());
    }

    /**
     * Returns the zones with their {@link TimeZones#nights}, and warns of test pages that would take the night in UTC for want of a zone.
     * Call it after {@link #read}.
     *
     * @param named by receiver, the zone that it names itself
     */
    public TimeZones withNights(TimeZones zones, Map<String, ZoneId> named) {
        Map<String, ZoneId> nights = new LinkedHashMap<>();
        rotas.values().stream()
                .flatMap(rota -> rota.members().stream())
                .filter(person -> !withOwnNight.contains(person))
                .forEach(person -> people.getOrDefault(person, List.of(new Contact(person, Duration.ZERO))).stream()
                        .map(contact -> named.get(contact.receiver()))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .ifPresent(zone -> nights.put(person, zone)));
        testedRotas.forEach((name, entry) -> {
            if (lacksZone
                    && rotas.containsKey(name)
                    && rotas.get(name).members().stream()
                            .anyMatch(one -> !withOwnNight.contains(one) && !nights.containsKey(one))) {
                entry.warning(
                        "test_page",
                        "sounds an alarm during the day in UTC, which may be your night; set time_zone to the zone you live in");
            }
        });
        return new TimeZones(zones.rules(), zones.readers(), zones.unified(), nights);
    }

    private void addReceiverZones(Rota rota) {
        for (Layer layer : rota.layers()) {
            for (String name : layer.people()) {
                people.getOrDefault(name, List.of(new Contact(name, Duration.ZERO)))
                        .forEach(contact -> receiverZones.putIfAbsent(contact.receiver(), rota.zone()));
            }
        }
    }

    private void person(String name, ConfigSection entry, ZoneId usualZone, Defaults defaults) {
        PersonReader reader = new PersonReader(name, entry, ways, defaults);
        PersonSettings person = reader.read(receivers, usualZone);
        personSettings.put(name, person);
        people.put(name, reader.expected());
        if (entry.has("time_zone") || entry.has("quiet_hours") && person.quietHours() != null) {
            withOwnNight.add(name);
        }
        if (entry.has("time_zone")) {
            person.contacts().forEach(contact -> receiverZones.putIfAbsent(contact.receiver(), person.zone()));
        }
        if (person.contacts().stream().noneMatch(contact -> contact.receiver().equals(name))) {
            warnIfReceiverName(name, entry);
        }
    }

    private void warnIfReceiverName(String name, ConfigSection entry) {
        if (receivers.contains(name)) {
            entry.warning("is also the name of a receiver, which takes precedence in rules; choose another name");
        }
    }

    /** Null, after reporting why, if it has no valid layer. */
    private Rota rota(ConfigSection entry, ZoneId zone) {
        warnIfReceiverName(entry.name(), entry);
        if (people.containsKey(entry.name())) {
            entry.problem("has the name of a person; choose another one");
        }
        if (Boolean.TRUE.equals(entry.value("test_page"))) {
            testedRotas.put(entry.name(), entry);
        }
        List<Layer> layers = new ArrayList<>();
        for (ConfigSection layer :
                entry.has("layers") ? within(MAX_LAYERS, entry, "layers", entry.items("layers")) : List.of(entry)) {
            try (layer) {
                layer(layer).ifPresent(layers::add);
            }
        }
        return layers.isEmpty() ? null : new Rota(entry.name(), zone, layers);
    }

    private Optional<Layer> layer(ConfigSection entry) {
        List<String> names = within(MAX_PEOPLE, entry, "people", entry.list("people"));
        for (String name : names) {
            if (!people.containsKey(name) && !receivers.contains(name)) {
                entry.warning(
                        "people",
                        "names " + name + ", who is not under oncall.people and is not notified"
                                + DidYouMean.question(name, people.keySet()));
            }
        }
        Optional<HandoverReader.Handovers> handovers = new HandoverReader(entry).read();
        List<Hours> hours = within(MAX_HOURS, entry, "restrict", entry.list("restrict")).stream()
                .map(text -> entry.parsed("restrict", text, Hours::parse))
                .filter(Objects::nonNull)
                .toList();
        if (holidays.isEmpty() && hours.stream().anyMatch(Hours::onHolidays)) {
            entry.warning("restrict", MaintenanceReader.NO_HOLIDAYS);
        }
        return handovers
                .filter(any -> !names.isEmpty())
                .map(at -> new Layer(names, at.first(), at.every(), entry.has("from"), hours, Order.Counted.BY_TURNS));
    }

    /** The list of a key; an empty one, after reporting it, if it is too long. */
    private static <T> List<T> within(int most, ConfigSection entry, String key, List<T> list) {
        if (list.size() > most) {
            entry.problem(key, "has " + list.size() + " entries; at most " + most + " are allowed");
        }
        return list.size() > most ? List.of() : list;
    }
}
