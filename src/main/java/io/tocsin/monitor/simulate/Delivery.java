package io.tocsin.monitor.simulate;

import io.tocsin.tracking.Notification;
import java.time.Instant;

/**
 * A notification that a simulated receiver has accepted.
 *
 * @param notification as it was sent
 * @param at when it was sent
 * @param continues whether the earlier message about a consequence stands for it, so that people get no new one
 */
public record Delivery(Notification notification, Instant at, boolean continues) {}
