/**
 * Accepts telemetry over HTTP. {@code TelemetryProtocol} has the content types, the statuses and the response of
 * {@code /api/v1/telemetry}. It imports no other source.
 */
package io.tocsin.collect.http;
