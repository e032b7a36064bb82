package io.tocsin.monitor.paging;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.routes.EscalationStep;
import io.tocsin.model.Severity;
import io.tocsin.monitor.paging.Addressee.Method;
import io.tocsin.monitor.paging.AlertFacts.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** One alert that is routed to a rota, which is called again after half an hour. Times are minutes. */
class PeopleTest {
    private static final Row ROW = new Row(
            List.of("rota"),
            List.of(new EscalationStep(List.of("rota"), Duration.ofMinutes(30), Duration.ZERO)),
            Duration.ZERO,
            Row.ALWAYS,
            false);

    private final Pager pager = new Pager(_ -> false);
    private final List<Message> sent = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    @Test
    void methodWaitsForItsTurnAndRepeatsFromItsLastPage() {
        onCall(Severity.CRITICAL, "ann", Set.of(), method("push", 0, 0), method("call", 5, 10));

        assertThat(ringsUntil(29)).containsExactly("0 push", "5 call", "15 call", "25 call");
    }

    @Test
    void stepEndsTheWaitOfAMethod() {
        onCall(Severity.CRITICAL, "ann", Set.of(), method("push", 0, 0), method("call", 45, 0));

        assertThat(ringsUntil(60)).containsExactly("0 push", "30 call", "30 push");
    }

    @Test
    void changeOfShiftPagesNobodyBeforeTheNextStep() {
        onCall(Severity.CRITICAL, "ann", Set.of(), method("ann", 0, 0));
        ringsUntil(10);
        onCall(Severity.CRITICAL, "bob", Set.of(), method("bob", 0, 0));

        assertThat(ringsUntil(60)).containsExactly("0 ann", "30 bob");
    }

    @Test
    void callThatWaitsGoesToWhoeverIsOnCallThen() {
        onCall(Severity.CRITICAL, "ann", Set.of(), method("ann", 0, 0), method("ann-call", 5, 0));
        ringsUntil(2);
        onCall(Severity.CRITICAL, "bob", Set.of(), method("bob", 0, 0));

        assertThat(ringsUntil(29)).containsExactly("0 ann", "5 bob");
    }

    @Test
    void standInIsPagedAtOnce() {
        onCall(Severity.CRITICAL, "ann", Set.of(), method("ann", 0, 0));
        ringsUntil(1);
        onCall(Severity.CRITICAL, "bob", Set.of("ann"), method("bob", 0, 0));

        assertThat(ringsUntil(29)).containsExactly("0 ann", "1 bob");
    }

    @Test
    void warningThatWaitsForTheMorningDoesNotPayForItsRise() {
        Method sleeping = new Method("push", Duration.ZERO, Duration.ZERO, minute(240));
        onCall(Severity.WARNING, "ann", Set.of(), sleeping);
        assertThat(ringsUntil(10)).isEmpty();
        assertThat(pager.nextDue()).isPresent();

        onCall(Severity.CRITICAL, "ann", Set.of(), method("push", 0, 0));
        assertThat(ringsUntil(11)).containsExactly("10 push");
    }

    @Test
    void whoeverPassesAnAlertOnIsPagedOnlyByTheNextStep() {
        onCall(Severity.CRITICAL, "ann", Set.of(), method("ann", 0, 0));
        ringsUntil(1);
        Response response = new Response(sent.getFirst(), "ann", now, Instant.MAX, _ -> false, _ -> true);
        pager.respond(response);
        ringsUntil(2);
        pager.withdraw(response, Set.of("ann"), now);

        assertThat(ringsUntil(60)).containsExactly("0 ann", "32 ann");
    }

    @Test
    void accountCoversOnlyTheAlertsForWhichItMayRespond() {
        onCall(Severity.CRITICAL, "ann", Set.of(), method("ann", 0, 0));
        ringsUntil(1);
        pager.respond(new Response(sent.getFirst(), "guest", now, Instant.MAX, _ -> false, _ -> false));

        assertThat(ringsUntil(60)).containsExactly("0 ann", "30 ann");
    }

    private static Method method(String receiver, int after, int every) {
        return new Method(receiver, Duration.ofMinutes(after), Duration.ofMinutes(every), null);
    }

    private static Instant minute(int minute) {
        return Instant.EPOCH.plus(Duration.ofMinutes(minute));
    }

    private void onCall(Severity severity, String person, Set<String> unreachable, Method... methods) {
        Map<String, Addressee> people = Map.of("rota", new Addressee(person, List.of(methods), unreachable));
        pager.put(
                "disk",
                new AlertFacts(
                        severity,
                        severity,
                        AlertFacts.State.FAILING,
                        false,
                        List.of(ROW),
                        people,
                        List.of(),
                        Duration.ZERO,
                        null));
    }

    private List<String> ringsUntil(int minute) {
        sent.addAll(pager.decide(now));
        while (pager.nextDue().filter(due -> !due.isAfter(minute(minute))).isPresent()) {
            now = pager.nextDue().orElseThrow();
            sent.addAll(pager.decide(now));
        }
        now = minute(minute);
        return sent.stream()
                .filter(one -> one.kind() == Message.Kind.RING)
                .map(one -> Duration.between(Instant.EPOCH, one.at()).toMinutes() + " "
                        + one.page().receiver())
                .toList();
    }
}
