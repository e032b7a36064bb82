package io.tocsin.report;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tocsin.model.Alert;
import io.tocsin.model.Headline;
import io.tocsin.model.Limit;
import io.tocsin.store.Store;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The response of {@code GET /api/v1/report}.
 *
 * @param recordedSince since when messages and hours on call are recorded; null if that has not begun
 * @param fixFirst null if no alert was needless
 * @param noise the type to fix first is at the top
 */
public record ReportResponse(
        @JsonUnwrapped ReportPeriod period,
        Instant recordedSince,
        Totals totals,
        List<Person> people,
        List<InterruptionEntry> interruptions,
        List<Receiver> receivers,
        FixFirst fixFirst,
        List<Noise> noise) {
    @Limit("interruptions that a report lists")
    private static final int MOST_INTERRUPTIONS = 500;

    @Limit("types of alerts that a report lists")
    private static final int MOST_TYPES = 500;

    /** Of one interruption. */
    private static final int MOST_ALERTS = 3;

    private static final int MOST_PAGES = 20;

    /** The counts of the whole period, also of what the lists leave out. */
    public record Totals(
            int problems,
            long silenced,
            int alerts,
            int alertTypes,
            long messages,
            int interruptions,
            int atNight,
            int atWeekend) {}

    /** The figures of a {@link PersonLoad}. */
    public record Person(
            String name,
            boolean isPerson,
            double hoursOnCall,
            int interruptions,
            int atNight,
            int atWeekend,
            int pages,
            int messages,
            Map<String, Integer> byMethod) {}

    /** An {@link Interruption} with the first of its pages and alerts. */
    public record InterruptionEntry(
            String name,
            Instant at,
            String localTime,
            boolean night,
            boolean weekend,
            int pageCount,
            List<PageEntry> pages,
            int alertCount,
            List<AlertTitle> alerts) {}

    /** One page of an interruption. */
    public record PageEntry(Instant at, String method, String outcome) {}

    /** One alert of an interruption. */
    public record AlertTitle(String id, String alertType, String title) {}

    /** How many messages a receiver got, and how many failed. */
    public record Receiver(String receiver, long messages, long failed) {}

    /** The noisiest type, and a sentence that says why it is. */
    public record FixFirst(String alertType, String because) {}

    /**
     * The figures of a {@link TypeNoise}.
     *
     * @param external whether no rule of Tocsin has decided on its alerts
     * @param tune the command that finds better thresholds; null if it cannot help
     */
    public record Noise(
            String alertType,
            int fired,
            int consequences,
            int silenced,
            int problems,
            int paged,
            int pagedAtNight,
            int endedByItself,
            int nobodyActed,
            int markedNoise,
            int markedReal,
            int needless,
            int needlessPaged,
            String exampleId,
            boolean external,
            String tune) {}

    /** Reads the alerts of the interruptions from the store, so it blocks. */
    static ReportResponse of(Report report, Store store) {
        List<Interruption> listed =
                report.interruptions().stream().limit(MOST_INTERRUPTIONS).toList();
        Map<String, Alert> alerts = store.summaries()
                .whole(listed.stream()
                        .flatMap(one -> one.alertIds().stream().limit(MOST_ALERTS))
                        .distinct()
                        .toList());
        return new ReportResponse(
                ReportPeriod.of(report.past()),
                report.recordedSince(),
                new Totals(
                        report.past().problems().size(),
                        report.silencedProblems(),
                        report.alerts(),
                        report.noise().size(),
                        report.messages(),
                        report.interruptions().size(),
                        report.atNight(),
                        report.atWeekend()),
                report.people().stream().map(ReportResponse::person).toList(),
                listed.stream().map(one -> interruption(one, alerts)).toList(),
                report.receivers().entrySet().stream()
                        .map(one -> new Receiver(
                                one.getKey(),
                                one.getValue().messages(),
                                one.getValue().failed()))
                        .toList(),
                report.fixFirst()
                        .map(type -> new FixFirst(type.alertType, Report.evidence(type)))
                        .orElse(null),
                report.noise().stream()
                        .limit(MOST_TYPES)
                        .map(type -> noise(type, report))
                        .toList());
    }

    private static Person person(PersonLoad load) {
        return new Person(
                load.name,
                load.person,
                load.hoursOnCall(),
                load.interruptions,
                load.atNight,
                load.atWeekend,
                load.pages,
                load.allMessages(),
                load.messages);
    }

    private static InterruptionEntry interruption(Interruption one, Map<String, Alert> alerts) {
        Page first = one.first();
        List<String> ids = one.alertIds();
        return new InterruptionEntry(
                first.addressee(),
                first.message().at(),
                DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(first.localTime().truncatedTo(ChronoUnit.SECONDS)),
                first.atNight(),
                first.atWeekend(),
                one.pages().size(),
                one.pages().stream()
                        .limit(MOST_PAGES)
                        .map(page -> new PageEntry(
                                page.message().at(),
                                page.method(),
                                page.message().outcome().wire()))
                        .toList(),
                ids.size(),
                ids.stream()
                        .limit(MOST_ALERTS)
                        .map(alerts::get)
                        .filter(Objects::nonNull)
                        .map(alert -> new AlertTitle(alert.id(), alert.alertType(), Headline.lasting(alert)))
                        .toList());
    }

    private static Noise noise(TypeNoise type, Report report) {
        return new Noise(
                type.alertType,
                type.fired,
                type.consequences,
                type.silenced,
                type.problems,
                type.paged,
                type.pagedAtNight,
                type.brief,
                type.nobodyActed,
                type.markedNoise,
                type.markedReal,
                type.needless,
                type.needlessPaged,
                type.example,
                report.foreignTypes().contains(type.alertType),
                report.tuneCommand(type));
    }
}
