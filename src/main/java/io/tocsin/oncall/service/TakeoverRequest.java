package io.tocsin.oncall.service;

import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.oncall.Duty;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.Recipients;
import io.tocsin.platform.call.RequestFields;
import io.tocsin.platform.time.TimeParser;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.serve.CommandKeys;
import io.vertx.core.json.JsonObject;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Reads and checks the request to take over. Errors are {@link IllegalArgumentException}s for its sender. */
record TakeoverRequest(JsonObject body, OnCallSettings settings, Recipients recipients, TimeParser times) {
    private static final int MAX_NAME = 256;

    @Limit("days of an override")
    static final int LONGEST_DAYS = 366;

    /** The rota that the shipped rules name. */
    private static final String USUAL = "oncall";

    RotaOverride read() {
        String createdBy = RequestFields.text(body, "created_by", MAX_NAME, true);
        String rota = rota(settings, RequestFields.text(body, "rota", MAX_NAME, false));
        Instant now = times.now();
        Object from = body.getValue(key("from"));
        Instant present = now.truncatedTo(ChronoUnit.SECONDS);
        Instant startsAt = from == null
                ? present
                : parser(from, rota).start(key("from"), from.toString()).truncatedTo(ChronoUnit.SECONDS);
        startsAt = startsAt.isBefore(present) ? present : startsAt;
        Instant endsAt = end(rota, startsAt);
        if (!endsAt.isAfter(startsAt) || endsAt.isAfter(startsAt.plus(Duration.ofDays(LONGEST_DAYS)))) {
            throw new IllegalArgumentException(
                    key("until") + ": " + times.text(endsAt) + " is not within a year after " + times.text(startsAt));
        }
        String person = person(recipients, "person", RequestFields.text(body, "person", MAX_NAME, false), createdBy);
        Absences.requirePresent(recipients, person, new Duty(rota, startsAt, endsAt), times);
        return new RotaOverride(UUID.randomUUID().toString(), rota, person, startsAt, endsAt, createdBy, now);
    }

    /** The stored takeover that a new one only repeats, as the retry of a request does, with no later one in its way. */
    static Optional<RotaOverride> repeatedBy(RotaOverride asked, Collection<RotaOverride> stored) {
        List<RotaOverride> rivals = stored.stream()
                .filter(one -> one.rota().equals(asked.rota())
                        && one.startsAt().isBefore(asked.endsAt())
                        && asked.startsAt().isBefore(one.endsAt()))
                .toList();
        return rivals.stream()
                .filter(same -> same.person().equals(asked.person())
                        && same.createdBy().equals(asked.createdBy())
                        && same.endsAt().equals(asked.endsAt())
                        && (same.startsAt().equals(asked.startsAt())
                                || same.active(asked.updatedAt()) && asked.active(asked.updatedAt())))
                .filter(same -> rivals.stream()
                        .allMatch(other -> other == same || other.updatedAt().isBefore(same.updatedAt())))
                .findFirst();
    }

    /** The rota that a request names, or means if the name is null or empty. */
    static String rota(OnCallSettings settings, String name) {
        Set<String> rotas = settings.rotas().keySet();
        if (rotas.isEmpty()) {
            throw new IllegalArgumentException("there is no rota; add one below oncall.rotas in the configuration");
        }
        String rota = name == null ? "" : name;
        if (rota.isEmpty() && (rotas.size() == 1 || rotas.contains(USUAL))) {
            return rotas.size() == 1 ? rotas.iterator().next() : USUAL;
        }
        if (!rotas.contains(rota)) {
            throw new IllegalArgumentException("rota: " + found(rota) + "; there are " + String.join(", ", rotas));
        }
        return rota;
    }

    /** The person named, else the sender: the account or the user before {@code @host}. */
    static String person(Recipients recipients, String field, String given, String createdBy) {
        return among(
                recipients.people().stream().filter(recipients::reaches).toList(), recipients, field, given, createdBy);
    }

    /** The same among some people, whether they can be reached or not. */
    static String among(
            Collection<String> allowed, Recipients recipients, String field, String given, String createdBy) {
        String name = given.isEmpty() ? createdBy.replaceFirst("@.*", "") : given;
        return allowed.stream()
                .filter(person -> composed(person).equalsIgnoreCase(composed(name)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(field + ": "
                        + refusal(recipients, name, given.isEmpty()) + "; allowed: " + String.join(", ", allowed)));
    }

    private static String refusal(Recipients recipients, String name, boolean sender) {
        boolean known =
                recipients.people().stream().anyMatch(person -> composed(person).equalsIgnoreCase(composed(name)));
        return (sender ? "is missing, and the sender " : "")
                + Text.quoted(name, 60)
                + (known ? " has no receiver" : " is not in oncall.people");
    }

    /** An accented letter can be typed as one character or as two. */
    private static String composed(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC);
    }

    /** A key under the name that the request uses. */
    private String key(String name) {
        return CommandKeys.TAKEOVER.written(body, name);
    }

    private Instant end(String rota, Instant startsAt) {
        Object span = body.getValue("for");
        if ((span == null) == (body.getValue(key("until")) == null)) {
            throw new IllegalArgumentException("for: " + (span == null ? "is missing" : "cannot be combined with until")
                    + "; set either for, such as 6h, or until, such as 18:00");
        }
        if (span == null) {
            Object until = body.getValue(key("until"));
            return parser(until, rota)
                    .end(key("until"), until.toString(), startsAt)
                    .truncatedTo(ChronoUnit.SECONDS);
        }
        try {
            return startsAt.plus(Text.duration(span.toString()));
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException invalid) {
            throw new IllegalArgumentException("for: " + invalid.getMessage(), invalid);
        }
    }

    /** Without {@code time_zone}, a time of day alone is one of the rota's zone, in which its hand-overs are written too. */
    private TimeParser parser(Object time, String rota) {
        boolean unified = settings.zones() != null && settings.zones().unified();
        return !unified && TimeParser.isTimeOfDay(time.toString())
                ? new TimeParser(settings.rotas().get(rota).zone(), times.now())
                : times;
    }

    private static String found(String text) {
        return text.isEmpty() ? "is missing" : "found " + Text.quoted(text, 40);
    }
}
