/**
 * Reads and checks limit tables, routing tables and tables of exceptions. This package may import only {@code model},
 * {@code tracking}, {@code sources}, {@code display}, {@code labels}, {@code evaluate.parse}, {@code evaluate.routes} and
 * {@code evaluate.exceptions}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link CsvReader} reads the separators and quotes of spreadsheets, and {@link CsvNumber} their numbers.
 *   <li>{@link TableText} finds the header and the rows of any table.
 *   <li>{@link RowNames} has the names in all rows, and {@link SpellingCheck} finds the misspelled ones.
 *   <li>{@link LimitTable} reads a limit table, {@link LimitColumns} has its columns, and {@link LimitRowParser} reads
 *       their cells.
 *   <li>{@link NodeRows} decides which row applies to a node, and {@link LimitDrl} writes the rules that evaluate rows.
 *   <li>{@link LimitUnit} reads sizes and durations, {@link RowMessage} words a row's alert, and {@link AbsenceDrl} has
 *       the rules for the direction {@code absent}.
 *   <li>{@link NodePattern} matches patterns such as {@code db-*}, also for transient nodes and the nodes of a recovery
 *       action.
 *   <li>{@link RouteColumn} has the columns of a routing table. {@link RouteRowParser} reads their cells, and
 *       {@link RouteFiles} checks across rows.
 *   <li>{@link ExceptionFiles} reads tables of exceptions, and {@link ExceptionCheck} compares them with the rules.
 * </ul>
 */
package io.tocsin.evaluate.tables;
