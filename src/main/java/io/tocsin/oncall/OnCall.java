package io.tocsin.oncall;

import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.recipients.RotaOverride;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Who is notified at present on this member, with the rotas, takeovers and absences in force. Any thread may read and replace them. */
public final class OnCall implements Supplier<Recipients> {
    /** The night of a person without quiet hours. */
    private static final QuietHours USUAL_NIGHT =
            new QuietHours(LocalTime.of(22, 0), LocalTime.of(7, 0), ZoneOffset.UTC);

    private Set<String> receivers;
    private volatile OnCallSettings settings;
    private volatile List<RotaOverride> takeovers = List.of();
    private volatile List<RotaOverride> withPast = List.of();
    private volatile Map<String, StoredWays> ways = Map.of();
    private volatile List<Absence> absences = List.of();
    private volatile Recipients recipients;

    /**
     * As the configuration says, until takeovers are {@linkplain #replace set}.
     *
     * @param receivers the names of the configured receivers
     */
    public OnCall(Set<String> receivers, OnCallSettings settings) {
        this.receivers = receivers;
        this.settings = settings;
        resolve();
    }

    private void resolve() {
        recipients = under(receivers, settings);
    }

    /**
     * Replaces the takeovers. Nothing changes if they are the same.
     *
     * @param now those that ended before are left out
     */
    public synchronized void replace(List<RotaOverride> all, Instant now) {
        withPast = List.copyOf(all);
        List<RotaOverride> present =
                all.stream().filter(one -> one.endsAt().isAfter(now)).toList();
        if (!present.equals(takeovers)) {
            takeovers = present;
            resolve();
        }
    }

    /**
     * Puts the receivers, people and rotas of another configuration in force, all at once.
     *
     * @param changed by name, the rotas that differ from the former configuration, as they go on from the running shift; the
     *     others stay as they are in force
     */
    public synchronized void reconfigure(Set<String> names, OnCallSettings configured, Map<String, Rota> changed) {
        Map<String, Rota> rotas = new LinkedHashMap<>(configured.rotas());
        rotas.replaceAll(settings.rotas()::getOrDefault);
        rotas.replaceAll(changed::getOrDefault);
        receivers = names;
        settings = configured.withRotas(rotas);
        resolve();
    }

    /** The receivers behind names as they would be under another configuration. */
    public synchronized Recipients under(Set<String> names, OnCallSettings configured) {
        Map<String, Map<OnCallSettings.Contact, String>> failing = new HashMap<>();
        configured.personSettings().forEach((name, person) -> {
            StoredWays stored = person.completed(ways.getOrDefault(name, StoredWays.NONE));
            failing.put(name, new PersonWays(name, person, stored).failing());
        });
        failing.values().removeIf(Map::isEmpty);
        return new Recipients(names, configured.with(ways), takeovers, failing, absences);
    }

    /** Replaces the rotas of the configuration by those of the same name. Nothing changes if they are the same. */
    public synchronized void replace(Map<String, Rota> inForce) {
        Map<String, Rota> rotas = new LinkedHashMap<>(settings.rotas());
        rotas.replaceAll(inForce::getOrDefault);
        if (!rotas.equals(settings.rotas())) {
            settings = settings.withRotas(rotas);
            resolve();
        }
    }

    /** Replaces what is stored about the ways of people, by their names. Nothing changes if it is the same. */
    public synchronized void replaceWays(Map<String, StoredWays> stored) {
        if (!stored.equals(ways)) {
            ways = Map.copyOf(stored);
            resolve();
        }
    }

    /** Replaces the absences, including those that have ended lately. Nothing changes if they are the same. */
    public synchronized void replaceAbsences(List<Absence> all) {
        if (!all.equals(absences)) {
            absences = List.copyOf(all);
            resolve();
        }
    }

    /** Replaces what is stored about the ways of one person. */
    public synchronized void put(String person, StoredWays stored) {
        Map<String, StoredWays> all = new HashMap<>(ways);
        all.put(person, stored);
        replaceWays(all);
    }

    /** How a person is reached; empty unless the person is under {@code oncall.people}. */
    public Optional<PersonWays> ways(String person) {
        return Optional.ofNullable(settings.personSettings().get(person))
                .map(configured -> new PersonWays(person, configured, ways.getOrDefault(person, StoredWays.NONE)));
    }

    /**
     * The hours in which a person sleeps, and is spared notices and test pages. They are in the zone that the person has chosen or that
     * the entry names, else in that of the person's receiver, else in the usual one.
     */
    public QuietHours night(String person) {
        OnCallSettings present = settings;
        Optional<PersonWays> own = ways(person)
                .map(one -> new PersonWays(
                        person, one.configured(), one.configured().completed(one.stored())));
        ZoneId zone = own.map(one -> one.stored().choice())
                .map(StoredWays.Choice::zone)
                .or(() -> Optional.ofNullable(present.zones())
                        .map(zones -> zones.nights().get(person)))
                .or(() -> own.map(PersonWays::zone))
                .or(() -> present.rotas().values().stream().findFirst().map(Rota::zone))
                .orElse(ZoneOffset.UTC);
        QuietHours hours = own.map(PersonWays::quietHours).orElse(USUAL_NIGHT);
        return new QuietHours(hours.from(), hours.to(), zone);
    }

    /** The {@link #settings} with the ways that people have chosen and that work. */
    public OnCallSettings inForce() {
        return settings.with(ways);
    }

    /** The schedule of a rota, also with the takeovers that have ended. */
    public Schedule withPast(String rota) {
        return new Schedule(settings.rotas().get(rota), withPast, recipients.timeOff(), recipients::reaches);
    }

    /** Adds takeovers all at once, or replaces those with the same ids. */
    public synchronized void put(List<RotaOverride> changed, Instant now) {
        List<RotaOverride> all = new ArrayList<>(withPast);
        all.removeIf(one -> changed.stream().anyMatch(other -> other.id().equals(one.id())));
        all.addAll(changed);
        replace(all, now);
    }

    /** The takeovers that have not ended. */
    public List<RotaOverride> takeovers() {
        return takeovers;
    }

    /** The people of the configuration and the rotas in force. */
    public OnCallSettings settings() {
        return settings;
    }

    /** The receivers behind names; another object after each change. */
    @Override
    public Recipients get() {
        return recipients;
    }
}
