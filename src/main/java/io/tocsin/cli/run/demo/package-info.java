/**
 * The content of the demo, which is an hour of readings from a five-node cluster that fails and recovers.
 * {@link DemoStory} tells it. This package uses no clock and no connection, and imports no other package of Tocsin.
 */
package io.tocsin.cli.run.demo;
