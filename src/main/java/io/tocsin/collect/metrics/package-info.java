/**
 * Converts the samples of metrics protocols to telemetry: one conversion for scraping, remote write and OTLP. It imports none
 * of these sources.
 *
 * <p>{@code MetricsMapper} turns a series into a reading, and {@code DistributionReadings} takes latencies and quantiles from
 * histograms. The mapping of a known exporter is a file in {@code config/exporters}, whose format {@code ExportersReader}
 * defines. {@code TargetSeries} ends the series that healthy scrapes lack, and {@code UnseenSeries} those that left before a start.
 * {@code OwnLabels} keeps the labels of an exporter from naming a node or cluster.
 */
package io.tocsin.collect.metrics;
