package io.tocsin.night;

import io.tocsin.evaluate.EvaluateFixtures;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Head;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Topology;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.plan.RemovedReceiver;
import io.tocsin.oncall.Absence;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.PersonSettings;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.StoredWays;
import io.tocsin.platform.time.WeekTime;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.silence.MaintenanceSettings;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.vertx.core.json.JsonObject;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An installation as the product takes it, and as a scenario declares it, with the silences and takeovers so far. */
final class ProductSettings {
    /** The first shift of each rota begins on the day before the night. */
    private static final LocalDate FIRST_SHIFT = LocalDate.of(2026, 1, 4);

    private static final String NUMBER = "+15555550100";

    private final Night night;
    private final Installation installation;
    private final List<Absence> absences = new ArrayList<>();
    private final List<Silence> silences = new ArrayList<>();
    private final List<RotaOverride> takeovers = new ArrayList<>();

    /** By person and receiver, each contact method as it is written in the configuration. */
    private final Map<String, Map<String, String>> methods = new HashMap<>();

    private final Map<String, String> quietHours = new HashMap<>();
    private final Map<String, ZoneId> zones = new HashMap<>();
    private final Set<String> receivers;
    private Set<String> failing = Set.of();

    ProductSettings(Night night) {
        this.night = night;
        this.installation = night.installation();
        this.receivers = installation.receivers();
        Set<String> withPhone = new HashSet<>(installation.people());
        for (Event.ContactMethod method : night.all(Event.ContactMethod.class)) {
            if (ContactMethodKind.isWay(method.receiver())) {
                receivers.add(method.receiver());
                withPhone.remove(method.person());
            }
        }
        withPhone.forEach(person -> addMethod(Installation.phone(person), 0, 0, false));
        night.all(Event.LaterCall.class)
                .forEach(one -> addMethod(Installation.call(one.person()), one.after(), 0, false));
        night.all(Event.ContactMethod.class)
                .forEach(one -> addMethod(one.receiver(), one.after(), one.every(), one.onlyCritical()));
        night.all(Event.Abroad.class).forEach(one -> zones.put(one.person(), one.zone()));
        for (Event.QuietHours hours : night.all(Event.QuietHours.class)) {
            quietHours.put(hours.person(), hours.span().text(zone(hours.person())));
        }
    }

    private ZoneId zone(String person) {
        return zones.getOrDefault(person, ZoneOffset.UTC);
    }

    private void addMethod(String receiver, int after, int every, boolean onlyCritical) {
        String text = receiver
                + (after == 0 ? "" : " after " + after + "s")
                + (every == 0 ? "" : " every " + every + "s")
                + (onlyCritical ? " if critical" : "");
        methods.computeIfAbsent(Installation.person(receiver), any -> new LinkedHashMap<>())
                .put(receiver, text);
    }

    /** Sets the contact methods that have reported a failure; returns whether these are others than before. */
    boolean useFailing(Set<String> receivers) {
        boolean changed = !failing.equals(receivers);
        failing = receivers;
        return changed;
    }

    private List<OnCallSettings.Contact> contacts(String person) {
        return methods.get(person).values().stream()
                .map(text -> OnCallSettings.Contact.parse(text, "receiver"))
                .toList();
    }

    void add(Event.Silence silence) {
        Instant from = Span.instant(silence.span().from());
        Instant until = Span.instant(silence.span().until());
        silences.add(ModelFixtures.silence(
                "silence " + (silences.size() + 1), parsed(silence.matchers()), from, until, "somebody", "", from));
    }

    void add(Event.Takeover shift) {
        Instant from = Span.instant(shift.span().from());
        Instant until = Span.instant(shift.span().until());
        takeovers.add(new RotaOverride(
                "takeover " + (takeovers.size() + 1), shift.rota(), shift.person(), from, until, shift.person(), from));
    }

    void add(Event.Absence away) {
        Span span = away.span();
        absences.add(new Absence(
                "absence " + (absences.size() + 1),
                away.person(),
                Span.instant(span.from()),
                Span.instant(span.until()),
                away.person()));
    }

