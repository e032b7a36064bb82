/**
 * Accepts alerts as Alertmanager does, and the webhook payloads of Alertmanager and Grafana. It imports no other source.
 *
 * <p>{@code AlertPayload} reads them, and {@code SeverityWords} translates severities such as {@code page} and {@code p1}.
 * {@code Repetitions} decides whether an alert has ended, even if the clock of its sender is wrong.
 */
package io.tocsin.collect.alertmanager;
