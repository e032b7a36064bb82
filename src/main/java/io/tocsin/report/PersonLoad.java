package io.tocsin.report;

import io.tocsin.store.DutyLog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a period has asked of one person, or of a service that pages people whom Tocsin does not know. */
final class PersonLoad {
    final String name;

    /** False for such a service. */
    boolean person;

    /** All messages, pages or not, by {@link Page#method}. Of a service only the pages are read. */
    final Map<String, Integer> messages = new TreeMap<>();

    /** The pages among them that have arrived or rung. */
    int pages;

    int interruptions;
    int atNight;
    int atWeekend;

    /** The time on call in at least one rota. */
    Duration onCall = Duration.ZERO;

    private Instant countedUntil = Instant.MIN;

    private PersonLoad(String name) {
        this.name = name;
    }

    /** Everybody who got a message or was on call; whoever was woken most at night comes first. */
    static List<PersonLoad> of(
            List<Page> messages, List<Interruption> interruptions, List<DutyLog.Entry> duties, Period period) {
        Map<String, PersonLoad> all = new TreeMap<>();
        for (Page one : messages) {
            PersonLoad load = all.computeIfAbsent(one.addressee(), PersonLoad::new);
            load.person |= one.message().person() != null;
            load.messages.merge(one.method(), 1, Integer::sum);
            load.pages += one.woke() ? 1 : 0;
        }
        for (Interruption one : interruptions) {
            PersonLoad load = all.get(one.first().addressee());
            load.interruptions++;
            load.atNight += one.first().atNight() ? 1 : 0;
            load.atWeekend += one.first().atWeekend() ? 1 : 0;
        }
        duties.stream()
                .filter(duty -> !period.overlap(duty.from(), duty.to()).isZero())
                .sorted(Comparator.comparing(DutyLog.Entry::from))
                .forEach(duty ->
                        all.computeIfAbsent(duty.person(), PersonLoad::new).add(duty, period));
        List<PersonLoad> sorted = new ArrayList<>(all.values());
        sorted.sort(Comparator.<PersonLoad>comparingInt(load -> load.atNight)
                .thenComparingInt(load -> load.interruptions)
                .thenComparing(load -> load.onCall)
                .reversed());
        return sorted;
    }

    /** Takes duties in the order of their beginning, so that hours in two rotas at once count once. */
    private void add(DutyLog.Entry duty, Period period) {
        person = true;
        if (duty.to().isAfter(countedUntil)) {
            onCall = onCall.plus(
                    period.overlap(duty.from().isAfter(countedUntil) ? duty.from() : countedUntil, duty.to()));
            countedUntil = duty.to();
        }
    }

    /** To a tenth of an hour. */
    double hoursOnCall() {
        return Math.round(onCall.toSeconds() / 360.0) / 10.0;
    }

    int allMessages() {
        return messages.values().stream().mapToInt(Integer::intValue).sum();
    }
}
