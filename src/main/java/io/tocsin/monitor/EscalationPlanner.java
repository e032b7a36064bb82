package io.tocsin.monitor;

import io.tocsin.alert.Signal;
import io.tocsin.model.Alert;
import io.tocsin.model.Escalation;
import io.tocsin.model.Life;
import io.tocsin.oncall.Recipients;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Decides when a firing alert reaches its next level. A level at which no one is on call is passed over if the next one adds
 * someone, so a ladder that repeats the same names keeps its pace.
 */
final class EscalationPlanner {
    private static final Comparator<Escalation> ORDER = Comparator.comparing(Escalation::after)
            .thenComparing(Escalation::reason)
            .thenComparing(escalation -> String.join(",", escalation.to()));

    private final Supplier<Recipients> recipients;

    /** When alerts reached a level at which no one is on call, in this step. The rules name the next level at the same instant. */
    private final Map<String, Instant> vacantAt = new HashMap<>();

    EscalationPlanner(Supplier<Recipients> recipients) {
        this.recipients = recipients;
    }

    /**
     * The next level of an alert.
     *
     * @param due the escalation that is due; null if none is
     * @param next when one is due otherwise; null if never, or not before the problem is back
     */
    record Plan(Signal.Escalate due, Instant next) {}

    /**
     * Plans the next level; the caller carries out what is due.
     *
     * @param concluded the escalations of the rules for the alert
     * @param fromNow whether an overdue level counts from now on instead of from when it was due
     */
    Plan plan(Life life, Iterable<Escalation> concluded, Instant now, boolean fromNow) {
        Alert alert = life.alert();
        List<Escalation> next = nextLevel(alert, concluded);
        if (next.isEmpty()) {
            return new Plan(null, null);
        }
        Instant at = alert.levelSince().plus(next.get(0).after());
        if (life.tracking().isNormal()) {
            return new Plan(null, at.isAfter(now) ? at : null);
        }
        boolean early = at.isAfter(now);
        Instant until = early ? at : now;
        List<Escalation> due = next.stream()
                .filter(one -> !alert.levelSince().plus(one.after()).isAfter(until))
                .toList();
        List<String> names = due.stream().flatMap(one -> one.to().stream()).toList();
        if (early && !(now.equals(vacantAt.get(alert.id())) && addsSomeone(life, names, now))) {
            return new Plan(null, at);
        }
        vacantAt.put(alert.id(), isVacant(names, now) ? now : null);
        return new Plan(new Signal.Escalate(due, early || fromNow ? now : at, early), null);
    }

    /** The escalations to the next level of an alert, the earliest first. */
    private static List<Escalation> nextLevel(Alert alert, Iterable<Escalation> concluded) {
        List<Escalation> next = new ArrayList<>();
        for (Escalation escalation : concluded) {
            if (escalation.level() == alert.level() + 1) {
                next.add(escalation);
            }
        }
        next.sort(ORDER);
        return next;
    }

    /**
     * The next level before its time, as a person asks for it. Null unless it reaches someone else or adds a name, after which a
     * later level may.
     */
    Signal.Escalate askedFor(Life life, Iterable<Escalation> concluded, String person, Instant now) {
        List<Escalation> next = nextLevel(life.alert(), concluded);
        Signal.Escalate signal = new Signal.Escalate(next, now, false, person);
        boolean addsName =
                next.stream().anyMatch(one -> !life.tracking().escalatedTo().containsAll(one.to()));
        return addsName || reachesAnother(signal, now) ? signal : null;
    }

    /** Whether a level reaches a receiver that is not one of the person who asks for it. */
    boolean reachesAnother(Signal.Escalate level, Instant now) {
        List<String> names =
                level.escalations().stream().flatMap(one -> one.to().stream()).toList();
        return recipients.get().of(null, names, now).keySet().stream()
                .anyMatch(receiver -> !recipients.get().belongsTo(receiver, level.by()));
    }

    /** Whether names are meant to lead to people, and lead to no receiver. Names that are not configured are only displayed. */
    private boolean isVacant(List<String> names, Instant now) {
        return names.stream().anyMatch(recipients.get()::isOnCall)
                && recipients.get().of(null, names, now).isEmpty();
    }

    /** Whether names reach someone, or one of them is a further rota, after which a later level may. */
    private boolean addsSomeone(Life life, List<String> names, Instant now) {
        return !recipients.get().of(null, names, now).isEmpty()
                || names.stream()
                        .anyMatch(name -> recipients.get().isOnCall(name)
                                && !life.tracking().escalatedTo().contains(name));
    }

    /** The next alerts belong to another step. */
    void endStep() {
        vacantAt.clear();
    }
}
