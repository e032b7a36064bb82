/**
 * Joins another application to Tocsin's event bus, and keeps it joined. It is released in the client jar, so it may import only
 * {@code bus} and {@code model}, Hazelcast, and what Vert.x 4.5 and 5 have in common.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link TocsinClient} is what an application uses.
 *   <li>{@link Reconnector} replaces a {@link BusConnection} when its {@link ConnectionWatch} says that it is lost.
 *       {@link MemberProbe} finds the members that answer.
 *   <li>{@link CatchUp} asks for what the application has missed whenever the {@link AlertFollower} says, and {@link KnownAlerts}
 *       merges that with published changes.
 *   <li>{@link HandlerQueue} calls the handlers of the application.
 *   <li>{@link CommonHazelcastConfig} has the settings that applications share with members.
 *   <li>{@link MemberKey} is the key that they share too, and {@link MemberTls} makes mutual TLS of it. {@link PatchedHazelcast} puts
 *       a {@link TlsChannel} on each connection of Hazelcast. {@link MemberGreeting} finds out why a member refuses a process.
 * </ul>
 */
package io.tocsin.client;
