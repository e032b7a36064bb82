/**
 * Sends expressions to servers with Prometheus' query API ({@code QueryRunner}), turns the results into readings ({@code
 * ResultMapper}), and reports the series that have ended ({@code QueryHistory}) and the servers that fail ({@code QueryServer}). Of
 * the other packages of {@code collect} it imports only {@code scrape}, for its requests; which member runs a query is passed in.
 */
package io.tocsin.collect.query;
