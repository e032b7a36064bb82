/**
 * Connects the Java process with its host: signals, systemd, the heap and the metrics of the process. Starts no part of the
 * appliance; only the root package uses it.
 */
package io.tocsin.platform.process;
