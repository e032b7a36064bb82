/**
 * Lays out what several commands print: colours, tables, times and JSON. This package may import no other part of
 * {@code cli}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Terminal} has the streams and the environment, and {@link Exit} the exit codes.
 *   <li>{@link AlertTable} has the columns of {@code alerts}, and {@link AlertRows} the form for a narrow terminal.
 *       {@link OpenProblem} folds open alerts into problems.
 * </ul>
 */
package io.tocsin.cli.output;
