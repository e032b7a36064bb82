package io.tocsin.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the {@linkplain Incident#name names} of related alerts for people who read about one alert. Those names are stored and
 * published with all their labels; here they have none, and each node is named once.
 */
public final class AlertNames {
    /** Further nodes are only counted once a line is this long. */
    private static final int LINE = 200;

    private static final int LONGEST_NAME = 100;
    private static final Pattern WORD = Pattern.compile("[\\w.-]++");

    /** The part of a subject that only names the metric of a rule, such as {@code pg_queries_beside_lock}. */
    private static final Pattern METRIC = Pattern.compile("[a-z0-9]++_\\w++");

    private AlertNames() {}

    /**
     * A name, taken apart.
     *
     * @param what the type with the part of the node, {@code disk usage (/var)}
     * @param where the node; empty for that of the alert that the reader knows, and for its cluster
     * @param part that part alone; empty if it has none
     */
    private record Name(String what, String where, String part) {}

    /**
     * The consequences of an alert by node: {@code node silent, disk usage (/var) on web-1 and web-2; checkin (backup) on db-1}.
     * It leaves out its {@link Incident#effects} and those that restate it, and is empty if none remain.
     */
    public static String consequences(Alert cause) {
        Incident incident = Incident.of(cause);
        List<String> names = toList(cause);
        if (names.isEmpty()) {
            return "";
        }
        Map<String, Map<String, Integer>> byNode = new TreeMap<>();
        for (String stored : names) {
            Name name = parse(stored, cause);
            byNode.computeIfAbsent(name.where, any -> new TreeMap<>()).merge(name.what, 1, Integer::sum);
        }
        Map<Map<String, Integer>, List<String>> alike = new LinkedHashMap<>();
        List<String> groups = new ArrayList<>();
        int more = incident.more();
        int length = 0;
        String domain = domainIn(Headline.of(cause));
        for (Map.Entry<String, Map<String, Integer>> node : byNode.entrySet()) {
            Map<String, Integer> types = node.getValue();
            if (length > LINE) {
                more += types.values().stream().mapToInt(Integer::intValue).sum();
                continue;
            }
            String where = withoutDomain(node.getKey(), domain);
            length += where.length()
                    + (alike.containsKey(types) ? 0 : listed(types).length());
            if (where.isEmpty()) {
                groups.add(listed(types));
            } else {
                alike.computeIfAbsent(types, any -> new ArrayList<>()).add(where);
            }
        }
        alike.forEach((types, nodes) -> groups.add(listed(types) + " on " + joined(nodes)));
        return String.join("; ", groups) + (more == 0 ? "" : " and " + more + " more");
    }

    /** How many consequences a message about an alert mentions. Those that only restate it do not count. */
    public static int consequencesToMention(Alert cause) {
        Incident incident = Incident.of(cause);
        return incident.effects().size() + toList(cause).size() + incident.more();
    }

    private static List<String> toList(Alert cause) {
        Incident incident = Incident.of(cause);
        List<String> names =
                incident.consequences().stream().skip(incident.effects().size()).toList();
        List<String> news = names.stream()
                .filter(name -> !restates(name, cause) && !isAboutTheSame(name, cause))
                .toList();
        // the unnamed ones need a list to be counted in
        return news.isEmpty() && incident.more() > 0 && !Outage.isAbout(cause) ? names : news;
    }

    /**
     * Whether an alert is suppressed as a consequence that only restates its cause, such as the failed check of a dead database. Messages
     * about that cause leave it out.
     */
    public static boolean restatesItsCause(Alert alert) {
        Suppression.CauseName cause =
                Suppression.isConsequence(alert) ? alert.suppression().cause() : null;
        if (cause == null) {
            return false;
        }
        String type = cause.type();
        boolean onItsNode = cause.subject().split("[/{]", 2)[0].equals(alert.node());
        return restates(Incident.name(alert), type, type.equals(Outage.ALERT_TYPE) && !onItsNode, onItsNode);
    }

    /** Whether a consequence is of the same family as its cause, and about the same disk or database, or says the same in general. */
    private static boolean isAboutTheSame(String name, Alert cause) {
        Name other = parse(name, cause);
        return other.where.isEmpty()
                && (!other.part.isEmpty() || other.what.endsWith(" usage") || other.what.endsWith(" work stopped"))
                && name.startsWith(cause.alertType().split("_", 2)[0] + "_")
                && other.part.equals(parse(Incident.name(cause), cause).part);
    }

    private static boolean restates(String name, Alert cause) {
        boolean onItsNode = cause.node() != null && parse(name, cause).where.isEmpty();
        return restates(name, cause.alertType(), Outage.isAbout(cause), onItsNode);
    }

    /** Whether a consequence only says that the checks of something fail which its cause says is down or does not respond. */
    private static boolean restates(String name, String causeType, boolean ofOutage, boolean onItsNode) {
        if (ofOutage) {
            return Stream.of("node_silent ", "node_failure ", "health_check_").anyMatch(name::startsWith);
        }
        return onItsNode
                && (causeType.endsWith("_down")
                        || causeType.equals("program_unresponsive")
                        || causeType.equals("node_failure")
                        || causeType.equals("component_unhealthy"))
                && Stream.of("node_silent ", "check_silent ", "health_check_", "probes_disagree ")
                        .anyMatch(name::startsWith);
    }

    /** One name for a reader of another alert: {@code node failure on n3}, or {@code node failure} on the same node. */
    public static String of(String stored, Alert reading) {
        Name name = parse(stored, reading);
        return name.where.isEmpty() ? name.what : name.what + " on " + name.where;
    }

    private static Name parse(String stored, Alert known) {
        int brace = stored.indexOf('{');
        boolean labelled = brace > 0 && stored.indexOf('=', brace) > 0;
        String plain = labelled ? stored.substring(0, brace) : stored;
        int space = endOfType(plain);
        if (space < 0) {
            return new Name(shown(plain), "", "");
        }
        String type = plain.substring(0, space);
        String[] subject = plain.substring(space + 1).split("/", 2);
        // people name their components and checks themselves
        boolean isNamedByPeople = type.startsWith("component_") || type.contains("check");
        Optional<String> part = subject.length > 1
                        && (isNamedByPeople || !METRIC.matcher(subject[1]).matches())
                ? Optional.of(subject[1])
                : labelled ? LabelledPlace.thing(labels(stored.substring(brace + 1))) : Optional.empty();
        String what = type.equals(type.toLowerCase(Locale.ROOT)) ? type.replace('_', ' ') : type;
        boolean here = subject[0].equals(known.node()) || subject[0].equals(known.cluster());
        return new Name(
                shown(what) + part.map(one -> " (" + shown(one) + ")").orElse(""),
                here ? "" : shown(subject[0]),
                part.orElse(""));
    }

    /** Both can have spaces: a type of Grafana, as in {@code High load n1}, and a subject, as in {@code nodes_silent rack r1}. */
    static int endOfType(String name) {
        int first = name.indexOf(' ');
        if (first < 0 || name.lastIndexOf('_', first) >= 0) {
            return first;
        }
        int slash = name.indexOf('/', first);
        return slash < 0 ? name.lastIndexOf(' ') : name.lastIndexOf(' ', slash);
    }

    private static Map<String, String> labels(String listed) {
        Map<String, String> labels = new HashMap<>();
        String inner = listed.endsWith("}") ? listed.substring(0, listed.length() - 1) : listed;
        for (String label : inner.split(", ")) {
            String[] pair = label.split("=", 2);
            if (pair.length == 2) {
                labels.put(pair[0], pair[1]);
            }
        }
        return labels;
    }

    /** The domain of the first host in a text, with its leading dot; empty if there is none. */
    private static String domainIn(String text) {
        return WORD.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(word -> word.indexOf('.') > 0 && Character.isLetter(word.charAt(word.length() - 1)))
                .map(host -> host.substring(host.indexOf('.')))
                .findFirst()
                .orElse("");
    }

    private static String withoutDomain(String node, String domain) {
        int dot = node.indexOf('.');
        return dot > 0 && node.substring(dot).equals(domain) ? node.substring(0, dot) : node;
    }

    private static String listed(Map<String, Integer> types) {
        return types.entrySet().stream()
                .map(type -> (type.getValue() == 1 ? "" : type.getValue() + " × ") + type.getKey())
                .collect(Collectors.joining(", "));
    }

    private static String joined(List<String> nodes) {
        int last = nodes.size() - 1;
        return last == 0 ? nodes.get(0) : String.join(", ", nodes.subList(0, last)) + " and " + nodes.get(last);
    }

    private static String shown(String text) {
        return Text.cut(text, LONGEST_NAME);
    }
}
