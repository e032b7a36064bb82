package io.tocsin.collect.metrics;

import io.tocsin.collect.metrics.Program.Endpoint;
import io.tocsin.model.Text;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.YamlNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads {@code programs} of all mappings. A key that none of a site's files sets comes from the shipped mappings, so a folder of an
 * earlier release knows every program, and one line such as {@code programs: {redis: {ports: [9122]}}} changes one thing. The lists
 * of several files are joined.
 */
final class ProgramsReader {
    static final String KEY = "programs";

    private static final List<String> LISTS = List.of("metrics", "ports", "units");
    private static final List<String> TEXTS = List.of("name", "package", "setup", "replaces");
    private static final Pattern ENDPOINT = Pattern.compile("([1-9]\\d{0,4})(/[\\w./-]*)?");

    /** The values of the shipped mappings, by program and key. */
    private static final Map<String, Map<String, List<String>>> SHIPPED = shipped();

    private ProgramsReader() {}

    /** The programs in the order of their ids. Mistakes are reported to the files. */
    static List<Program> read(Collection<ConfigSection> files) {
        Map<String, Map<String, List<String>>> declared = new TreeMap<>();
        Map<String, ConfigSection> entries = new TreeMap<>();
        for (ConfigSection file : files) {
            file.section(KEY).entries().forEach((id, entry) -> {
                entries.put(id, entry);
                addValues(entry, declared.computeIfAbsent(id, any -> new HashMap<>()));
            });
        }
        SHIPPED.forEach(
                (id, values) -> values.forEach(declared.computeIfAbsent(id, any -> new HashMap<>())::putIfAbsent));
        List<Program> programs = new ArrayList<>();
        declared.forEach((id, values) -> programs.add(program(id, values)));
        programs.stream()
                .filter(program -> program.metrics().isEmpty())
                .forEach(program -> entries.get(program.id())
                        .problem("needs metrics, by which its page is recognized, such as [" + program.id() + "_up]"));
        return programs;
    }

    private static void addValues(ConfigSection entry, Map<String, List<String>> values) {
        entry.parsedBy("ports", ProgramsReader::checked);
        for (String key : LISTS) {
            if (entry.has(key)) {
                values.computeIfAbsent(key, any -> new ArrayList<>()).addAll(entry.list(key));
            }
        }
        for (String key : TEXTS) {
            String text = entry.optional(key);
            if (text != null) {
                values.put(key, List.of(text));
            }
        }
    }

    private static String checked(String port) {
        endpoint(port);
        return port;
    }

    private static Endpoint endpoint(String text) {
        Matcher parts = ENDPOINT.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(1)) > 65_535) {
            throw new IllegalArgumentException("found " + Text.quoted(text, 40)
                    + "; allowed: a port such as 9121, or a port and a path such as 8080/actuator/prometheus");
        }
        return new Endpoint(
                Integer.parseInt(parts.group(1)), parts.group(2) == null ? Endpoint.USUAL_PATH : parts.group(2));
    }

    private static Program program(String id, Map<String, List<String>> values) {
        return new Program(
                id,
                values.getOrDefault("name", List.of(id)).get(0),
                values.getOrDefault("metrics", List.of()),
                values.getOrDefault("ports", List.of()).stream()
                        .map(ProgramsReader::endpoint)
                        .distinct()
                        .toList(),
                values.getOrDefault("units", List.of()),
                text(values, "package"),
                text(values, "setup"),
                text(values, "replaces"));
    }

    private static String text(Map<String, List<String>> values, String key) {
        return values.containsKey(key) ? values.get(key).get(0) : null;
    }

    private static Map<String, Map<String, List<String>>> shipped() {
        Map<String, Map<String, List<String>>> all = new HashMap<>();
        for (String name : ExportersReader.SHIPPED) {
            if (ExportersReader.shipped(name, new ProblemCollector()) instanceof YamlNode.Mapping file
                    && file.get(KEY) instanceof YamlNode.Mapping programs) {
                programs.plain().forEach((id, keys) -> all.put(id, texts((Map<?, ?>) keys)));
            }
        }
        return all;
    }

    private static Map<String, List<String>> texts(Map<?, ?> keys) {
        Map<String, List<String>> values = new HashMap<>();
        keys.forEach((key, value) -> values.put(
                key.toString(),
                value instanceof List<?> list
                        ? list.stream().map(Object::toString).toList()
                        : List.of(value.toString())));
        return values;
    }
}
