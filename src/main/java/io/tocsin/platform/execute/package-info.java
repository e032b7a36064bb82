/**
 * Runs commands without a shell, within limits of time and output, for probes and recovery actions. This package may
 * import no other package of Tocsin.
 */
package io.tocsin.platform.execute;
