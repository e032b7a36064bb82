package io.tocsin.scenario;

import io.tocsin.model.Head;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.model.Topology;
import io.tocsin.oncall.DefaultRoute;
import io.tocsin.oncall.OnCallReader;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.settings.SettingPlace;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.platform.settings.YamlReader;
import io.tocsin.silence.MaintenanceReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads scenario files and reports every problem of a file at once, with line and column. */
public final class ScenarioReader {
    @Limit("bytes of a scenario file")
    public static final long MAX_FILE_BYTES = 1 << 20;

    private static final Set<String> FILE_KEYS = ordered("description", "guard", "known_failure", "cases");
    private static final Set<String> CASE_KEYS = ordered(
            "name",
            "begins",
            "zone",
            "clusters",
            "defaults",
            "holidays",
            "maintenance",
            "oncall",
            "pagerduty",
            "receivers",
            "interval",
            "scraped",
            "types",
            "series",
            "readings",
            "timeline");
    private static final Set<String> CLUSTER_KEYS = ordered("nodes", "quorum");

    private final ScenarioProblems problems;
    private final List<SettingPlace> uselessKeys = new ArrayList<>();

    private ScenarioReader(ScenarioProblems problems) {
        this.problems = problems;
    }

    /**
     * Reads one file.
     *
     * @throws ScenarioFault if it is invalid
     */
    public static Scenario read(Path path) throws ScenarioFault {
        String file = Text.clean(path.toString());
        ScenarioProblems problems = new ScenarioProblems(file);
        return read(file, keys(path, problems), problems);
    }

    /**
     * Reads the text of a file.
     *
     * @throws ScenarioFault if it is invalid
     */
    public static Scenario read(String name, String text) throws ScenarioFault {
        String file = Text.clean(name);
        ScenarioProblems problems = new ScenarioProblems(file);
        YamlNode root = YamlReader.read(file, text.getBytes(StandardCharsets.UTF_8), reportTo(problems));
        return read(file, keys(root, problems), problems);
    }

    private static Scenario read(String file, YamlNode.Mapping keys, ScenarioProblems problems) throws ScenarioFault {
        Scenario scenario = keys == null ? null : new ScenarioReader(problems).scenario(file, keys);
        problems.throwIfAny();
        return scenario;
    }

    /** The keys of a file; null, after reporting why, if there are none. */
    private static YamlNode.Mapping keys(Path path, ScenarioProblems problems) {
        SettingPlace top = SettingPlace.file(path.toString(), 1, 1);
        try {
            if (Files.exists(path) && !Files.isRegularFile(path)) {
                problems.add(top, "is not a regular file", "");
                return null;
            }
            if (Files.exists(path) && Files.size(path) > MAX_FILE_BYTES) {
                problems.add(top, "has " + Files.size(path) + " bytes", "at most " + MAX_FILE_BYTES + " are allowed");
                return null;
            }
        } catch (IOException fault) {
            problems.add(top, "cannot be read: " + Text.clean(FileErrors.reason(fault)), "");
            return null;
        }
        return keys(YamlReader.read(path, reportTo(problems)), problems);
    }

    private static YamlReader.Problems reportTo(ScenarioProblems problems) {
        return (place, key, what, hint) ->
                problems.add(place, key.isEmpty() ? what : Text.clean(key) + ": " + what, hint);
    }

    private static YamlNode.Mapping keys(YamlNode root, ScenarioProblems problems) {
        if (root == null || root instanceof YamlNode.Mapping) {
            return (YamlNode.Mapping) root;
        }
        problems.add(
                root.place(),
                root.plain() == null ? "is empty" : "expected keys",
                "a scenario has description and cases");
        return null;
    }

    static Set<String> ordered(String... words) {
        return new LinkedHashSet<>(List.of(words));
    }

