/**
 * Scrapes Prometheus endpoints: finds the targets ({@code TargetDiscovery}), requests and parses their metrics ({@code
 * TargetScraper}, {@code ExpositionParser}), and reports whether they answer. Of the other packages of {@code collect} it imports only
 * {@code metrics}; which member scrapes a target is passed in.
 *
 * <p>To add a kind of discovery, such as {@code consul}:
 *
 * <ol>
 *   <li>Declare its keys in the resource {@code io/tocsin/collect/scrape/consul.yaml}, like those in {@code http_sd.yaml}.
 *   <li>Write a {@link io.tocsin.collect.scrape.DiscoveryKind} that reads the keys into a record of its own, and creates a {@code
 *       TargetSource} for each list of targets. {@link io.tocsin.collect.scrape.FileDiscoveryKind} is the shortest example.
 *   <li>Add the kind to {@code DISCOVERIES} in {@code io.tocsin.config.Kinds}.
 *   <li>Write {@code config/tocsin.yaml} and {@code config/tocsin.schema.json} anew with {@code ./tocsin config reference} and {@code
 *       ./tocsin config schema}.
 * </ol>
 */
package io.tocsin.collect.scrape;
