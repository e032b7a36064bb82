package io.tocsin.oncall.service;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tocsin.model.Severity;
import io.tocsin.oncall.Absence;
import io.tocsin.oncall.Shift;
import io.tocsin.platform.json.OrEmpty;
import io.tocsin.recipients.RotaOverride;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;

/**
 * The response of {@code GET /api/v1/oncall}. Its parts are also the responses to changes.
 *
 * @param ackFor after which an acknowledgement expires; null for never
 * @param absences those that have not ended
 * @param gaps when somebody who is away is on call in a rota, as everybody else is away too
 * @param rowGaps the same for the rows of routing tables
 */
public record OnCallResponse(
        List<RotaEntry> rotas,
        @OrEmpty List<PersonEntry> people,
        @JsonProperty("ack_for_ms") Duration ackFor,
        @OrEmpty List<Feed> feeds,
        @OrEmpty List<Absence> absences,
        @OrEmpty List<RotaShift> gaps,
        @OrEmpty List<RowGap> rowGaps,
        Set<LocalDate> holidays,
        @OrEmpty List<TakeoverEntry> takeovers) {
    /**
     * A rota with the shifts of the time ahead.
     *
     * @param next null if it does not hand over
     */
    public record RotaEntry(
            String name,
            ZoneId zone,
            List<String> people,
            ShiftEntry now,
            ShiftEntry next,
            List<ShiftEntry> shifts,
            List<ShiftEntry> turns) {}

    /** A shift. The person is null if no one is on call, and an end is null where only the time that was looked at ends. */
    public record ShiftEntry(String person, Instant startsAt, Instant endsAt) {
        static ShiftEntry of(Shift shift, Instant from, Instant to) {
            return new ShiftEntry(
                    shift.person(),
                    shift.from().equals(from) ? null : shift.from(),
                    shift.to().equals(to) ? null : shift.to());
        }
    }

    /** A person with the contact methods that work. */
    public record PersonEntry(
            String name,
            List<ContactEntry> receivers,
            @JsonUnwrapped PersonResponse.LastReached reached) {}

    /** A contact method, its delay, and the lowest severity that it takes. */
    public record ContactEntry(
            String receiver, @JsonProperty("after_ms") Duration after, Severity minSeverity) {}

    /** A secret address of a calendar, without its token. */
    public record Feed(String id, String rota, String createdBy, Instant createdAt) {}

    /**
     * A feed that was just created, with its token in its address.
     *
     * @param url null without {@code http.link}
     */
    public record NewFeed(
            @JsonUnwrapped Feed feed,
            String path,
            @JsonInclude(JsonInclude.Include.NON_NULL) String url) {}

    /** A part of a shift that an absence affects. */
    public record RotaShift(String rota, String person, Instant startsAt, Instant endsAt) {
        static RotaShift of(String rota, Shift shift) {
            return new RotaShift(rota, shift.person(), shift.from(), shift.to());
        }
    }

    /** A time in which the row at a place of a routing table pages somebody who is away. */
    public record RowGap(String row, String person, Instant startsAt, Instant endsAt) {}

    /** The shifts that others get because of an absence, and the gaps in which everybody of a rota or of a row is away. */
    public record AbsenceEffects(List<RotaShift> covers, List<RotaShift> gaps, List<RowGap> rowGaps) {}

    /** An absence that was just entered. */
    public record NewAbsence(
            @JsonUnwrapped Absence absence, @JsonUnwrapped AbsenceEffects effects) {}

    /**
     * A {@link RotaOverride}.
     *
     * @param swapId only in the list of all, and only if it is half of a swap; else null
     */
    public record TakeoverEntry(
            String id,
            String rota,
            String person,
            Instant startsAt,
            Instant endsAt,
            String createdBy,
            @JsonInclude(JsonInclude.Include.NON_NULL) String swapId) {
        static TakeoverEntry of(RotaOverride one) {
            return of(one, null);
        }

        /** @param swap null for none */
        static TakeoverEntry of(RotaOverride one, Swap swap) {
            return new TakeoverEntry(
                    one.id(),
                    one.rota(),
                    one.person(),
                    one.startsAt(),
                    one.endsAt(),
                    one.createdBy(),
                    swap == null ? null : swap.id());
        }
    }

    /** The two takeovers by which two people swap shifts. */
    public record SwapEntry(String id, String rota, List<TakeoverEntry> takeovers) {
        static SwapEntry of(Swap swap) {
            return new SwapEntry(
                    swap.id(),
                    swap.first().rota(),
                    swap.both().stream().map(TakeoverEntry::of).toList());
        }
    }
}
