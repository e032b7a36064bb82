/** Runs cluster monitors off line, for scenarios, replays, tests of routes and benches; must not use a clock, a bus or a disk. */
package io.tocsin.monitor.simulate;
