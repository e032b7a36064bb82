package io.tocsin.it.web;

import io.tocsin.Slow;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The tests of live updates and those with a real appliance, as one class in one thread so that they share a browser. They
 * take as long as {@link WebPageIT}, beside which they run.
 */
@Slow
class LivePageIT {
    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class LiveUpdates extends PageStreamCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Alerts extends PageApplianceCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Accounts extends PageAccountCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class OnCall extends OnCallCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Slips extends PageSlipCases {}

    @Nested
    class PageForm extends PageFormCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Teams extends PageTeamCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Overview extends OverviewCases {}
}
