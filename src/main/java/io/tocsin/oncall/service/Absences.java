package io.tocsin.oncall.service;

import io.tocsin.bus.Failure;
import io.tocsin.membership.IdPrefix;
import io.tocsin.model.Limit;
import io.tocsin.oncall.Absence;
import io.tocsin.oncall.Duty;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.Shift;
import io.tocsin.oncall.service.OnCallResponse.AbsenceEffects;
import io.tocsin.oncall.service.OnCallResponse.NewAbsence;
import io.tocsin.oncall.service.OnCallResponse.RotaShift;
import io.tocsin.oncall.service.OnCallResponse.RowGap;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.call.RequestFields;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.time.TimeParser;
import io.tocsin.store.SharedDocuments;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks, stores and describes absences. They are one shared document, so a change is in force on all members when it returns. */
final class Absences {
    /** The name of the document. */
    static final String NAME = "absences";

    @Limit("absences that have not ended")
    private static final int MAX_ABSENCES = 500;

    @Limit("days of an absence")
    private static final int LONGEST_DAYS = 366;

    /** Ended absences are kept for the calendar, which shows the previous month. */
    private static final Duration KEPT = Duration.ofDays(62);

    private static final int MAX_NAME = 256;

    private final OnCall onCall;
    private final SharedDocuments shared;
    private final Context context;
    private final Supplier<Map<String, Set<String>>> rows;

    /** @param rows gives those of {@link RowGaps} */
    Absences(OnCall onCall, SharedDocuments shared, Context context, Supplier<Map<String, Set<String>>> rows) {
        this.rows = rows;
        this.onCall = onCall;
        this.shared = shared;
        this.context = context;
    }

    /** Puts the absences among all documents about rotas in force. */
    static void load(OnCall onCall, Map<String, String> documents) {
        onCall.replaceAbsences(parse(documents.get(NAME)));
    }

    private static List<Absence> parse(String document) {
        return JsonBinder.decodeList(document, Absence.class);
    }

    /**
     * The absence that a request asks for. A date alone is a whole day by the wall clock, also when the clocks change on it.
     *
     * @throws IllegalArgumentException for its sender
     */
    Absence read(JsonObject body, TimeParser times) {
        String createdBy = RequestFields.text(body, "created_by", MAX_NAME, true);
        String person = TakeoverRequest.among(
                onCall.get().people(),
                onCall.get(),
                "person",
                RequestFields.text(body, "person", MAX_NAME, false),
                createdBy);
        Instant present = times.now().truncatedTo(ChronoUnit.SECONDS);
        String from = RequestFields.text(body, "from", MAX_NAME, false);
        Instant start = from.isEmpty() ? present : times.start("from", from).truncatedTo(ChronoUnit.SECONDS);
        Instant begins = start.isBefore(present) ? present : start;
        Instant ends = times.end("until", RequestFields.text(body, "until", MAX_NAME, false), begins)
                .truncatedTo(ChronoUnit.SECONDS);
        if (!ends.isAfter(begins)) {
            throw new IllegalArgumentException("until: the absence would end at " + times.text(ends)
                    + ", which is not after its beginning at " + times.text(begins) + "; allowed: a later time");
        }
        if (ends.isAfter(begins.plus(Duration.ofDays(LONGEST_DAYS)))) {
            throw new IllegalArgumentException(
                    "until: " + times.text(ends) + " is not within a year after " + times.text(begins));
        }
        return new Absence(UUID.randomUUID().toString(), person, begins, ends, createdBy);
    }

    /** Stores an absence unless the same one is stored, and returns it with who gets the shifts and with the gaps that are left. */
    Future<NewAbsence> add(Absence absence, Instant now) {
        Predicate<Absence> same = one -> one.person().equals(absence.person())
                && one.until().equals(absence.until())
                && (one.from().equals(absence.from()) || one.includes(now) && absence.includes(now));
        return change(now, all -> {
                    if (notEnded(all, now).size() < MAX_ABSENCES && all.stream().noneMatch(same)) {
                        all.add(absence);
                    }
                })
                .compose(all -> all.stream()
                        .filter(same)
                        .findFirst()
                        .map(stored -> preview(stored).map(effects -> new NewAbsence(stored, effects)))
                        .orElseGet(() -> Refusals.failed(
                                Failure.CONFLICT, "there are " + MAX_ABSENCES + " absences already; end some")));
    }

