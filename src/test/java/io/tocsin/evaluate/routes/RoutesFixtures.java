package io.tocsin.evaluate.routes;

import io.tocsin.model.Severity;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Asks a table of routes without a monitor. */
public final class RoutesFixtures {
    private RoutesFixtures() {}

    /** The receivers of a warning with these labels, if hours without a zone are in UTC. */
    public static Set<String> receiversOfWarning(RouteTable table, Map<String, String> labels, Instant at) {
        Set<String> names = new LinkedHashSet<>();
        table.applyingTo(labels, Severity.WARNING, at, RowSettings.in(ZoneOffset.UTC))
                .forEach(row -> names.addAll(row.target().receivers()));
        return names;
    }
}
