/**
 * The command {@code tocsin test}: selects scenarios, runs them and reports the results. The scenarios themselves are read
 * and played in {@code monitor.scenario}.
 */
package io.tocsin.cli.test;
