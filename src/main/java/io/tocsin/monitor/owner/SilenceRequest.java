package io.tocsin.monitor.owner;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.SilenceRequests;
import io.tocsin.platform.call.RequestFields;
import io.tocsin.platform.time.TimeParser;
import io.tocsin.serve.CommandKeys;
import io.tocsin.silence.AccountScope;
import io.tocsin.silence.MatcherSet;
import io.tocsin.silence.Silence;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/** Reads and checks the request to create or edit a silence. Errors are {@link IllegalArgumentException}s for its sender. */
final class SilenceRequest {
    private static final int MAX_NAME = 256;
    private static final int MAX_COMMENT = 4096;

    @Limit("characters of all regular expressions of a silence when their repetitions are written out")
    private static final int MAX_SIZE = 60_000;

    private final JsonObject body;
    private final TimeParser times;

    /** The silence that is edited; null for a new one. */
    private final Silence former;

    private SilenceRequest(JsonObject body, Silence former, TimeParser times) {
        this.times = times;
        this.body = body;
        this.former = former;
    }

    /**
     * The silence that a request asks for.
     *
     * @param former has what the request leaves out; null for a new silence
     * @param clusters the known clusters, to tell whether it would silence everything
     * @param zone that of times that name none
     * @throws AccountScope.Refused if its matchers contradict those of the account
     */
    static Silence read(
            JsonObject body,
            Silence former,
            AccountScope scope,
            Collection<String> clusters,
            ZoneId zone,
            Instant now) {
        return new SilenceRequest(body, former, new TimeParser(zone, now))
                .silence(scope, clusters, now.truncatedTo(ChronoUnit.MILLIS));
    }

    /** The checked matchers of a request. */
    static List<LabelMatcher> matchers(JsonObject body) {
        List<LabelMatcher> matchers = new ArrayList<>();
        Object given = body.getValue("matchers");
        for (Object one :
                given instanceof JsonArray list ? list : given == null ? new JsonArray() : JsonArray.of(given)) {
            if (!(one instanceof String text)) {
                throw new IllegalArgumentException(
                        "matchers: found " + RequestFields.found(one) + "; allowed: text such as node=n3");
            }
            matchers.add(named("matchers: ", () -> LabelMatcher.parse(text)));
        }
        long size = MatcherSet.size(matchers);
        if (size > MAX_SIZE) {
            throw new IllegalArgumentException("matchers: their expressions have " + size
                    + " characters when repetitions such as {100} are written out; allowed: " + MAX_SIZE
                    + " in all, so use smaller counts, or + or *");
        }
        named("matchers: ", () -> MatcherSet.of(matchers));
        return matchers;
    }

    private Silence silence(AccountScope scope, Collection<String> clusters, Instant now) {
        List<LabelMatcher> asked = keeps("matchers") ? former.matchers() : matchers(body);
        List<LabelMatcher> ofAccount =
                scope.forSilence(asked).stream().distinct().toList();
        List<LabelMatcher> matchers = AccountScope.together(asked, ofAccount);
        if (!isTrue("all") && !keeps("matchers") && MatcherSet.of(matchers).needsConfirmation(clusters)) {
            throw new IllegalArgumentException(
                    "matchers: they match every alert, or every alert that lacks a label; confirm this with --all,"
                            + " in JSON \"all\": true, or name a node, a type or the value of a label");
        }
        Object from = body.getValue(key("from"));
        Instant startsAt = keeps("from")
                ? former.startsAt()
                : from == null ? now : times.start(key("from"), from.toString()).truncatedTo(ChronoUnit.MILLIS);
        startsAt = startsAt.isBefore(now) ? now : startsAt;
        if (former != null && former.active(now) && startsAt.isAfter(now) && !isTrue(SilenceRequests.MAY_PAUSE)) {
            throw new IllegalArgumentException(
                    key("from") + ": the silence has begun, and its alerts would be notified until "
                            + times.text(startsAt) + "; change only its end, or expire it and add another");
        }
        boolean isExtended = former != null && isTrue("extend");
        Instant endsAt = keeps("until") && keeps("for") && !isExtended
                ? former.endsAt()
                : end(startsAt, isExtended && former.endsAt().isAfter(startsAt) ? former.endsAt() : startsAt);
        if (isExtended && endsAt.isBefore(former.endsAt())) {
            throw new IllegalArgumentException(key("until") + ": the silence lasts until " + times.text(former.endsAt())
                    + " already, which is after " + times.text(endsAt) + "; to shorten it, edit it");
        }
        if (!endsAt.isAfter(startsAt)) {
            throw new IllegalArgumentException(key("until") + ": " + times.text(endsAt) + " is not after "
                    + (startsAt.equals(now) ? "the present time, " : key("from") + ", ") + times.text(startsAt));
        }
        return new Silence(
                UUID.randomUUID().toString(),
                matchers,
                startsAt,
                endsAt,
                text("created_by", MAX_NAME, true),
                keeps("message") ? former.comment() : text(key("message"), MAX_COMMENT, false),
                now,
                ofAccount,
                now,
                null);
    }

    /** Whether an edit leaves the value of a key as it is. */
    private boolean keeps(String name) {
        return former != null && body.getValue(key(name)) == null;
    }

    private boolean isTrue(String name) {
        Object value = body.getValue(name);
        if (former != null && value != null && !(value instanceof Boolean)) {
            throw new IllegalArgumentException(
                    name + ": found " + RequestFields.found(value) + "; allowed: true or false");
        }
        return Boolean.TRUE.equals(value);
    }

    /** @param countsFrom the instant from which {@code for} counts */
    private Instant end(Instant startsAt, Instant countsFrom) {
        Object until = body.getValue(key("until"));
        Instant endsAt = until == null
                ? null
                : times.end(key("until"), until.toString(), startsAt).truncatedTo(ChronoUnit.MILLIS);
        Object span = body.getValue("for");
        if ((endsAt == null) == (span == null)) {
            throw new IllegalArgumentException(
                    (endsAt == null ? "for: is missing" : "for: cannot be combined with " + key("until"))
                            + "; set either for, such as 2h, or until");
        }
        if (endsAt != null) {
            return endsAt;
        }
        Duration lasts = named("for: ", () -> Text.duration(String.valueOf(span)));
        if (lasts.isZero()) {
            throw new IllegalArgumentException("for: expected more than 0s");
        }
        return named("for: ", () -> countsFrom.plus(lasts));
    }

    /** A key under the name that the request uses. */
    private String key(String name) {
        return CommandKeys.SILENCE.written(body, name);
    }

    private String text(String field, int max, boolean required) {
        return RequestFields.text(body, field, max, required);
    }

    private static <T> T named(String where, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException fault) {
            throw new IllegalArgumentException(where + fault.getMessage(), fault);
        }
    }
}
