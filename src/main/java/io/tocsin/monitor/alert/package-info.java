/**
 * The life of an alert as pure functions. {@link Lifecycle} has the state table, which says when an alert opens,
 * escalates, is acknowledged and resolves, and when a command is refused. {@link Deadlines} orders the instants at
 * which alerts change by themselves. This package has no clock and no I/O, and may import only {@code model},
 * {@code tracking}, {@code sources} and {@code display}.
 */
package io.tocsin.monitor.alert;
