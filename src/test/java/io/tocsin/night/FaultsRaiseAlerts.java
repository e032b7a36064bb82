package io.tocsin.night;

import java.util.List;
import java.util.Optional;

/** Every critical problem has a critical alert in time, so that the {@link ThreePromises} apply to it. */
final class FaultsRaiseAlerts implements Invariant {
    @Override
    public Optional<Violation> check(Manual manual) {
        return Problem.of(manual.night).stream()
                .flatMap(problem -> undetected(manual, problem).stream())
                .findFirst();
    }

    private static Optional<Violation> undetected(Manual manual, Problem problem) {
        List<Event.Restart> restarts = manual.night.all(Event.Restart.class);
        int since = Span.NEVER;
        for (int at : manual.moments(problem.span().from(), problem.span().until())) {
            if (at - since > problem.detection()) {
                return Optional.of(Violation.missing(
                        "no critical alert", problem.name() + " without one", null, new Span(since, at)));
            }
            boolean missing = problem.lasts().test(at) && problem.alert(manual.transcript, at) == null;
            // a hold that a restart interrupts needs new readings
            boolean restarted = restarts.stream().anyMatch(one -> one.span().from() == at);
            since = !missing ? Span.NEVER : restarted ? at + Scrapes.INTERVAL : Math.min(since, at);
        }
        return Optional.empty();
    }
}
