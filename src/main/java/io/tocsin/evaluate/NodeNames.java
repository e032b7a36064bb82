package io.tocsin.evaluate;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the nodes that another name may mean: the short or the full name of one, or its address. */
public final class NodeNames {
    private static final Pattern ADDRESS =
            Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F]*(:[0-9a-fA-F.]*+){2,}+");

    /** The nodes by the first part of their names. */
    private final Map<String, Set<String>> byShortName = new HashMap<>();

    private final Map<String, Set<String>> byAddress = new HashMap<>();
    private final Map<String, String> addresses = new HashMap<>();

    void add(String node) {
        if (isHost(node)) {
            byShortName.computeIfAbsent(shortName(node), any -> new TreeSet<>()).add(node);
        }
    }

    void remove(String node) {
        remove(byShortName, shortName(node), node);
        String address = addresses.remove(node);
        if (address != null) {
            remove(byAddress, address, node);
        }
    }

    private static void remove(Map<String, Set<String>> nodes, String key, String node) {
        nodes.computeIfPresent(key, (any, all) -> {
            all.remove(node);
            return all.isEmpty() ? null : all;
        });
    }

    /** Notes the address at which a known node was reached last. */
    public void reached(String node, String address) {
        if (address.equals(addresses.get(node))
                || !byShortName.getOrDefault(shortName(node), Set.of()).contains(node)) {
            return;
        }
        String former = addresses.put(node, address);
        if (former != null) {
            remove(byAddress, former, node);
        }
        byAddress.computeIfAbsent(address, any -> new TreeSet<>()).add(node);
    }

    /** The nodes that a name may mean; it is certain only if that is one. */
    public Set<String> meant(String name) {
        return ADDRESS.matcher(name).matches() ? Set.copyOf(byAddress.getOrDefault(name, Set.of())) : namedAlike(name);
    }

    /** The same by short and full names alone. */
    public Set<String> namedAlike(String name) {
        Set<String> alike = byShortName.getOrDefault(shortName(name), Set.of());
        // db-1.fra is not db-1 for certain if there is db-1.vie too
        return alike.stream().anyMatch(node -> areOne(node, name)) && isHost(name) ? Set.copyOf(alike) : Set.of();
    }

    /** Whether two names may be the short and the full name of one machine, or are equal. */
    public static boolean areOne(String one, String other) {
        return one.equals(other) || one.startsWith(other + ".") || other.startsWith(one + ".");
    }

    /** Whether two names are equal, or those of machines with the same short name, so that each matters for what the other means. */
    public static boolean mayBeOne(String one, String other) {
        return one.equals(other) || shortName(one).equals(shortName(other)) && isHost(one);
    }

    /** Whether it is the name of a machine, not an address and not a program with its port. */
    public static boolean isHost(String name) {
        return name.indexOf(':') < 0 && !ADDRESS.matcher(name).matches();
    }

    private static String shortName(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }
}
