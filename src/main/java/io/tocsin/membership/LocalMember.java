package io.tocsin.membership;

import io.tocsin.platform.process.ProductVersion;
import java.time.Instant;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * This process as the other members see it.
 *
 * @param name the host name, for display
 * @param version the version of Tocsin
 * @param sharedStore whether other members can reach its store; required to join others
 * @param clock the wall clock
 * @param alive the live processes that the store knows, this one included, each run of a process under its own id;
 *     empty if unknown
 * @param nanos the monotonic clock, by which the passing of time is told from a jump of the wall clock
 */
public record LocalMember(
        String name,
        String version,
        boolean sharedStore,
        Supplier<Instant> clock,
        Supplier<Set<String>> alive,
        LongSupplier nanos) {
    /** The same member with the live processes that its store knows. */
    public LocalMember withLiveProcesses(Supplier<Set<String>> living) {
        return new LocalMember(name, version, sharedStore, clock, living, nanos);
    }

    /** The same member with another monotonic clock, in nanoseconds since any moment. */
    public LocalMember withNanos(LongSupplier monotonic) {
        return new LocalMember(name, version, sharedStore, clock, alive, monotonic);
    }

    /** A member of the current version. */
    public static LocalMember of(String name, boolean sharedStore, Supplier<Instant> clock) {
        return new LocalMember(name, ProductVersion.running().text(), sharedStore, clock, Set::of, System::nanoTime);
    }
}
