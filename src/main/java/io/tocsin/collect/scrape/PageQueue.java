package io.tocsin.collect.scrape;

import io.tocsin.serve.BodyLimit;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Gives scraping its back pressure. Only a few megabytes of a monitored cluster's pages are parsed and evaluated at a time, and
 * the others wait as they were received. The lane's queue thus stays short however little CPU there is, and health checks, which do
 * not wait here, reach it in time.
 *
 * <p>The number of pages in progress adapts as a congestion window does: it begins small, grows with each page that is evaluated, and
 * begins again when one is refused or times out.
 *
 * <p>A target has one place. A newer page takes that of the one which it replaces, so no target starves. Each cluster has its own
 * queue, so that one which waits for a failover does not hold up the others. Confined to one context.
 */
final class PageQueue {
    /** No further page begins while so much text is in progress. It is that of about a hundred node_exporters. */
    static final int BUSY_BYTES = 8 << 20;

    /** The smallest window, in pages. */
    static final int FIRST_WINDOW = 12;

    /** No further page may wait while all bodies in memory take more. The rest is for posted alerts, pushes and other clusters. */
    static final long FULL_BYTES = BodyLimit.MOST_HELD - BodyLimit.MOST_HELD / 8;

    private final Context context;
    private final Map<String, Backlog> byCluster = new HashMap<>();
    private long tickets;

    private record Page(Place place, long bytes, Supplier<Future<?>> process) {}

    private static final class Backlog {
        private final TreeMap<Long, Page> byTicket = new TreeMap<>();
        private int inProgress;
        private long bytesInProgress;

        /** No further page begins while so many are in progress. */
        private double window = FIRST_WINDOW;
    }

    PageQueue(Context context) {
        this.context = context;
    }

    /** The place for a target of a cluster. */
    Place place(String cluster) {
        return new Place(cluster);
    }

    /** Where the pages of one target wait. */
    final class Place {
        private final String cluster;

        /** Its rank in the queue; 0 if its last page has had its turn. */
        private long ticket;

        private Place(String cluster) {
            this.cluster = cluster;
        }

        /** Processes a page with about so many bytes of text now, or when it has its turn. */
        void offer(long bytes, Supplier<Future<?>> process) {
            if (ticket == 0) {
                ticket = ++tickets;
            }
            Backlog backlog = byCluster.computeIfAbsent(cluster, any -> new Backlog());
            backlog.byTicket.put(ticket, new Page(this, bytes, process));
            advance(cluster, backlog);
        }

        /** Takes the waiting page out, and keeps its rank for the next one. Returns false if none waits. */
        boolean withdraw() {
            Backlog backlog = byCluster.get(cluster);
            return backlog != null && backlog.byTicket.remove(ticket) != null;
        }
    }

    private void advance(String cluster, Backlog backlog) {
        while (backlog.bytesInProgress < BUSY_BYTES
                && backlog.inProgress < backlog.window
                && !backlog.byTicket.isEmpty()) {
            Page page = backlog.byTicket.pollFirstEntry().getValue();
            long bytes = page.bytes;
            page.place.ticket = 0;
            backlog.inProgress++;
            backlog.bytesInProgress += bytes;
            // in a later turn, as pages that are refused at once would otherwise recurse through the whole queue
            page.process
                    .get()
                    .onComplete(done -> context.runOnContext(turn -> {
                        backlog.inProgress--;
                        backlog.bytesInProgress -= bytes;
                        backlog.window = done.succeeded() ? backlog.window + 0.5 : FIRST_WINDOW;
                        advance(cluster, backlog);
                    }));
        }
        if (backlog.inProgress == 0) {
            byCluster.remove(cluster);
        }
    }
}