    private Scenario scenario(String file, YamlNode.Mapping keys) {
        problems.unknownKeys(keys, FILE_KEYS);
        if (!(keys.get("cases") instanceof YamlNode.Sequence list)) {
            if (keys.get("cases") == null) {
                problems.missing(keys, "cases", "a list, each with name and timeline");
            } else {
                problems.expected(keys.get("cases"), "cases", "a list, each with name and timeline");
            }
            return null;
        }
        if (list.items().isEmpty()) {
            problems.add(list.place(), "cases: expected at least one case, found none", "");
        }
        List<Scenario.Case> cases = new ArrayList<>();
        Map<String, Integer> lines = new HashMap<>();
        for (YamlNode item : list.items()) {
            if (item instanceof YamlNode.Mapping one) {
                cases.add(oneCase(one, lines));
            } else {
                problems.expected(item, "a case", "keys such as name and timeline");
            }
        }
        boolean guard = flag(keys, "guard");
        boolean knownFailure = flag(keys, "known_failure");
        if (knownFailure && !guard) {
            problems.add(keys.place("known_failure"), "known_failure: only a rule guard can be one", "add guard: true");
        }
        // only people read the description, but it has to be a text
        text(keys, "description", false);
        return new Scenario(file, cases, guard, knownFailure, List.copyOf(uselessKeys));
    }

    private boolean flag(YamlNode.Mapping keys, String key) {
        YamlNode node = keys.get(key);
        if (node != null && !(node.plain() instanceof Boolean)) {
            problems.expected(node, key, "true or false");
        }
        return node != null && Boolean.TRUE.equals(node.plain());
    }

    private Scenario.Start start(YamlNode.Mapping keys) {
        Instant at = Scenario.Start.DEFAULT.at();
        ZoneId zone = Scenario.Start.DEFAULT.zone();
        try {
            at = keys.get("begins") == null ? at : instant(text(keys, "begins", false));
        } catch (DateTimeException invalid) {
            problems.expected(keys.get("begins"), "begins", "a time from 1970 to 2199 such as 2026-01-05T03:00:00Z");
        }
        try {
            zone = keys.get("zone") == null ? zone : ZoneId.of(text(keys, "zone", false));
        } catch (DateTimeException invalid) {
            problems.expected(keys.get("zone"), "zone", "a time zone such as Europe/Berlin");
        }
        return new Scenario.Start(at, zone);
    }

    private static Instant instant(String text) {
        OffsetDateTime time = OffsetDateTime.parse(text);
        if (time.getYear() < 1970 || time.getYear() > 2199) {
            throw new DateTimeException("out of range");
        }
        return time.toInstant();
    }

    private Scenario.Case oneCase(YamlNode.Mapping keys, Map<String, Integer> lines) {
        problems.unknownKeys(keys, CASE_KEYS);
        if (keys.get("defaults") != null) {
            uselessKeys.add(keys.place("defaults"));
        }
        String name = text(keys, "name", true);
        int line = keys.place().line();
        Integer first = name.isEmpty() ? null : lines.putIfAbsent(name, line);
        if (first != null) {
            problems.add(
                    keys.place("name"),
                    "another case is named \"" + name + "\" too",
                    "the first one is on line " + first);
        }
        OnCallSettings onCall = OnCallReader.read(keys, problem -> problems.add(problem.place(), problem.message(), ""))
                .withRouting(defaultRoutes(keys.get("receivers")), null);
        Scenario.Start start = start(keys);
        return new Scenario.Case(
                name,
                line,
                start,
                clusters(keys),
                MaintenanceReader.read(
                        keys, onCall.holidays(), problem -> problems.add(problem.place(), problem.message(), "")),
                onCall,
                pagerDuty(keys.get("pagerduty")),
                new TimelineReader(problems, onCall, start.at()).timeline(keys));
    }

