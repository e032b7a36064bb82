package io.tocsin.notify;

import io.tocsin.recipients.ContactMethodKind;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The settings of a service by which people are reached directly, such as the section {@code phone}. The configuration derives a
 * receiver from it for each person of {@code oncall.people} and each of its ways; see {@link WayService}.
 */
public interface WayServiceSettings {
    /** The ways that it offers with these settings. */
    Set<ContactMethodKind> ways();

    /**
     * The settings of the receiver that is one of these ways for a person. {@link RunningKind#create} makes the receiver from them, also
     * for people who never use the way, so that must cost little.
     *
     * @param zone the time zone of the person
     */
    WaySettings settings(String person, ContactMethodKind way, ZoneId zone);

    /** Whether its messages contain a link to respond. */
    default boolean hasAnswerLink() {
        return false;
    }

    /** The ways that services offer together. */
    static Set<ContactMethodKind> ways(List<WayServiceSettings> services) {
        return services.stream().flatMap(service -> service.ways().stream()).collect(Collectors.toSet());
    }

    /** The settings of all ways that services offer a person. */
    static List<WaySettings> settings(List<WayServiceSettings> services, String person, ZoneId zone) {
        return services.stream()
                .flatMap(service -> service.ways().stream().sorted().map(way -> service.settings(person, way, zone)))
                .toList();
    }
}
