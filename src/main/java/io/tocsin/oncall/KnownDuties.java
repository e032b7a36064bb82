package io.tocsin.oncall;

import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.recipients.RotaOverride;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a person knows of the own duties, from which follows what the person has to be told. A change that is undone before it was
 * told is not told at all.
 *
 * @param duties as they were when the person was last up to date, earliest first
 * @param until the end of the time that was looked at then; what lies beyond is no change when it comes into view
 * @param since when these duties were found
 * @param announced the duties whose beginning needs no notice any more
 */
public record KnownDuties(List<Duty> duties, Instant until, Instant since, List<Duty> announced) {
    /** How long before a shift its notice is due, or before the night if the shift begins in it. */
    private static final Duration LEAD = Duration.ofHours(1);

    public KnownDuties {
        duties = List.copyOf(duties);
        announced = List.copyOf(announced);
    }

    /**
     * The duties of a person as they are planned at present.
     *
     * @param until the end of the time that was looked at
     * @param takeovers those of all people
     * @param night the hours in which the person sleeps
     */
    public record Plan(
            String person, List<Duty> duties, Instant until, List<RotaOverride> takeovers, QuietHours night) {}

    /**
     * What a person has to be told now.
     *
     * @param gained the times that someone else has given to the person
     * @param lost the times that someone else has taken from the person
     * @param beginning the duties that begin soon, or have begun
     * @param known what the person knows after that
     */
    public record News(List<Duty> gained, List<Duty> lost, List<Duty> beginning, KnownDuties known) {
        /** Whether there is nothing to tell. */
        public boolean isEmpty() {
            return gained.isEmpty() && lost.isEmpty() && beginning.isEmpty();
        }
    }

    /** Of a person who is taken to know the plan, and not to need a notice of a shift that has begun. */
    public static KnownDuties of(Plan plan, Instant now) {
        List<Duty> begun =
                plan.duties.stream().filter(one -> !one.from().isAfter(now)).toList();
        return new KnownDuties(plan.duties, plan.until, now, begun);
    }

    /** Compares them with the plan. At night there is news only if the person has been put on call before the morning. */
    public News news(Plan plan, Instant now) {
        Instant end = until.isBefore(plan.until) ? until : plan.until;
        List<Duty> before = Duty.within(duties, now, end);
        List<Duty> after = Duty.within(plan.duties, now, end);
        List<Duty> taken = ownTakeovers(plan, true);
        List<Duty> gained = Duty.without(Duty.without(after, before), taken);
        List<Duty> lost = Duty.without(Duty.without(before, after), ownTakeovers(plan, false));

        List<Duty> open =
                plan.duties.stream().filter(one -> one.to().isAfter(now)).toList();
        List<Duty> justTaken =
                taken.stream().filter(one -> !one.from().isAfter(now)).toList();
        // the parts of a shift that a takeover interrupts were announced with it
        List<Duty> settled = open.stream()
                .filter(one ->
                        Stream.concat(announced.stream(), justTaken.stream()).anyMatch(one::overlaps))
                .toList();

        Instant morning = plan.night.endAfter(now);
        if (morning != null && gained.stream().noneMatch(one -> one.from().isBefore(morning))) {
            boolean waits = !gained.isEmpty() || !lost.isEmpty();
            return new News(List.of(), List.of(), List.of(), waits ? this : knowing(plan, settled, now));
        }
        List<Duty> beginning = open.stream()
                .filter(one -> !settled.contains(one)
                        && !noticeAt(one.from(), plan.night).isAfter(now))
                .toList();
        List<Duty> all = open.stream()
                .filter(one -> settled.contains(one) || beginning.contains(one))
                .toList();
        return new News(gained, lost, beginning, knowing(plan, all, now));
    }

    private KnownDuties knowing(Plan plan, List<Duty> announced, Instant now) {
        return new KnownDuties(plan.duties, plan.until, plan.duties.equals(duties) ? since : now, announced);
    }

    /** The times of the takeovers that the person has entered since, for the person or for others. */
    private List<Duty> ownTakeovers(Plan plan, boolean forSelf) {
        return plan.takeovers.stream()
                .filter(one -> one.createdBy().equalsIgnoreCase(plan.person)
                        || one.createdBy().replaceFirst("@.*", "").equalsIgnoreCase(plan.person))
                .filter(one -> !one.updatedAt().isBefore(since) && one.person().equals(plan.person) == forSelf)
                .map(Duty::of)
                .toList();
    }

    private static Instant noticeAt(Instant start, QuietHours night) {
        Instant morning = night.endAfter(start.minus(LEAD));
        return morning != null && morning.isBefore(start) ? morning : wakingHourBefore(start, night);
    }

    /** An hour before a shift; if the person sleeps then, an hour before that night. */
    static Instant wakingHourBefore(Instant start, QuietHours night) {
        Instant usual = start.minus(LEAD);
        if (night.endAfter(usual) == null) {
            return usual;
        }
        ZonedDateTime evening = usual.atZone(night.zone()).with(night.from());
        return (evening.toInstant().isAfter(usual) ? evening.minusDays(1) : evening)
                .toInstant()
                .minus(LEAD);
    }
}
