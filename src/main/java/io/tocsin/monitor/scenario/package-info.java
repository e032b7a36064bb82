/** Runs scenario files: sends telemetry on a simulated clock under all rules and compares the alerts with what is expected; must not use a bus or a store on disk. */
package io.tocsin.monitor.scenario;
