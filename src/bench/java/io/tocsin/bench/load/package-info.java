/**
 * Measures one appliance under load: {@code tocsin bench ingest}, {@code latency} and {@code storm}. Uses only its
 * process, its HTTP API and what receivers get; imports nothing of what it measures.
 */
package io.tocsin.bench.load;
