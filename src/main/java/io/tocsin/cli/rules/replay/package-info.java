/**
 * Replays recorded or imported readings under one or two rule sets, and compares their alerts. A replay keeps nothing
 * on disk, so of {@code store} it may import only a transaction and a snapshot.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link InputFiles} recognizes the format of a file. {@link CsvImport} reads CSV, and {@link PrometheusImport}
 *       the data of Prometheus.
 *   <li>{@link ReplayRunner} runs the engines of {@code replay}. {@link TextReport} and {@link HtmlReport} write its reports.
 * </ul>
 */
package io.tocsin.cli.rules.replay;
