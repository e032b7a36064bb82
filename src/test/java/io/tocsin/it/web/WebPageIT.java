package io.tocsin.it.web;

import io.tocsin.Slow;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The tests of lists and views with a fake appliance, as one class in one thread so that they share a browser. One group runs
 * alone with {@code -Dit.test=PageListCases}.
 */
@Slow
class WebPageIT {
    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Functions extends PageFunctionCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class AlertList extends PageListCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Selection extends PageSelectionCases {}

    @Nested
    @Execution(ExecutionMode.SAME_THREAD)
    class Views extends PageViewCases {}
}