    /** By name, what the receivers under that key ask for. */
    private Map<String, DefaultRoute> defaultRoutes(YamlNode listed) {
        String example = "{phone: {alerts: critical}, chat: {alerts: critical_and_warnings}}";
        Map<String, DefaultRoute> routes = new LinkedHashMap<>();
        if (listed instanceof YamlNode.Mapping named) {
            named.entries().forEach((name, entry) -> {
                if (entry.value() instanceof YamlNode.Mapping written) {
                    problems.unknownKeys(written, Set.of("alerts"));
                }
                Object keys = entry.value().plain();
                boolean warnings = Map.of("alerts", "critical_and_warnings").equals(keys);
                if (!warnings && !Map.of("alerts", "critical").equals(keys)) {
                    problems.expected(entry.value(), "receivers." + name, "one of those in " + example);
                }
                routes.put(name, new DefaultRoute(warnings, null));
            });
        } else if (listed != null) {
            problems.expected(listed, "receivers", example);
        }
        return routes;
    }

    /** The receiver {@code pagerduty}, and those that the case lists under that key. */
    private Set<String> pagerDuty(YamlNode listed) {
        Set<String> names = ordered("pagerduty");
        if (listed instanceof YamlNode.Sequence list
                && list.items().stream().allMatch(item -> item.plain() instanceof String)) {
            list.items().forEach(item -> names.add((String) item.plain()));
        } else if (listed != null) {
            problems.expected(listed, "pagerduty", "a list of receivers such as [db-pager]");
        }
        return names;
    }

    /** A text; empty without that key. */
    private String text(YamlNode.Mapping keys, String key, boolean required) {
        YamlNode node = keys.get(key);
        if (node == null || node instanceof YamlNode.Scalar && node.plain() == null) {
            if (required) {
                problems.missing(keys, key, "a text that describes the case");
            }
            return "";
        }
        if (!(node instanceof YamlNode.Scalar)) {
            problems.expected(node, key, "a text");
            return "";
        }
        String text = Text.clean(String.valueOf(node.plain()));
        if (required && text.isBlank()) {
            problems.expected(node, key, "a text");
        }
        return text;
    }

    private Map<String, Topology> clusters(YamlNode.Mapping keys) {
        Map<String, Topology> clusters = new LinkedHashMap<>();
        YamlNode node = keys.get("clusters");
        if (node instanceof YamlNode.Mapping named) {
            named.entries().forEach((name, entry) -> {
                if (entry.value() instanceof YamlNode.Mapping cluster) {
                    clusters.put(name, topology(name, cluster));
                } else {
                    problems.expected(entry.value(), "clusters." + name, "{nodes: [n1, n2, n3], quorum: 2}");
                }
            });
        } else if (node != null) {
            problems.expected(node, "clusters", "{" + Head.DEFAULT_CLUSTER + ": {nodes: [n1, n2, n3], quorum: 2}}");
        }
        return clusters;
    }

    private Topology topology(String name, YamlNode.Mapping cluster) {
        String path = "clusters." + Text.clean(name);
        problems.unknownKeys(cluster, CLUSTER_KEYS);
        Set<String> nodes = new LinkedHashSet<>();
        if (cluster.get("nodes") instanceof YamlNode.Sequence list) {
            for (YamlNode item : list.items()) {
                Object node = item instanceof YamlNode.Scalar ? item.plain() : null;
                if (node == null || node.toString().isBlank()) {
                    problems.expected(item, path + ".nodes", "the name of a node");
                } else if (!nodes.add(node.toString())) {
                    problems.add(
                            item.place(), path + ".nodes: " + ScenarioProblems.found(item) + " is listed twice", "");
                }
            }
            if (list.items().isEmpty()) {
                problems.expected(list, path + ".nodes", "at least one node");
            }
        } else if (cluster.get("nodes") == null) {
            problems.missing(cluster, path + ".nodes", "a list of names");
        } else {
            problems.expected(cluster.get("nodes"), path + ".nodes", "a list of names");
        }
        return new Topology(name, List.copyOf(nodes), quorum(path, cluster.get("quorum"), nodes.size()));
    }

    /** By default the majority of the nodes. */
    private int quorum(String path, YamlNode node, int nodes) {
        if (node == null || nodes == 0) {
            return nodes / 2 + 1;
        }
        if (node.plain() instanceof Integer quorum && quorum >= 1 && quorum <= nodes) {
            return quorum;
        }
        problems.expected(node, path + ".quorum", "a number from 1 to " + nodes);
        return 1;
    }
}
