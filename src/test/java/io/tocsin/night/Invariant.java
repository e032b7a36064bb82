package io.tocsin.night;

import java.util.List;
import java.util.Optional;

/** Something that a user relies on in every night. */
interface Invariant {
    List<Invariant> ALL = List.of(
            new FaultsRaiseAlerts(),
            new ThreePromises(),
            new GuardNeverActs(),
            new NobodyElseIsNotified(),
            new EndsAreTold(),
            new IncidentsEnd(),
            new SilencesAcknowledgeIncidents(),
            new AnswersStopTheirOwn(),
            new ColleaguesAreCalled(),
            new ReturningProblemsEscalate(),
            new ReturnsWakeNobodyElse(),
            new FlappingCausesHideNothing(),
            new OutagesAreOneProblem(),
            new AlertsFollowTheirFaults(),
            new SomebodyIsReached(),
            new PreferencesHold());

    /** Whether it can judge a night.  */
    default boolean appliesTo(Night night) {
        return true;
    }

    /** The first violation in a night. */
    Optional<Violation> check(Manual manual);

    /** The first violation of each invariant. */
    static List<Violation> violations(Night night, Transcript transcript) {
        Manual manual = new Manual(night, transcript);
        return ALL.stream()
                .filter(one -> one.appliesTo(night))
                .flatMap(one -> one.check(manual).stream())
                .toList();
    }
}
