package io.tocsin.night;

import java.util.Optional;

/** The guard releases an alert only after another stage has lost its page, so it has nothing to do in any night. */
final class GuardNeverActs implements Invariant {
    @Override
    public Optional<Violation> check(Manual manual) {
        return manual.transcript.guardReleases.stream()
                .findFirst()
                .map(at -> Violation.missing("the guard acts", "it releases an alert", null, new Span(at, at)));
    }
}
