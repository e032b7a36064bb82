/**
 * Translates alerts, silences and the status into the documents of Alertmanager's API v2. These are pure functions,
 * which import neither {@code serve} nor {@code store}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link AlertDocument} writes alerts, and {@link AlertQuery} filters them. {@link SilenceDocument} reads and
 *       writes silences.
 * </ul>
 */
package io.tocsin.api.alertmanager;
