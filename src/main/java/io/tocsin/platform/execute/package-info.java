/**
 * Runs commands without a shell, within limits of time and output. Knows neither probes nor recovery actions; imports no other
 * package of Tocsin.
 */
package io.tocsin.platform.execute;
