/**
 * Connects the Java process with its host: signals, systemd, the heap and the metrics of the process. This package
 * starts no part of the appliance, and outside of {@code platform} it may import only {@code bus} and {@code model}.
 */
package io.tocsin.platform.process;
