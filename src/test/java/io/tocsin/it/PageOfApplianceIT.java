package io.tocsin.it;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The tests with a browser and a real appliance, as one class in one thread so that they share the browser. */
@Order(2)
class PageOfApplianceIT {
    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Alerts extends PageApplianceCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Accounts extends PageAccountCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class OnCall extends OnCallCases {}
}
