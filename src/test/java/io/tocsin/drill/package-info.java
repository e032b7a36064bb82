/**
 * Proves the default alerts on the real programs. A drill breaks and repairs a program and saves the pages of its exporter, and
 * {@code SavedPagesTest} plays the saved pages through the default mappings and rules.
 */
package io.tocsin.drill;
