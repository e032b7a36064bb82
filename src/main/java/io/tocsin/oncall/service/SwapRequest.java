package io.tocsin.oncall.service;

import io.tocsin.bus.Failure;
import io.tocsin.oncall.Duty;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.Shift;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.call.RequestFields;
import io.tocsin.platform.time.TimeParser;
import io.tocsin.recipients.RotaOverride;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;

/**
 * Reads the request to swap two shifts, and finds them in the rota. A request that is wrong in itself throws an
 * {@link IllegalArgumentException}; one that does not fit the rota as it is now throws a refusal with {@link Failure#CONFLICT}.
 */
final class SwapRequest {
    private static final int MAX_NAME = 256;

    private final JsonObject body;
    private final OnCallSettings settings;
    private final Recipients recipients;
    private final TimeParser times;
    private final Instant present;
    private final Instant horizon;

    SwapRequest(JsonObject body, OnCallSettings settings, Recipients recipients, TimeParser times) {
        this.body = body;
        this.settings = settings;
        this.recipients = recipients;
        this.times = times;
        this.present = times.now().truncatedTo(ChronoUnit.SECONDS);
        this.horizon = present.plus(Duration.ofDays(TakeoverRequest.LONGEST_DAYS));
    }

    /** Computes a year of shifts, so do not call it on an event loop. */
    Swap read() {
        String createdBy = RequestFields.text(body, "created_by", MAX_NAME, true);
        String person = TakeoverRequest.person(
                recipients, "person", RequestFields.text(body, "person", MAX_NAME, false), createdBy);
        String other =
                TakeoverRequest.person(recipients, "with", RequestFields.text(body, "with", MAX_NAME, true), createdBy);
        if (person.equals(other)) {
            throw new IllegalArgumentException("with: found " + other + " on both sides; allowed: another person");
        }
        Rota rota = rota(person, other);
        List<Shift> shifts = recipients.schedules().get(rota.name()).turns(present, horizon);
        Shift given = shift("give", person, rota, shifts);
        Shift taken = shift("take", other, rota, shifts);
        Swap swap = Swap.of(rota.name(), given, taken, createdBy, afterAllOthers(rota));
        swap.both().forEach(one -> Absences.requirePresent(recipients, one.person(), Duty.of(one), times));
        return swap;
    }

    /** The one that is named, else the only one with both people, else the usual one. */
    private Rota rota(String person, String other) {
        String name = RequestFields.text(body, "rota", MAX_NAME, false);
        List<Rota> shared = settings.rotas().values().stream()
                .filter(rota -> rota.layers().stream()
                        .flatMap(layer -> layer.people().stream())
                        .toList()
                        .containsAll(Set.of(person, other)))
                .toList();
        return name.isEmpty() && shared.size() == 1
                ? shared.get(0)
                : settings.rotas().get(TakeoverRequest.rota(settings, name));
    }

    /** Of overrides at one time the latest counts, and the clock of another member may have been ahead. */
    private Instant afterAllOthers(Rota rota) {
        Instant at = times.now().truncatedTo(ChronoUnit.MICROS);
        for (RotaOverride one : recipients.takeovers()) {
            if (one.rota().equals(rota.name()) && !one.updatedAt().isBefore(at)) {
                at = one.updatedAt().plus(1, ChronoUnit.MICROS);
            }
        }
        return at;
    }

    private Shift shift(String field, String person, Rota rota, List<Shift> shifts) {
        Object value = body.getValue(field);
        if (value instanceof JsonObject range) {
            return exactly(field, range, person, rota, shifts);
        }
        List<Shift> own =
                shifts.stream().filter(one -> person.equals(one.person())).toList();
        Shift next = own.stream()
                .filter(one -> one.from().isAfter(present))
                .findFirst()
                .orElse(null);
        Shift found = value == null ? next : during(field, value.toString(), own);
        if (found == null) {
            throw conflict(
                    value == null
                            ? person + " has no coming shift in " + rota.name()
                            : field + ": " + person + " has no present or coming shift in " + rota.name() + " at "
                                    + RequestFields.found(value)
                                    + (next == null ? "" : "; the next one begins " + times.text(next.from())));
        }
        if (found.to().equals(horizon)) {
            throw conflict("the shift of " + person + " in " + rota.name()
                    + " does not end within a year; add an override with dates instead");
        }
        return found;
    }

    /** The shift at a time, or the last one that touches a date; null if there is none. */
    private Shift during(String field, String text, List<Shift> own) {
        Instant start = times.start(field, text);
        Instant first = start.isBefore(present) && start.plusSeconds(60).isAfter(present) ? present : start;
        Instant last = TimeParser.isDay(text) ? times.end(field, text, start).minusNanos(1) : first;
        return own.stream()
                .filter(one -> one.to().isAfter(first) && !one.from().isAfter(last))
                .reduce((earlier, later) -> later)
                .orElse(null);
    }

    /** A time in all of which the person is on call. A client that shows shifts sends this, and so swaps only what it has shown. */
    private Shift exactly(String field, JsonObject range, String person, Rota rota, List<Shift> shifts) {
        if (range.getValue("until") == null || !Set.of("from", "until").containsAll(range.fieldNames())) {
            throw new IllegalArgumentException(field + ": found " + RequestFields.found(range.fieldNames())
                    + "; allowed: the key until, and from unless it begins now");
        }
        Object written = range.getValue("from");
        Instant start = written == null ? present : times.start(field + ".from", written.toString());
        Instant from = start.isBefore(present) ? present : start.truncatedTo(ChronoUnit.SECONDS);
        Instant until = times.end(field + ".until", range.getValue("until").toString(), from)
                .truncatedTo(ChronoUnit.SECONDS);
        if (!until.isAfter(from) || until.isAfter(horizon)) {
            throw new IllegalArgumentException(field + ".until: " + times.text(until) + " is not between "
                    + times.text(from) + " and " + times.text(horizon));
        }
        for (Shift one : shifts) {
            if (one.from().isBefore(until) && one.to().isAfter(from) && !person.equals(one.person())) {
                throw conflict((one.person() == null ? "no one" : one.person()) + " is on call in " + rota.name()
                        + " at " + times.text(one.from().isAfter(from) ? one.from() : from) + ", not " + person
                        + "; nothing was swapped");
            }
        }
        return new Shift(person, from, until);
    }

    private static RuntimeException conflict(String reason) {
        return Refusals.of(Failure.CONFLICT, reason);
    }
}
