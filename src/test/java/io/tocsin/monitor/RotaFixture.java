package io.tocsin.monitor;

import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.PersonSettings;
import io.tocsin.oncall.StoredWays;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A rota {@code oncall} with shifts of an hour, whose people get an SMS and after 3 minutes a call. Times are minutes. */
abstract class RotaFixture extends SchedulesFixture {
    private static final String NUMBER = "+15550100";

    /** A table that routes to the rota and its channel, and does not escalate. */
    static final String NEVER = "receivers,escalate\nchat oncall,never\n";

    /** A table that leaves all alerts to the shipped rules. */
    static final String SHIPPED = "labels,receivers\nteam=other,chat\n";

    private OnCall onCall;

    /**
     * Starts with a table.
     *
     * @param others people who are in no rota
     */
    void start(String table, List<String> rota, String... others) {
        Set<String> receivers = new HashSet<>(List.of("log", "slack", "chat", "net"));
        Map<String, List<Contact>> contacts = new HashMap<>();
        Map<String, PersonSettings> people = new HashMap<>();
        Set<String> names = new HashSet<>(rota);
        names.addAll(List.of(others));
        for (String name : names) {
            contacts.put(name, contacts(name));
            contacts(name).forEach(one -> receivers.add(one.receiver()));
            Set<ContactMethodKind> ways = Set.of(ContactMethodKind.SMS, ContactMethodKind.CALL);
            people.put(name, OnCallFixtures.personSettings(NUMBER, contacts(name), null, ZoneOffset.UTC, ways));
        }
        LocalDateTime first = LocalDateTime.ofInstant(MonitorFixture.START, ZoneOffset.UTC);
        Layer layer = OnCallFixtures.layer(rota, first, Duration.ofHours(1), false, List.of());
        Map<String, Rota> rotas = Map.of("oncall", new Rota("oncall", ZoneOffset.UTC, List.of(layer)));
        onCall = new OnCall(receivers, OnCallFixtures.onCallSettings(Map.of(), contacts, rotas, people));
        start(table);
        fixture.configure(onCall.get(), 0);
    }

    List<Contact> contacts(String person) {
        return List.of(
                new Contact(person + "/sms", Duration.ZERO), new Contact(person + "/call", Duration.ofMinutes(3)));
    }

    /** From a minute on, exactly these ways of a person are reported as failing. */
    void fail(double minute, String person, ContactMethodKind... ways) {
        double second = at(minute);
        StoredWays stored = StoredWays.NONE;
        for (ContactMethodKind way : ways) {
            stored = stored.with(way, new StoredWays.Report("is refused", NUMBER));
        }
        onCall.put(person, stored);
        changed(second);
    }

    void override(double minute, String person) {
        double second = at(minute);
        Instant now = MonitorFixture.at(second);
        onCall.put(
                List.of(new RotaOverride(person + minute, "oncall", person, now, now.plusSeconds(7200), person, now)),
                now);
        changed(second);
    }

    private void changed(double second) {
        fixture.useRecipients(onCall.get());
        fixture.advance(second);
    }

    void restart(double minute) {
        fixture.configure(onCall.get(), at(minute));
    }

    /** What was planned until a minute and since the last call, each with the minute at which it is due: {@code 3 ann/call FIRED}. */
    List<String> due(double until) {
        at(until);
        List<String> due = fixture.notifications.stream()
                .filter(one -> !one.receiver().equals("log"))
                .map(one -> one.state() == NotificationState.SKIPPED
                        ? one.receiver() + " withdrawn"
                        : Duration.between(MonitorFixture.START, one.nextAttemptAt())
                                        .toMinutes() + " " + one.receiver() + " " + one.change())
                .toList();
        fixture.notifications.clear();
        return due;
    }

    /** The detail of the last notification of a receiver. */
    String detail(String receiver) {
        return fixture.notifications.stream()
                .filter(one -> one.receiver().equals(receiver))
                .reduce((earlier, later) -> later)
                .orElseThrow()
                .detail();
    }
}