    /** Who would get the shifts of an absence, and the gaps that it would leave. Stores nothing. */
    Future<AbsenceEffects> preview(Absence absence) {
        return context.executeBlocking(() -> effects(absence));
    }

    /** Ends the absence whose id begins with a text, and returns it. */
    Future<Absence> end(String id, Instant now, Function<String, Future<Void>> allowed) {
        return IdPrefix.find(notEnded(onCall.get().timeOff().absences(), now), Absence::id, id, "absence")
                .compose(found -> allowed.apply(found.person()).map(found))
                .compose(found -> change(now, all -> all.replaceAll(one -> one.equals(found) ? one.endedAt(now) : one))
                        .map(found.endedAt(now)));
    }

    private Future<List<Absence>> change(Instant now, Consumer<List<Absence>> change) {
        return shared.change(NAME, document -> {
                    List<Absence> all = new ArrayList<>(parse(document));
                    // the ended ones have a bound too, and the latest stay
                    all.removeAll(all.stream()
                            .filter(one -> !one.until().isAfter(now))
                            .sorted(Comparator.comparing(Absence::until).reversed())
                            .skip(MAX_ABSENCES)
                            .toList());
                    all.removeIf(one -> one.until().isBefore(now.minus(KEPT)));
                    change.accept(all);
                    return JsonBinder.encode(all);
                })
                .map(Absences::parse);
    }

    private static List<Absence> notEnded(List<Absence> all, Instant now) {
        return all.stream()
                .filter(one -> one.until().isAfter(now))
                .sorted(Comparator.comparing(Absence::from))
                .toList();
    }

    /** The absences that have not ended. */
    static List<Absence> list(Recipients recipients, Instant now) {
        return notEnded(recipients.timeOff().absences(), now);
    }

    /** The parts of a time in which somebody who is away is on call in a rota. Do not call it on an event loop. */
    static List<RotaShift> gaps(Recipients recipients, Instant from, Instant to) {
        List<RotaShift> gaps = new ArrayList<>();
        recipients
                .schedules()
                .forEach((rota, schedule) ->
                        schedule.lastResorts(from, to).forEach(gap -> gaps.add(RotaShift.of(rota, gap))));
        return gaps;
    }

    /** The same for the rows of routing tables, until the end of each absence. */
    List<RowGap> rowGaps(Recipients recipients, Instant now) {
        return new RowGaps(rows.get(), recipients).of(list(recipients, now), now);
    }

    /** Computes up to a year of shifts. */
    private AbsenceEffects effects(Absence absence) {
        Recipients known = onCall.get();
        List<Absence> others = known.timeOff().absences().stream()
                .filter(one -> !one.equals(absence))
                .toList();
        Recipients without = withAbsences(known, others);
        Recipients with = withAbsences(
                known, Stream.concat(others.stream(), Stream.of(absence)).toList());
        List<RotaShift> covers = new ArrayList<>();
        List<RotaShift> gaps = new ArrayList<>();
        with.schedules().forEach((rota, schedule) -> {
            for (Shift own : without.schedules().get(rota).between(absence.from(), absence.until())) {
                if (absence.person().equals(own.person())) {
                    schedule.between(own.from(), own.to()).stream()
                            .filter(shift -> !absence.person().equals(shift.person()))
                            .forEach(shift -> covers.add(RotaShift.of(rota, shift)));
                    schedule.lastResorts(own.from(), own.to()).forEach(gap -> gaps.add(RotaShift.of(rota, gap)));
                }
            }
        });
        return new AbsenceEffects(covers, gaps, new RowGaps(rows.get(), with).of(List.of(absence), absence.from()));
    }

    private static Recipients withAbsences(Recipients known, List<Absence> absences) {
        return new Recipients(
                known.receivers(), known.settings(), known.takeovers(), known.failingContacts(), absences);
    }

    /**
     * Refuses to put somebody on call who would be passed over.
     *
     * @throws IllegalArgumentException if the person is away during the duty
     */
    static void requirePresent(Recipients recipients, String person, Duty duty, TimeParser times) {
        for (Absence one : recipients.timeOff().absences()) {
            if (one.person().equals(person) && one.overlaps(duty.from(), duty.to())) {
                throw new IllegalArgumentException(person + " is away from " + times.text(one.from()) + " until "
                        + times.text(one.until()) + "; choose another time or person, or first end that absence with"
                        + " ./tocsin oncall away --end " + one.id().replaceAll("-.*", ""));
            }
        }
    }
}
