/**
 * Translates the configuration of an Alertmanager into a routing table, cause rules and receivers, and compares the
 * result with the original. This package knows neither the command line nor a running member, and does not import
 * {@code cli}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link FlatRoutes} translates the routes, and {@link IntegrationReader} the receivers.
 *   <li>{@link Inhibitions} translates the inhibitions, {@link GoTemplates} the templates and {@link TimeIntervals} the
 *       times.
 * </ul>
 */
package io.tocsin.cli.run.importer;
