package io.tocsin.model;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Which nodes and host names some health checks reach. Adding or removing a check does not look at the others. */
final class CheckCounts {
    private static final Pattern HOST_NAME = Pattern.compile("([\\d.]*+[^:]+)(?::\\d+)?");

    /** Each of these maps says how many checks have the node, place or name. */
    private final Map<String, Integer> nodes = new TreeMap<>();

    private final Map<String, Integer> reached = new HashMap<>();
    private final Map<String, Integer> lost = new HashMap<>();
    private final Map<String, Integer> lostPlaces = new HashMap<>();
    private final Map<String, Integer> names = new HashMap<>();
    private final Map<String, Integer> unresolved = new TreeMap<>();

    /** The nodes that are lost, and that no other check reaches. */
    private final Set<String> unreachable = new TreeSet<>();

    CheckCounts(Collection<?> facts) {
        facts.forEach(fact -> count(fact, 1));
    }

    /** Adds a fact, or removes it if {@code more} is -1. One that is no health check counts only as a node. */
    void count(Object fact, int more) {
        String node = Rules.node(fact);
        if (node == null) {
            return;
        }
        add(nodes, node, more);
        if (fact instanceof HealthCheck check) {
            countConnection(check, more);
            countName(check, more);
        }
    }

    private void countConnection(HealthCheck check, int more) {
        String node = check.node();
        if (check.connection() == Connection.NONE) {
            add(lost, node, more);
            add(lostPlaces, check.place(), more);
        } else if (check.result() == CheckResult.PASS || check.answeredByNode()) {
            add(reached, node, more);
        }
        if (lost.containsKey(node) && !reached.containsKey(node)) {
            unreachable.add(node);
        } else {
            unreachable.remove(node);
        }
    }

    /** IP addresses and localhost need no resolver, and a proxy uses its own. */
    private void countName(HealthCheck check, int more) {
        Matcher host = HOST_NAME.matcher(check.address());
        if (!check.details().containsKey("proxy") && host.matches() && !Loopback.isOrSubdomain(host.group(1))) {
            add(names, host.group(1), more);
            if (check.unresolved()) {
                add(unresolved, host.group(1), more);
            }
        }
    }

    private static void add(Map<String, Integer> counts, String key, int more) {
        counts.merge(key, more, (a, b) -> a + b == 0 ? null : Integer.valueOf(a + b));
    }

    /** The nodes of all facts, sorted. */
    Set<String> nodes() {
        return nodes.keySet();
    }

    List<String> unreachable() {
        return List.copyOf(unreachable);
    }

    boolean losesMost(int fewest) {
        return unreachable.size() >= fewest && unreachable.size() * 2 > nodes.size();
    }

    boolean lostInOnePlace() {
        return lostPlaces.size() == 1 && !lostPlaces.containsKey(null);
    }

    List<String> unresolvedNames() {
        return List.copyOf(unresolved.keySet());
    }

    boolean losesNames() {
        return unresolved.size() >= 2 && unresolved.size() * 4 > 3 * names.size();
    }
}
