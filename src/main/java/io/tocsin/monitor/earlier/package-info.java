/**
 * Reads the open alerts that earlier releases have stored, so that they go on and page nobody again. Users may upgrade
 * from any release, so these classes stay. This package may import only {@code model}, {@code tracking},
 * {@code display} and {@code monitor.alert}.
 *
 * <ul>
 *   <li>{@link LegacySubject} knows the subjects under which 0.1.0 opened alerts.
 *   <li>{@link StoredGuesses} turns what 0.2.0 has stored as suppressed by a likely cause into groups.
 * </ul>
 *
 * <p>ReleasedStoresTest starts on the stores of all archives in {@code src/test/resources/upgrade/}, and UpgradeIT on the data folder
 * of 0.1.0. SeriesIdentityTest and LikelyCausesTest have the single cases.
 */
package io.tocsin.monitor.earlier;
