package io.tocsin.it.fleet;

import io.tocsin.it.web.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/**
 * The base of browser cases that share one {@link Fleet}, in which the three outages go on and web-3 has the warning
 * {@code HighErrorRate}. A case undoes what it changes, and leaves the clock and the outages alone; one that cannot starts a fleet
 * of its own. A subclass runs by itself, or as a nested class of {@link FleetPageIT}.
 */
abstract class FleetCases {
    static Fleet fleet;

    private static Path folder;
    private static int users;

    @BeforeAll
    static synchronized void startFleet() throws Exception {
        if (users++ == 0) {
            folder = Files.createTempDirectory("tocsin-fleet");
            fleet = Fleet.start(folder);
            fleet.prometheus.fireHttpErrors(fleet.server("web-3"));
            fleet.playThreeOutages();
        }
    }

    @AfterAll
    static synchronized void stopFleet() throws IOException {
        if (--users == 0 && fleet != null) {
            fleet.close();
            fleet = null;
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Opens a view, such as {@code now}, on a wide screen as ann. */
    static Browser.Tab open(String view) {
        return open(view, Browser.Look.WIDE, "ann");
    }

    static Browser.Tab open(String view, Browser.Look look, String user) {
        return FleetBrowser.open(fleet, view, look, user);
    }
}
