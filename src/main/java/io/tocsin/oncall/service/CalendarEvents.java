package io.tocsin.oncall.service;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tocsin.oncall.ICalendar.Event;
import io.tocsin.oncall.Shift;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.json.Required;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The events that the calendar of a rota has published, by their beginning. Calendar programs take a changed event only if its
 * sequence number has risen, so the numbers are stored. An event that is gone is kept without a person, as it may come back.
 */
final class CalendarEvents {
    private final NavigableMap<Instant, Event> events = new TreeMap<>();

    private record EventJson(
            @JsonUnwrapped Shift shift, @Required int sequence, Instant modified) {}

    /** @param document from {@link #document}; null before the first calendar */
    CalendarEvents(String document) {
        for (EventJson one : JsonBinder.decodeList(document, EventJson.class)) {
            events.put(one.shift().from(), new Event(one.shift(), one.sequence(), one.modified()));
        }
    }

    /** Takes the present shifts, at least one, in order and without a gap. */
    CalendarEvents revise(List<Shift> shifts, Instant now) {
        Map<Instant, Event> before = new TreeMap<>(events);
        events.headMap(shifts.get(0).from()).clear();
        events.replaceAll((from, gone) -> new Event(new Shift(null, from, from), gone.sequence(), gone.modified()));
        for (Shift shift : shifts) {
            Event known = before.get(shift.from());
            if (shift.person() != null) {
                events.put(
                        shift.from(),
                        known != null && known.shift().equals(shift)
                                ? known
                                : new Event(
                                        shift,
                                        known == null ? 0 : known.sequence() + 1,
                                        now.truncatedTo(ChronoUnit.SECONDS)));
            }
        }
        return this;
    }

    /** The events of the calendar, in order. */
    List<Event> present() {
        return events.values().stream()
                .filter(event -> event.shift().person() != null)
                .toList();
    }

    /** All events as the store keeps them. */
    String document() {
        return JsonBinder.encode(events.values().stream()
                .map(event -> new EventJson(event.shift(), event.sequence(), event.modified()))
                .toList());
    }
}
