package io.tocsin.monitor.escalation;

import io.tocsin.monitor.plan.DuePages;
import io.tocsin.monitor.plan.StandIns;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.PagingState;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Knows which alerts have to be looked at for {@link StandIns} and {@link DuePages}: those that have changed, and at a hand-over those that wait. */
public final class PagingReview {
    private final Supplier<Recipients> recipients;
    private Set<String> changed = new TreeSet<>();

    /** Until when notifications of people wait; null if none does. */
    private Instant lastDue;

    /** The next hand-over, by {@link #scheduleOf}. */
    private Instant handOver = Instant.MIN;

    private Recipients scheduleOf;

    public PagingReview(Supplier<Recipients> recipients) {
        this.recipients = recipients;
    }

    /** Notes that an alert, its routes or its people may have changed. */
    public void changed(StoredAlert life) {
        if (life != null && (StandIns.concern(life, recipients.get()) || DuePages.concern(life))) {
            changed.add(life.alert().id());
        }
    }

    /** Takes note of the notifications that wait for the people of an alert. */
    public void planned(StoredAlert life, Instant now) {
        for (PagingState.Wait wait : life.tracking().paging().waiting().values()) {
            lastDue = lastDue == null || wait.due().isAfter(lastDue) ? wait.due() : lastDue;
            if (scheduleOf != recipients.get() || !handOver.isAfter(now)) {
                scheduleOf = recipients.get();
                handOver = scheduleOf.nextChange(now);
            }
        }
    }

    /** When {@link #runDeadlines} has to be called next; null if no hand-over comes while a notification waits. */
    public Instant nextDue() {
        return lastDue == null || handOver.isAfter(lastDue) ? null : handOver;
    }

    /** Has the alerts with waiting notifications looked at, if a hand-over has come. */
    public void runDeadlines(Collection<StoredAlert> open, Instant now) {
        if (nextDue() != null && !nextDue().isAfter(now)) {
            lastDue = null;
            open.stream()
                    .filter(life -> !life.tracking().paging().waiting().isEmpty())
                    .forEach(this::changed);
        }
    }

    /** Returns the ids of the alerts to look at, and forgets them. */
    public Set<String> drain() {
        if (changed.isEmpty()) {
            return Set.of();
        }
        Set<String> ids = changed;
        changed = new TreeSet<>();
        return ids;
    }
}
