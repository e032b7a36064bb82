package io.tocsin.notify.watchdog;

import io.tocsin.platform.secret.Secret;
import java.time.Duration;

/**
 * Section {@code watchdog}.
 *
 * @param url the address that receives the heartbeats; anyone who knows it could suppress the alarm, so it is a secret
 * @param every the interval, 1 s or more
 * @param needsDelivery whether the heartbeats stop while the attempts to page a critical alert fail; true by default
 */
public record WatchdogSettings(Secret url, Duration every, boolean needsDelivery) {}
