/**
 * Turns sources into telemetry. Each source has a package below this one, and {@code collect.part} starts them all. A source
 * knows neither rules nor receivers, so nothing here may import {@code evaluate}, {@code monitor}, {@code oncall},
 * {@code notify} or {@code api}.
 *
 * <p>This package holds what the sources share. {@code PollLoop} runs a source at its interval, {@code SourceReporter} sends
 * its readings and reports its own health, and {@code TelemetryIntake} passes on and counts what arrives. A protocol by which
 * others post telemetry is a {@code Protocol}, which an {@code IntakeVerticle} serves; {@code RemoteWriteProtocol} is an
 * example. Its decoder counts what it allocates in a {@code RequestBudget}. {@code OverloadAlert} decides when to report that Tocsin is too slow for its sources.
 *
 * <p>It may not import the packages below it. The one exception is {@code SourceSettings}, which is released under this name
 * and holds their settings.
 */
package io.tocsin.collect;
