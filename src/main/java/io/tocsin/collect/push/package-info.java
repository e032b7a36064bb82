/**
 * Accepts metrics that other systems push: Prometheus' remote write and OTLP over HTTP. Of the other packages below
 * {@code collect} it imports only {@code metrics}.
 *
 * <p>{@code WriteRequestDecoder} and {@code OtlpDecoder} decode the requests. {@code PushIntake} and {@code Decompressor} have
 * the limits, the compression and the statuses. {@code PrometheusNames} and {@code ResourceLabels} give OpenTelemetry's metrics
 * their names and labels.
 */
package io.tocsin.collect.push;
