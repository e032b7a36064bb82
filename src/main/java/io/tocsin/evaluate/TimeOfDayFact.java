package io.tocsin.evaluate;

import io.tocsin.model.TimeOfDay;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.rule.FactHandle;

/**
 * The hour and the day of the week as a fact, while some rule asks for it. Follows from the time of the session alone, so that a
 * replay sees the same hours.
 */
final class TimeOfDayFact implements ExpiryWheel.Target {
    /** Every offset from UTC is a multiple of it, also in summer time. */
    private static final long STEP_MS = 15 * 60_000;

    private final ExpiryWheel expiries;
    private ZoneId zone;
    private boolean wanted;

    /** The instant of the latest entry in the expiry wheel, milliseconds since 1970. */
    private long scheduled;

    private TimeOfDay fact;
    private FactHandle handle;
    private KieSession session;

    TimeOfDayFact(ZoneId zone, ExpiryWheel expiries) {
        this.zone = zone;
        this.expiries = expiries;
    }

    void attach(KieSession session) {
        this.session = session;
    }

    /** Inserts the fact, or removes it, as the rules of a set ask for it or not. */
    void use(RuleSet rules, long now) {
        wanted = rules.wants(TimeOfDay.class);
        if (wanted) {
            put(now);
            schedule(now);
        } else if (handle != null) {
            session.delete(handle);
            handle = null;
            fact = null;
        }
    }

    /** Follows the clock of another zone from now on. */
    void use(ZoneId other, long now) {
        zone = other;
        expire(now);
    }

    /** Updates the fact at the beginning of another hour. */
    void expire(long now) {
        if (wanted) {
            put(now);
            schedule(now);
        }
    }

    private void put(long now) {
        TimeOfDay newest = at(now);
        if (handle == null) {
            handle = session.insert(newest);
        } else if (!newest.equals(fact)) {
            session.update(handle, newest);
        }
        fact = newest;
    }

    private TimeOfDay at(long instant) {
        ZonedDateTime local = Instant.ofEpochMilli(instant).atZone(zone);
        return new TimeOfDay(local.getHour(), local.getDayOfWeek(), zone.getId());
    }

    /** Waits for the next instant with another hour; a change of summer time may repeat an hour or leave one out. */
    private void schedule(long now) {
        long next = now;
        do {
            next = (next / STEP_MS + 1) * STEP_MS;
        } while (at(next).equals(at(now)));
        if (next != scheduled) {
            expiries.push(next, this);
            scheduled = next;
        }
    }

    void refill() {
        if (fact != null) {
            handle = session.insert(fact);
        }
    }

    void copyInto(KieSession other) {
        if (fact != null) {
            other.insert(fact);
        }
    }
}
