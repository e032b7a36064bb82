/**
 * Measures three members on one machine: {@code tocsin bench cluster}. Uses only their processes, their HTTP API and
 * what receivers get; of what it measures, imports only the settings and the connection to PostgreSQL.
 */
package io.tocsin.bench.members;
