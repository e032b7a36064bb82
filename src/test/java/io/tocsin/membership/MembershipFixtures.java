package io.tocsin.membership;

import java.time.Instant;
import java.util.Set;
import java.util.function.Supplier;

/** Creates values of this package with defaults for what most tests leave open. */
public final class MembershipFixtures {
    private MembershipFixtures() {}

    /** A member whose store knows no other processes. */
    public static LocalMember localMember(String name, String version, boolean sharedStore, Supplier<Instant> clock) {
        return new LocalMember(name, version, sharedStore, clock, Set::of, System::nanoTime);
    }
}
