package io.tocsin.membership;

import java.util.Set;

/**
 * Work that one member does for all, and that moves to another member if that one cannot do it.
 *
 * @param kind what it needs besides a way to its destination
 * @param key the same on all members; it may contain a secret, so only its hash leaves the process
 * @param shown its name in alerts, such as {@code web-1:9100}
 * @param cluster the monitored cluster of a scrape target; null for other work
 * @param resultClusters the monitored clusters to which the results of queries go, as far as they are known; empty for other work
 */
public record Work(Kind kind, String key, String shown, String cluster, Set<String> resultClusters) {
    public Work {
        resultClusters = Set.copyOf(resultClusters);
    }

    /** Work without known results of queries. */
    public Work(Kind kind, String key, String shown, String cluster) {
        this(kind, key, shown, cluster, Set.of());
    }

    /** The kinds of work. */
    public enum Kind {
        /** Delivering to a receiver, which needs the store. */
        RECEIVER("", "receiver"),
        /** Scraping a target, which needs a link to the owner of its cluster. */
        TARGET("scrape ", "scrape target"),
        /** Running the queries of a server, which needs links to the owners of their results. Further links decide a tie, as the next result can belong to any cluster. */
        QUERIES("query server ", "query server");

        private final String prefix;
        private final String noun;

        Kind(String prefix, String noun) {
            this.prefix = prefix;
            this.noun = noun;
        }

        String noun() {
            return noun;
        }
    }

    /** Delivering to the receiver with this name. */
    public static Work receiver(String name) {
        return new Work(Kind.RECEIVER, name, name, null);
    }

    /** Running the queries of the server with this URL. */
    public static Work queries(String server) {
        return queries(server, Set.of());
    }

    /** The same for queries whose results go to these monitored clusters. */
    public static Work queries(String server, Set<String> resultClusters) {
        return new Work(Kind.QUERIES, server, server, null, resultClusters);
    }

    /** The name by which all releases place it, as if it were a receiver. */
    String placedAs() {
        return kind.prefix + key;
    }

    /** What stands for its destination in a {@link ReachStatement}. */
    long destination() {
        return Placement.hash("receiver " + placedAs());
    }
}
