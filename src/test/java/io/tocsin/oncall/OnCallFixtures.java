package io.tocsin.oncall;

import io.tocsin.recipients.ContactMethodKind;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Creates values of this package with defaults for what most tests leave open. */
public final class OnCallFixtures {
    private OnCallFixtures() {}

    /** People have receivers, and nothing else. */
    public static OnCallSettings onCallSettings(
            Map<String, String> routedLike,
            Map<String, List<OnCallSettings.Contact>> people,
            Map<String, OnCallSettings.Rota> rotas) {
        return new OnCallSettings(routedLike, people, rotas, Map.of(), null, false, Map.of(), null, null, Set.of());
    }

    /** People may enter any number, and are not told of their shifts. */
    public static OnCallSettings onCallSettings(
            Map<String, String> routedLike,
            Map<String, List<OnCallSettings.Contact>> people,
            Map<String, OnCallSettings.Rota> rotas,
            Map<String, PersonSettings> personSettings) {
        return new OnCallSettings(
                routedLike, people, rotas, personSettings, null, false, Map.of(), null, null, Set.of());
    }

    /** Shifts of one length, of which the first is that of the first person. */
    public static OnCallSettings.Layer layer(
            List<String> people,
            LocalDateTime first,
            Duration length,
            boolean begins,
            List<OnCallSettings.Hours> hours) {
        return new OnCallSettings.Layer(
                people, first, new OnCallSettings.Cadence.Fixed(length), begins, hours, Order.Counted.BY_TURNS);
    }

    /** Without defaults. */
    public static PersonSettings personSettings(
            String phone,
            List<OnCallSettings.Contact> contacts,
            PersonSettings.QuietHours quietHours,
            ZoneId zone,
            Set<ContactMethodKind> ways) {
        return new PersonSettings(phone, contacts, quietHours, zone, ways, PersonSettings.Defaults.NONE);
    }
}
