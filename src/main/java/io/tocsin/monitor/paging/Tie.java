package io.tocsin.monitor.paging;

import java.time.Duration;

/**
 * The dependence of an alert on the title under which it was shown.
 *
 * @param title the key of that alert
 * @param recovery for how long the alert may outlast it
 */
record Tie(String title, Duration recovery) {}
