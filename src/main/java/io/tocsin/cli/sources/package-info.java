/**
 * The commands about the sources of readings: {@link TargetsCommand}, {@link CheckInCommand} and {@link ForgetCommand}.
 * They call a running member, and import no other group of commands.
 */
package io.tocsin.cli.sources;
