/**
 * The commands about the sources of readings. {@link AddCommand} and {@link RemoveCommand} edit the configuration, and the others
 * call a running member. Of the other groups of commands they import only {@code cli.oncall}, to show the route to a new receiver.
 */
package io.tocsin.cli.sources;
