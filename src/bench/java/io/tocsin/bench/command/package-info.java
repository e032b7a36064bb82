/** The commands of {@code tocsin bench}: read the options and run a bench. */
package io.tocsin.bench.command;
