package io.tocsin.monitor.paging;

import java.time.Duration;

/**
 * The dependence of an alert on another one, under which it was shown.
 *
 * @param title the key of that alert
 * @param recovery for how long the alert may outlast its repair; null if that repairs nothing, as when it is the alert's own consequence
 */
record Tie(String title, Duration recovery) {}
