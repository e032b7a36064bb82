/**
 * The life of an alert as pure functions: {@link io.tocsin.monitor.alert.Lifecycle} decides its next state. No clock, no I/O;
 * imports {@code model} only.
 */
package io.tocsin.monitor.alert;