    private Set<LocalDate> holidays() {
        return night.all(Event.Holiday.class).isEmpty()
                ? Set.of()
                : Set.of(LocalDate.ofInstant(Span.BEGIN, ZoneOffset.UTC));
    }

    /** The days of the second layer of a rota; none if it has only one. */
    private List<String> secondLayer(String rota) {
        return night.all(Event.SecondLayer.class).stream()
                .filter(one -> one.rota().equals(rota))
                .map(Event.SecondLayer::days)
                .toList();
    }

    /** The key {@code days} of a window, with only as many of them as matter on a Monday that may be a holiday. */
    private String day(Installation.Window window) {
        String days = DaysOff.days(night, window.span());
        return days == null ? "mon" : days.replace("-fri", "").replace("sat-", "");
    }

    /** Renames a receiver, and returns what monitors are told of that. */
    OutputSettings rename(String receiver) {
        String renamed = Renames.renamed(receiver);
        receivers.remove(receiver);
        receivers.add(renamed);
        boolean pager = Installation.isPager(receiver);
        Set<String> pagers = installation.pagers();
        Set<String> sameIncidents = pager ? Set.of(renamed) : Set.of();
        pagers.addAll(sameIncidents);
        return new OutputSettings(
                Map.of(), pagers, pagers, Map.of(receiver, new RemovedReceiver(pager, false, sameIncidents)));
    }

    MonitorSettings monitor() {
        Topology topology =
                installation.quorum().isEmpty() ? null : new Topology(Head.DEFAULT_CLUSTER, installation.quorum(), 2);
        SessionSettings session = EvaluateFixtures.sessionSettings(
                Head.DEFAULT_CLUSTER, topology, Duration.ofSeconds(60), Duration.ofHours(24), new SeriesLimit(1000));
        return new MonitorSettings(
                session,
                recipients(),
                TelemetrySettings.TIMING_WINDOW,
                Map.of(),
                silences(),
                Map.of(),
                installation.pagers(),
                installation.pagers());
    }

    Recipients recipients() {
        Map<String, List<OnCallSettings.Contact>> people = new HashMap<>();
        Map<String, PersonSettings> entries = new HashMap<>();
        Map<String, StoredWays> stored = new HashMap<>();
        for (String person : installation.people()) {
            people.put(person, contacts(person));
            PersonSettings.QuietHours quiet = quietHours.containsKey(person)
                    ? PersonSettings.QuietHours.parse(quietHours.get(person), zone(person))
                    : null;
            Set<ContactMethodKind> ways = EnumSet.noneOf(ContactMethodKind.class);
            methods.get(person)
                    .keySet()
                    .forEach(receiver -> ContactMethodKind.of(receiver).ifPresent(ways::add));
            entries.put(
                    person,
                    OnCallFixtures.personSettings(
                            ways.isEmpty() ? null : NUMBER, people.get(person), quiet, zone(person), ways));
            if (ways.contains(ContactMethodKind.PUSH)) {
                stored.put(person, StoredWays.NONE.with(ContactMethodKind.PUSH, new StoredWays.Report(null, null)));
            }
        }
        for (String receiver : failing) {
            String person = Installation.person(receiver);
            stored.put(person, stored.getOrDefault(person, StoredWays.NONE).withFailure(receiver, "refuses"));
        }
        Map<String, OnCallSettings.Rota> rotas = new HashMap<>();
        LocalDateTime first = FIRST_SHIFT.atTime(Span.clock(installation.handover()));
        installation.rotas().forEach((name, members) -> {
            OnCallSettings.Layer layer = OnCallFixtures.layer(members, first, Duration.ofDays(1), true, List.of());
            List<OnCallSettings.Layer> layers = new ArrayList<>(List.of(layer));
            secondLayer(name)
                    .forEach(days -> layers.add(OnCallFixtures.layer(
                            List.of(members.get(1), members.get(0)),
                            first,
                            Duration.ofDays(1),
                            true,
                            List.of(OnCallSettings.Hours.parse(days)))));
            rotas.put(name, new OnCallSettings.Rota(name, ZoneOffset.UTC, layers));
        });
        OnCall onCall = new OnCall(
                Set.copyOf(receivers),
                OnCallFixtures.onCallSettings(Map.of(), people, rotas, entries).withHolidays(holidays()));
        onCall.replaceAbsences(absences);
        onCall.replace(takeovers, Span.BEGIN);
        onCall.replaceWays(stored);
        return onCall.get();
    }

