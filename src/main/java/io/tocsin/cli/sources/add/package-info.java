/**
 * What {@code tocsin add} and {@code tocsin remove} do. Of the commands, it imports only {@link io.tocsin.cli.oncall.RouteCommand}
 * and {@link io.tocsin.cli.run.check.ReferenceCheck}, to show who is notified.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Address} parses a host or URL. {@link SiteAddition} adds them, with {@link HostAddition} for the exporters of hosts
 *       and {@link PageAddition} for probes. {@link ReceiverAddition} connects a {@link Service}, and {@link Removal} takes all
 *       of these out again. {@link HostRemains} names what is then left of a host.
 *   <li>{@link PersonAddition} gives a receiver to a person, {@link PersonRemoval} undoes that, and {@link RotaEdit} changes the rotas
 *       for both. {@link FirstPages} compares the {@link Page}s of two {@link ConfiguredRouting}s, and {@link DutySummary} words the result.
 *       {@link LeaverAcks} withdraws what a removed person has acknowledged.
 *   <li>{@link ConfigEdit} checks and writes the file and its secrets, and {@link YamlEdit} changes its text.
 *   <li>{@link RunningMember} has a running Tocsin take the file up.
 * </ul>
 */
package io.tocsin.cli.sources.add;
