/**
 * Connects the Java process with its host: signals, systemd, the heap and the metrics of the process. This package
 * starts no part of the appliance, and outside of {@code platform} it may import only {@code bus}, {@code model} and
 * {@code display}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link MetricCatalogue} registers the counters of rare events at the start. Other metrics are in a class of
 *       their feature, such as {@code store/StoreMeters.java}.
 * </ul>
 */
package io.tocsin.platform.process;
