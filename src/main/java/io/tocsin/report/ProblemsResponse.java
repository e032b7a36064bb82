package io.tocsin.report;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Headline;
import io.tocsin.model.Limit;
import io.tocsin.model.Severity;
import io.tocsin.store.AlertSummary;
import io.tocsin.store.Store;
import io.tocsin.store.kept.Note;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The response of {@code GET /api/v1/problems}.
 *
 * @param total how many problems match, on all pages
 * @param alerts how many alerts these have
 * @param nextOffset null on the last page
 */
public record ProblemsResponse(
        @JsonUnwrapped ReportPeriod period, int total, long alerts, List<Entry> problems, Integer nextOffset) {
    @Limit("consequences that are listed under a past problem")
    private static final int MOST_CONSEQUENCES = 50;

    /** A problem: its cause, who was paged about any of its alerts, and the first of its consequences. */
    public record Entry(
            @JsonUnwrapped PastAlert cause, Set<String> paged, int consequenceCount, List<PastAlert> consequences) {}

    /** An alert that has fired. Its end, who has acted and the verdict are null if there is none. */
    public record PastAlert(
            String id,
            String cluster,
            String alertType,
            String subject,
            String node,
            Severity severity,
            AlertState state,
            String title,
            Map<String, String> labels,
            Instant firedAt,
            Instant resolvedAt,
            String resolvedBecause,
            String actedBy,
            List<String> acknowledgedForTeamsBy,
            boolean silenced,
            Note.Verdict verdict) {
        /** @param whole null if it has been deleted meanwhile */
        private static PastAlert of(AlertSummary one, Alert whole, Note.Verdict verdict) {
            return new PastAlert(
                    one.id(),
                    one.key().cluster(),
                    one.key().alertType(),
                    one.key().subject(),
                    one.node(),
                    one.severity(),
                    one.handling().state(),
                    whole == null ? one.key().alertType() : Headline.lasting(whole),
                    whole == null ? Map.of() : new TreeMap<>(whole.labels()),
                    one.firedAt(),
                    one.resolvedAt(),
                    whole == null || whole.resolution() == null
                            ? null
                            : whole.resolution().because(),
                    one.handling().actedBy(),
                    Stream.ofNullable(whole)
                            .flatMap(alert -> alert.teamAcks().given().stream())
                            .map(given -> given.ack().by())
                            .distinct()
                            .toList(),
                    one.isSilenced(),
                    verdict);
        }
    }

    /** Reads the alerts of one page from the store, so it blocks. */
    static ProblemsResponse of(Reports.Past past, List<Problem> matching, int offset, int limit, Store store) {
        int end = (int) Math.min((long) offset + limit, matching.size());
        List<Problem> page = matching.subList(Math.min(offset, end), end);
        Map<String, Alert> alerts = store.summaries()
                .whole(page.stream()
                        .flatMap(problem -> problem.alerts().limit(MOST_CONSEQUENCES + 1L))
                        .map(AlertSummary::id)
                        .toList());
        Map<String, Set<String>> paged = paged(past.messages(), page);
        Function<AlertSummary, PastAlert> shown =
                one -> PastAlert.of(one, alerts.get(one.id()), past.verdicts().get(one.id()));
        return new ProblemsResponse(
                ReportPeriod.of(past),
                matching.size(),
                matching.stream()
                        .mapToLong(one -> one.consequences().size() + 1L)
                        .sum(),
                page.stream()
                        .map(problem -> new Entry(
                                shown.apply(problem.alert()),
                                paged.get(problem.alert().id()),
                                problem.consequences().size(),
                                problem.consequences().stream()
                                        .limit(MOST_CONSEQUENCES)
                                        .map(shown)
                                        .toList()))
                        .toList(),
                end < matching.size() ? Integer.valueOf(end) : null);
    }

    /** By the id of each problem's cause, who was paged about it or one of its consequences. */
    private static Map<String, Set<String>> paged(List<Page> messages, List<Problem> problems) {
        Map<String, Set<String>> byAlert = new HashMap<>();
        for (Problem problem : problems) {
            Set<String> shared = new TreeSet<>();
            problem.alerts().forEach(one -> byAlert.put(one.id(), shared));
        }
        for (Page page : messages) {
            for (String id : page.woke() ? page.message().alertIds() : List.<String>of()) {
                if (byAlert.containsKey(id)) {
                    byAlert.get(id).add(page.addressee());
                }
            }
        }
        return byAlert;
    }
}
