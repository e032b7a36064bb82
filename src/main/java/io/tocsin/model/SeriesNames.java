package io.tocsin.model;

import java.util.Collection;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Joins names to keys of series and to subjects of alerts. Different names never give the same text: a separator within
 * a name is escaped with a backslash. Names without separators appear as they are.
 */
final class SeriesNames {
    private static final char SUBJECT = '/';
    private static final char KEY = '|';
    private static final String NEXT_LABEL = ", ";
    private static final Pattern LABEL_END = Pattern.compile("(?<!\\\\)" + NEXT_LABEL);

    private SeriesNames() {}

    /** A part of a series key, followed by {@code |} or the end. */
    static String keyPart(String name) {
        return escaped(name, KEY);
    }

    /** The type and the name in a series key: {@code latency write}. */
    static String kind(String key) {
        int type = next(key, 0) + 1;
        int node = next(key, type) + 1;
        int name = Math.min(key.length(), next(key, node) + 1);
        return key.substring(type, node - 1) + ' ' + key.substring(name, next(key, name));
    }

    /** The {@code cluster}, {@code check} or {@code operation} in a series key; empty if it has none, or for another name. */
    static String field(String key, String field) {
        String part = switch (field) {
            case "cluster" -> key.substring(0, next(key, 0));
            case "check" -> nameOf(key, HealthCheck.TYPE);
            case "operation" -> nameOf(key, LatencyMetric.TYPE) + nameOf(key, ThroughputMetric.TYPE);
            default -> "";
        };
        // only a name with the separator, or with a backslash at its end, is escaped
        return part.indexOf(KEY) < 0 && !part.endsWith("\\") ? part : part.replaceAll("\\\\(.)", "$1");
    }

    private static String nameOf(String key, String type) {
        String kind = kind(key);
        return kind.startsWith(type + ' ') ? kind.substring(type.length() + 1) : "";
    }

    /** The next separator of a key; its length if there is none. */
    private static int next(String key, int from) {
        for (int i = from; i < key.length(); i++) {
            char c = key.charAt(i);
            if (c == KEY) {
                return i;
            }
            i += c == '\\' && i + 1 < key.length() && (key.charAt(i + 1) == KEY || key.charAt(i + 1) == '\\') ? 1 : 0;
        }
        return key.length();
    }

    /** The subject of a node. */
    static String node(String node) {
        return node == null ? "" : escaped(node, SUBJECT);
    }

    /** The subject of something that a node has: {@code n1/write} or {@code n1/write{pool=a}}. */
    static String of(String node, String name, Map<String, String> labels) {
        String plain = name.indexOf('{') >= 0 && name.indexOf('=') >= 0 ? escape(name, '{') : name;
        String subject = node(node) + SUBJECT + plain;
        return AlertKey.subject(labels.isEmpty() ? subject : subject + labels(labels));
    }

    /** A name that may be followed by another one in the same subject. */
    static String inner(String name) {
        return escaped(name, SUBJECT);
    }

    /** The values of labels, in the order of their names: {@code /data} or {@code a,b}. */
    static String values(Map<String, String> labels) {
        return valuesInOrder(new TreeMap<>(labels).values());
    }

    /** The same for texts that have an order already. */
    static String valuesInOrder(Collection<String> texts) {
        StringJoiner values = new StringJoiner(",");
        texts.forEach(value -> values.add(escaped(value, ',')));
        return values.toString();
    }

    /** Labels as {@code {a=1, b=2}}, sorted by name. */
    static String labels(Map<String, String> labels) {
        StringJoiner all = new StringJoiner(NEXT_LABEL, "{", "}");
        (labels.size() < 2 ? labels : new TreeMap<>(labels))
                .forEach((name, value) ->
                        all.add((name.indexOf('=') >= 0 || separates(name) ? escape(name, '=', ',') : name)
                                + '='
                                + (separates(value) ? escape(value, ',') : value)));
        return all.toString();
    }

    /** The {@linkplain #labels labels} at the end of a subject or key, without those that had to be escaped. */
    static Map<String, String> labelsIn(String name) {
        int open = name.indexOf('{');
        if (open < 0 || !name.endsWith("}")) {
            return Map.of();
        }
        Map<String, String> labels = new TreeMap<>();
        for (String label : LABEL_END.split(name.substring(open + 1, name.length() - 1))) {
            int sign = label.indexOf('=');
            if (sign > 0 && label.indexOf('\\') < 0) {
                labels.put(label.substring(0, sign), label.substring(sign + 1));
            }
        }
        return labels;
    }

    /** A subject up to its labels. */
    static String withoutLabels(String subject) {
        int open = subject.indexOf('{');
        return open < 0 ? subject : subject.substring(0, open);
    }

    private static boolean separates(String text) {
        return text.contains(NEXT_LABEL) || text.endsWith("\\");
    }

    /** A name without the separator stays as it is, unless its end would escape the separator that follows. */
    private static String escaped(String name, char separator) {
        return name.indexOf(separator) < 0 && !name.endsWith("\\") ? name : escape(name, separator);
    }

    private static String escape(String name, char... separators) {
        StringBuilder escaped = new StringBuilder(name.length() + 8);
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c == '\\' || new String(separators).indexOf(c) >= 0) {
                escaped.append('\\');
            }
            escaped.append(c);
        }
        return escaped.toString();
    }
}
