package io.tocsin.client;

import com.hazelcast.instance.BuildInfoProvider;

/** Checks the optional dependencies of the client jar, so that a mistake is an exception at the start instead of endless attempts. */
final class Libraries {
    private static final String NEEDED =
            "add io.vertx:vertx-hazelcast in the version of your Vert.x, and com.hazelcast:hazelcast:"
                    + CommonHazelcastConfig.VERSION + ", to the dependencies of the application";

    private Libraries() {}

    /** Throws an {@link IllegalStateException} that names the dependencies to add. */
    static void check(boolean withKey) {
        try {
            Class.forName("io.vertx.spi.cluster.hazelcast.HazelcastClusterManager");
            checkVersion(BuildInfoProvider.getBuildInfo().getVersion(), withKey);
        } catch (ClassNotFoundException | NoClassDefFoundError missing) {
            throw new IllegalStateException("joining Tocsin needs Hazelcast; " + NEEDED, missing);
        }
    }

    static void checkVersion(String found, boolean withKey) {
        String wanted = CommonHazelcastConfig.VERSION;
        if (!found.startsWith(wanted.substring(0, wanted.lastIndexOf('.') + 1))) {
            throw new IllegalStateException("Hazelcast " + found
                    + " is on the class path, and Tocsin refuses other minor versions than its own; " + NEEDED);
        }
        if (withKey && !found.equals(wanted)) {
            throw new IllegalStateException("Hazelcast " + found + " is on the class path, and a key works only with "
                    + wanted + "; " + NEEDED);
        }
    }
}
