package io.tocsin.store.outbox;

import static io.tocsin.monitor.plan.SampleChanges.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertState;
import io.tocsin.model.Resolution;
import io.tocsin.model.Severity;
import io.tocsin.monitor.plan.SampleChanges;
import io.tocsin.store.outbox.OutboxRow.Fate;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveryPlanTest {
    /**
     * Rows from revision 1, each a change and what has become of it | the next revision with its flags | superseded revisions,
     * each with the one that its reason names. A change without a word waits for its first attempt.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            fired                                                        | 1 first    |
            fired sent                                                   |            |
            fired sent, escalated                                        | 2          |
            fired, escalated, resolved                                   | 3 first    | 1 by 3, 2 by 3
            fired unneeded, escalated                                    | 2 first    |
            fired retried, escalated                                     | 1 first    |
            fired retried, escalated, resolved                           | 1 first    | 2 by 3
            fired partly, escalated                                      | 2 first    | 1 by 2
            fired partly, resolved                                       | 2          | 1 by 2
            fired unsure, escalated                                      | 2 first    | 1 by 2
            fired unsure, resolved                                       | 2          | 1 by 2
            fired refused, escalated                                     | 2 first    |
            fired refused, acknowledged                                  | 2          |
            fired, escalated refused                                     |            | 1 by 2
            fired retried, escalated sent                                |            | 1 by 2
            fired retried, escalated unneeded                            | 1 first    |
            fired retried, resolved unneeded                             |            | 1 by 2
            fired retried, acknowledged                                  | 1 first    |
            fired retried, acknowledged over                             | 2          | 1 by 2
            fired retried, acknowledged refused                          |            | 1 by 2
            fired retried, acknowledged superseded, raised               | 1 first    |
            fired sent, acknowledged sent, raised                        | 3 answered |
            fired sent, acknowledged unneeded, raised                    | 3 answered |
            fired sent, acknowledged, raised                             | 3 answered | 2 by 3
            fired sent, acknowledged sent, fell sent, raised             | 4 answered |
            fired sent, acknowledged sent, raised sent, escalated        | 4          |
            fired sent, acknowledged, fell                               | 2          |
            fired, acknowledged, ack_expired, fell                       | 3 first answered | 1 by 3, 2 by 3
            fired sent, acknowledged, raised, fell                       | 4 answered | 2 by 3, 3 by 4
            fired sent, acknowledged partly, raised superseded, fell     | 4 answered | 2 by 3
            fired sent, escalated, consequences, consequences            | 2          | 3 by 4
            fired sent, consequences, escalated                          | 3          | 2 by 3
            fired retried, consequences sent                             | 1 first    |
            """)
    void receiverIsToldWhatItMustKnowNow(String history, String next, String superseded) {
        List<OutboxRow> rows = new ArrayList<>();
        for (String row : history.split(", ")) {
            rows.add(row(rows.size() + 1, (row + " waits").split(" ")));
        }
        DeliveryPlan plan = DeliveryPlan.of(Told.NOTHING, rows);
        assertThat(text(plan.next())).isEqualTo(next);
        assertThat(plan.superseded().stream()
                        .map(skip -> skip.notification().revision() + " by "
                                + skip.detail().replaceAll("\\D", ""))
                        .collect(Collectors.joining(", ")))
                .isEqualTo(superseded == null ? "" : superseded);
    }

    @Test
    void acknowledgementEndsTheRetriesOfAWay() {
        Notification fired = call(1, ChangeKind.FIRED);
        Notification acknowledged = call(2, ChangeKind.ACKNOWLEDGED);
        DeliveryPlan plan =
                DeliveryPlan.of(Told.NOTHING, List.of(attempted(fired, Map.of()), OutboxRow.of(acknowledged)));
        assertThat(plan.next().change()).isEqualTo(ChangeKind.ACKNOWLEDGED);
        assertThat(plan.superseded())
                .extracting(Outcome::detail)
                .containsExactly("superseded by revision 2 (acknowledged)");
    }

    private static Notification call(int revision, ChangeKind kind) {
        Alert alert = SampleChanges.change("n1", revision, kind, Severity.CRITICAL, revision == 1, at(0))
                .alert();
        return new Notification(
                alert, "ann/call", kind, "", revision == 1, at(0), NotificationState.PENDING, null, at(0), List.of());
    }

    private static String text(Notification n) {
        return n == null ? null : n.revision() + (n.first() ? " first" : "") + (n.answered() ? " answered" : "");
    }

    private static OutboxRow row(int revision, String[] words) {
        boolean grows = words[0].equals("consequences");
        ChangeKind kind = grows ? ChangeKind.ROUTED : ChangeKind.valueOf(words[0].toUpperCase(Locale.ROOT));
        Notification n = SampleChanges.change("n1", revision, kind, Severity.WARNING, revision == 1, at(0))
                .because(grows ? ChangeReason.CONSEQUENCES : null);
        OutboxRow row = OutboxRow.of(n);
        return switch (words[1]) {
            case "retried" -> attempted(n, Map.of());
            case "partly" -> attempted(n, Map.of(Notification.Attempt.PARTLY_DELIVERED, ""));
            case "over" ->
                OutboxRow.of(n.with(AlertBuilder.like(n.alert())
                        .state(AlertState.RESOLVED)
                        .resolution(new Resolution(at(0), "normal", null))
                        .alert()));
            case "unsure" -> row.with(Fate.WAITS, true, n);
            case "sent" -> row.with(Fate.SENT, true, null);
            case "refused" -> row.with(Fate.REFUSED, true, null);
            default -> row.with(Fate.valueOf(words[1].toUpperCase(Locale.ROOT)), false, n);
        };
    }

    private static OutboxRow attempted(Notification n, Map<String, String> progress) {
        var attempt = new Notification.Attempt(at(0), 1, "retry", "", progress);
        return OutboxRow.of(n.after(List.of(attempt), NotificationState.PENDING, null, at(5)));
    }
}
