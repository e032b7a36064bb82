/**
 * Starts appliances of this or another version as processes, sends them requests, stands in for receivers, and removes
 * everything afterwards. The integration tests start and call their members with the same classes.
 * Imports nothing of what is measured.
 */
package io.tocsin.bench.process;
