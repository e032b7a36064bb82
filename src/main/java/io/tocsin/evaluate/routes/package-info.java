/**
 * Decides which rows of the routing tables fit an alert at a given time, and whom they name. These are pure functions,
 * which may import only {@code model}, {@code tracking}, {@code labels}, {@code oncall} and {@code silence}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link RouteTable} finds the rows that fit, and {@link RowRouting} says what they decide.
 *   <li>{@link SeveritySynonyms} takes Tocsin's own alerts to the rows that ask for a word such as {@code page}.
 *   <li>{@link OutageRouting} keeps an outage from the rows and the default routing that none of its servers has.
 *   <li>{@link RowSettings} has the zone, the holidays and the meaning of {@code nobody}, which the configuration sets.
 *   <li>{@link RowHours} reads the column {@code hours}, and {@link RowSchedules} has the escalation steps of each row.
 * </ul>
 */
package io.tocsin.evaluate.routes;
