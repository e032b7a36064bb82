package io.tocsin.it.fleet;

import io.tocsin.Slow;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The web UI with thirty servers and two teams, as one class in one thread so that all views share an appliance and a browser. One
 * group runs alone with {@code -Dit.test=FleetOutageCases}.
 */
@Slow
class FleetPageIT extends FleetCases {
    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Outages extends FleetOutageCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Problems extends FleetProblemCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Notes extends FleetNoteCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Nodes extends FleetNodeCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Planning extends FleetPlanningCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Overview extends FleetOverviewCases {}
}
