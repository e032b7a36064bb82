/**
 * Scrapes Prometheus endpoints. Of the other packages below {@code collect} it imports only {@code metrics}; which member scrapes a
 * target is passed in.
 *
 * <p>{@code TargetDiscovery} finds the targets, {@code TargetAddress} parses their addresses, and {@code ScrapeJob} decides which are
 * gone. {@code TargetScraper} keeps the interval and decides whether a target is up. {@code ScrapeRequest} has the HTTP request with
 * its headers and limits, and {@code ExpositionParser} parses the metrics. In between, pages wait in {@code PageQueue} while
 * evaluation is behind. {@code TargetCoverage} and {@code TargetPrograms} say what is watched on a target, and what runs unwatched.
 * {@code ExporterSearch} finds the exporters of a host for {@code tocsin add}.
 *
 * <p>To add a kind of discovery, such as {@code consul}:
 *
 * <ol>
 *   <li>Declare its keys in a resource of that name beside {@code collect/scrape/http_sd.yaml}, which is an example.
 *   <li>Write a {@link io.tocsin.collect.scrape.DiscoveryKind} that reads the keys into a record of its own, and creates a {@code
 *       TargetSource} for each list of targets. {@link io.tocsin.collect.scrape.FileDiscoveryKind} is the shortest example.
 *   <li>Add the kind to {@code DISCOVERIES} in {@code io.tocsin.config.Kinds}.
 *   <li>Write {@code docs/reference/configuration.md} and {@code config/tocsin.schema.json} anew with {@code ./tocsin config
 *       reference --markdown} and {@code ./tocsin config schema}.
 * </ol>
 */
package io.tocsin.collect.scrape;