    SilenceIndex silences() {
        List<MaintenanceSettings> windows = new ArrayList<>();
        for (Installation.Window window : installation.windows()) {
            Optional<DayOfWeek> day = WeekTime.dayOrHoliday(day(window));
            windows.add(new MaintenanceSettings(
                    "window-" + (windows.size() + 1),
                    day.map(Set::of).orElse(Set.of()),
                    Span.clock(window.span().from()),
                    Span.clock(window.span().until()),
                    ZoneOffset.UTC,
                    parsed(window.matchers()),
                    "",
                    day.isEmpty() ? holidays() : null));
        }
        return SilenceIndex.of(silences, windows);
    }

    /** The keys of a case of a scenario that declare the same. */
    JsonObject declaration() {
        JsonObject people = new JsonObject();
        installation.people().forEach(person -> people.put(person, declaration(person)));
        JsonObject rotas = new JsonObject();
        installation.rotas().forEach((name, members) -> {
            List<JsonObject> layers = new ArrayList<>(List.of(layer(members)));
            secondLayer(name)
                    .forEach(days -> layers.add(
                            layer(List.of(members.get(1), members.get(0))).put("restrict", days)));
            rotas.put(name, layers.size() == 1 ? layers.get(0) : JsonObject.of("layers", layers));
        });
        JsonObject keys = new JsonObject()
                .put("oncall", new JsonObject().put("people", people).put("rotas", rotas))
                .put("pagerduty", List.copyOf(installation.pagers()));
        holidays().forEach(date -> keys.put("holidays", List.of(date.toString())));
        if (!installation.quorum().isEmpty()) {
            keys.put("clusters", Map.of(Head.DEFAULT_CLUSTER, Map.of("nodes", installation.quorum())));
        }
        JsonObject windows = new JsonObject();
        for (Installation.Window window : installation.windows()) {
            windows.put(
                    "window-" + (windows.size() + 1),
                    new JsonObject()
                            .put("days", List.of(day(window)))
                            .put("from", Span.clock(window.span().from()).toString())
                            .put("until", Span.clock(window.span().until()).toString())
                            .put("zone", "UTC")
                            .put("matchers", written(window.matchers())));
        }
        return windows.isEmpty() ? keys : keys.put("maintenance", windows);
    }

    private JsonObject layer(List<String> people) {
        return new JsonObject()
                .put("people", people)
                .put("every", "1d")
                .put("handover", Span.clock(installation.handover()).toString())
                .put("from", FIRST_SHIFT.toString());
    }

    private JsonObject declaration(String person) {
        Collection<String> all = methods.get(person).values();
        List<String> ways = all.stream()
                .filter(ContactMethodKind::isWay)
                .map(text -> text.substring(person.length() + 1))
                .toList();
        JsonObject entry = new JsonObject()
                .put(
                        "receivers",
                        all.stream()
                                .filter(text -> !ContactMethodKind.isWay(text))
                                .toList());
        if (!ways.isEmpty()) {
            entry.put("phone", NUMBER).put("ways", ways);
        }
        if (zones.containsKey(person)) {
            entry.put("time_zone", zone(person).getId());
        }
        return quietHours.containsKey(person) ? entry.put("quiet_hours", quietHours.get(person)) : entry;
    }

    static List<String> written(List<Match> matchers) {
        return matchers.stream().map(Match::toString).toList();
    }

    private static List<LabelMatcher> parsed(List<Match> matchers) {
        return written(matchers).stream().map(LabelMatcher::parse).toList();
    }
}
