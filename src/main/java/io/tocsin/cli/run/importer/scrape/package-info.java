/**
 * Translates the scrape jobs of a Prometheus into {@code collect.scrape}, if Tocsin then requests the same URLs with the
 * same credentials and gives the series the same labels. This package knows neither the command line nor a running member,
 * and writes no file.
 */
package io.tocsin.cli.run.importer.scrape;
