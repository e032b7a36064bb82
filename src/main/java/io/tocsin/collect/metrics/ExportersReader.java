package io.tocsin.collect.metrics;

import io.tocsin.collect.earlier.OlderMappings;
import io.tocsin.collect.metrics.ExporterSettings.Bucket;
import io.tocsin.collect.metrics.ExporterSettings.Computed;
import io.tocsin.collect.metrics.ExporterSettings.Term;
import io.tocsin.collect.metrics.ExporterSettings.Type;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.ResourceType;
import io.tocsin.model.Text;
import io.tocsin.model.Wire;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.SettingPlace;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.platform.settings.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * Reads how the metrics of known exporters become readings: the YAML files in the folder {@code exporters} beside the
 * configuration file or {@code config/exporters}, or the shipped ones if there is no such folder.
 */
public final class ExportersReader {
    /** The name of the folder, and the top-level key below which its files appear in messages. */
    public static final String SECTION = "exporters";

    private static final Path DEFAULT_FOLDER = Path.of("config", SECTION);
    private static final String YAML = ".yaml";
    static final List<String> SHIPPED = List.of(
            "apache",
            "backup",
            "caddy",
            "collectors",
            "common",
            "container",
            "elasticsearch",
            "etcd",
            "haproxy",
            "jvm",
            "kafka",
            "kubernetes",
            "linux",
            "mongodb",
            "mysql",
            "nginx",
            "node",
            "node-bsd",
            "node-macos",
            "node-tmpfs",
            "opentelemetry",
            "pgbouncer",
            "phpfpm",
            "postfix",
            "postgresql",
            "proxmox",
            "rabbitmq",
            "redis",
            "shares",
            "smart",
            "smart-py",
            "traefik",
            "ups",
            "windows",
            "windows-old");

    private static final List<String> LISTS_OF_NAMES = List.of(
            "counters",
            "gauges",
            "one_per_node",
            "background",
            "foreground",
            "own_node",
            "own_cluster",
            "success_signs",
            "error_signs");

    /** One of the matchers between the braces of a selector. */
    static final Pattern MATCHER = Pattern.compile("[^\",]*+(?:\"(?:[^\"\\\\]|\\\\.)*+\")?[^\",]*+");

    private static final Pattern BUCKET = Pattern.compile(
            "([a-zA-Z_:][\\w:.]*)_bucket\\{\\s*le\\s*=\\s*(\"?)(-?\\d{1,30}(?:\\.\\d+)?(?:[eE][+-]?\\d\\d?)?)\\2\\s*}");

    private ExportersReader() {}

    /**
     * The folder whose files are in force; without such a folder, the shipped files are.
     *
     * @param config the configuration file, which may be missing; null for none
     */
    public static Path folder(Path config) {
        Path beside = config == null ? DEFAULT_FOLDER : config.resolveSibling(SECTION);
        return Files.isDirectory(beside) ? beside : DEFAULT_FOLDER;
    }

    /** Whether the dotted key of a mistake is in these files. */
    public static boolean concerns(String key) {
        return key.startsWith(SECTION + ".");
    }

    /** Adds the files to the keys of the configuration, each with its name below {@code exporters}. */
    public static void addFiles(YamlNode.Mapping root, Path config, ProblemCollector report) {
        if (root.get(SECTION) != null) {
            report.problem(
                    root.place(SECTION), SECTION, "is not a key; write a file exporters/NAME.yaml beside this one");
        }
        Path folder = folder(config);
        if (!Files.isDirectory(folder)) {
            addShipped(root, report);
            return;
        }
        YamlNode.Mapping all = new YamlNode.Mapping(SettingPlace.NOWHERE);
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(YAML)) {
                    name = name.substring(0, name.length() - YAML.length());
                    add(all, name, YamlReader.read(file, problems(name, report)));
                } else if (name.endsWith(".yml")) {
                    SettingPlace place = SettingPlace.file(file.toString(), 1, 1);
                    report.warning(place, SECTION, "this file is ignored; rename it to end with .yaml");
                }
            }
            warnOfMissingDefaults(folder, report);
        } catch (IOException fault) {
            report.problem(
                    SettingPlace.file(folder.toString(), 1, 1),
                    SECTION,
                    "cannot be read: " + Text.clean(fault.getMessage()));
        }
        OlderMappings.complete(all, name -> shipped(name, report));
        root.entries().put(SECTION, new YamlNode.Entry(SettingPlace.NOWHERE, all));
    }

    /** The same with the files of this build, whatever the site has. */
    static void addShipped(YamlNode.Mapping root, ProblemCollector report) {
        YamlNode.Mapping all = new YamlNode.Mapping(SettingPlace.NOWHERE);
        SHIPPED.forEach(name -> add(all, name, shipped(name, report)));
        root.entries().put(SECTION, new YamlNode.Entry(SettingPlace.NOWHERE, all));
    }

    /** Somebody who creates the folder for a first {@code shop.yaml} does not mean to switch off the alerts about disks and memory. */
    private static void warnOfMissingDefaults(Path folder, ProblemCollector report) {
        if (SHIPPED.stream().noneMatch(name -> Files.exists(folder.resolve(name + YAML)))) {
            report.warning(
                    SettingPlace.file(folder.toString(), 1, 1),
                    SECTION,
                    "this folder replaces the default mappings and has none of them, so most default alerts about exporters"
                            + " cannot fire; ./tocsin init writes them to config/exporters");
        }
    }

    private static void add(YamlNode.Mapping all, String name, YamlNode file) {
        if (file != null) {
            all.entries().put(name, new YamlNode.Entry(file.place(), file));
        }
    }

    /** Null in a build without shipped files. */
    static YamlNode shipped(String name, ProblemCollector report) {
        String file = "config/exporters/" + name + YAML;
        try (InputStream text = ExportersReader.class.getResourceAsStream("/io/tocsin/shipped/" + file)) {
            return text == null ? null : YamlReader.read(file, text.readAllBytes(), problems(name, report));
        } catch (IOException fault) {
            throw new IllegalStateException("cannot read the program's own file " + file, fault);
        }
    }

    private static YamlReader.Problems problems(String name, ProblemCollector report) {
        return (place, path, what, hint) -> report.problem(
                place,
                SECTION + "." + name + (path.isEmpty() ? "" : "." + path),
                hint.isEmpty() ? what : what + "; " + hint);
    }

    /** Reads what {@link #addFiles} has added. */
    public static ExporterSettings read(ConfigSection root, ProblemCollector report) {
        ProblemCollector own = new ProblemCollector();
        ExporterSettings all;
        // its many values are not listed as settings in force
        try (ConfigSection files = root.section(SECTION, own)) {
            Collection<ConfigSection> mappings = files.entries().values();
            all = ExporterSettings.of(ProgramsReader.read(mappings));
            for (ConfigSection file : mappings) {
                List<Computed> computed = Stream.concat(
                                Stream.of(Type.values())
                                        .flatMap(type ->
                                                file
                                                        .entries(
                                                                type.wire(),
                                                                entry -> computed(type, entry.name(), entry))
                                                        .stream()),
                                WorkReader.read(file).stream())
                        .toList();
                checkSelectors(file);
                List<Bucket> buckets = file.list("buckets").stream()
                        .map(text -> file.parsed("buckets", text, ExportersReader::bucket))
                        .filter(Objects::nonNull)
                        .toList();
                all = all.and(file.with("computed", computed)
                        .with("buckets", buckets)
                        .with(ProgramsReader.KEY, List.of())
                        .build(ExporterSettings.class));
            }
        }
        own.problems().forEach(problem -> report.problem(problem.place(), problem.key(), problem.what()));
        own.warnings().forEach(warning -> report.warning(warning.place(), warning.key(), warning.what()));
        return all;
    }

    private static void checkSelectors(ConfigSection file) {
        DropList.check(file);
        for (String key : LISTS_OF_NAMES) {
            file.list(key).stream()
                    .filter(DropList::isSelector)
                    .forEach(
                            entry -> file.warning(
                                    key,
                                    Text.quoted(entry, 80)
                                            + " is ignored, as this key holds for all series of a metric; write only the name"));
        }
    }

    private static Bucket bucket(String text) {
        Matcher parts = BUCKET.matcher(text.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "found " + Text.quoted(text, 80)
                            + "; allowed: a bucket with a number as le and no other label, such as request_seconds_bucket{le=\"0.5\"}");
        }
        return new Bucket(parts.group(1), Double.parseDouble(parts.group(3)));
    }

    /** Null, after reporting why, if it is invalid. */
    private static Computed computed(Type type, String name, ConfigSection entry) {
        boolean resource = type == Type.RESOURCE_USAGE;
        boolean shares = resource || type == Type.METRIC;
        List<List<Term>> value = resource ? List.of() : sums(entry, "value");
        List<List<Term>> used = shares ? sums(entry, "used") : List.of();
        boolean network = resource && name.equals(ResourceType.NETWORK.wire());
        boolean disk = resource && name.equals(ResourceType.DISK.wire());
        Computed read = new Computed(
                type,
                name,
                entry.value("labels"),
                value.isEmpty() ? used : value,
                shares ? sums(entry, "free") : List.of(),
                shares ? sum(entry, "total") : List.of(),
                network ? sum(entry, "total_if") : List.of(),
                sum(entry, "active"),
                sum(entry, "read_only"),
                entry.text("one_per"),
                disk ? matchers(entry, "datasets", Objects.toString(entry.text("datasets"), "")) : List.of(),
                except(entry),
                type == Type.METRIC ? sum(entry, "per") : List.of(),
                Map.of());
        String problem = problem(type, name, entry, read.terms());
        if (problem != null) {
            entry.problem(problem);
        }
        return problem == null ? read : null;
    }

    /** The conditions of the series that an entry leaves out. */
    static List<List<LabelMatcher>> except(ConfigSection entry) {
        return entry.list("except").stream()
                .map(text -> matchers(entry, "except", text))
                .toList();
    }

    /** What is wrong with a reading as a whole; null if nothing is. */
    private static String problem(Type type, String name, ConfigSection entry, List<Term> terms) {
        boolean resource = type == Type.RESOURCE_USAGE;
        List<String> resources =
                Stream.of(ResourceType.values()).map(Wire::wire).toList();
        if (resource && !resources.contains(name)) {
            return "is not a resource; allowed: " + String.join(", ", resources);
        }
        String ofTerms = problem(terms);
        if (ofTerms != null) {
            return ofTerms;
        }
        if (entry.has("datasets") && !(entry.has("one_per") && entry.has("labels"))) {
            return "has datasets and needs labels and one_per, the label with the name of a dataset";
        }
        if (type == Type.METRIC && entry.has("per") && !entry.has("value")) {
            return "has per and needs value, which is divided by it";
        }
        long parts = Stream.of("used", "free", "total").filter(entry::has).count();
        if (resource && name.equals(ResourceType.MEMORY.wire()) && parts == 3) {
            return null;
        }
        // its total may be assumed
        boolean network = resource && name.equals(ResourceType.NETWORK.wire()) && entry.has("used");
        if (!resource && entry.has("value") ? parts == 0 : parts == 2 && (resource || type == Type.METRIC) || network) {
            return null;
        }
        return switch (type) {
            case RESOURCE_USAGE -> "needs two of used, free and total";
            case METRIC -> "needs either value or two of used, free and total";
            default -> "needs value";
        };
    }

    /** What is wrong with all terms of a reading together; null if nothing is. */
    static String problem(List<Term> terms) {
        if (terms.size() > Computed.MAX_TERMS) {
            return "has " + terms.size() + " names of metrics; allowed: " + Computed.MAX_TERMS + " at most";
        }
        if (!terms.isEmpty() && terms.stream().allMatch(term -> term.figure() == Term.Figure.NUMBER)) {
            return "has only numbers, and needs the name of a metric";
        }
        return null;
    }

    /** Empty if the key is not set, or after reporting what is wrong. */
    private static List<Term> sum(ConfigSection entry, String key) {
        String text = entry.text(key);
        try {
            return text == null ? List.of() : ExpressionParser.parse(text, written -> matchers(entry, key, written));
        } catch (IllegalArgumentException invalid) {
            entry.problem(key, invalid.getMessage());
            return List.of();
        }
    }

    /** The same as several sums, of which the largest counts. */
    static List<List<Term>> sums(ConfigSection entry, String key) {
        List<Term> sum = sum(entry, key);
        Operation only = sum.size() == 1 ? sum.get(0).operation() : null;
        if (only != null && only.operator() == Operation.Operator.MAX) {
            return only.operands();
        }
        return sum.isEmpty() ? List.of() : List.of(sum);
    }

    /** Matchers as in PromQL, separated by commas. */
    private static List<LabelMatcher> matchers(ConfigSection entry, String key, String text) {
        List<LabelMatcher> matchers = new ArrayList<>();
        Matcher next = MATCHER.matcher(text);
        while (next.find()) {
            if (next.group().isBlank()) {
                continue;
            }
            try {
                LabelMatcher matcher = LabelMatcher.parse(next.group());
                if (matcher.isRegex()) {
                    Pattern.compile(matcher.value());
                }
                matchers.add(matcher);
            } catch (PatternSyntaxException fault) {
                entry.problem(
                        key,
                        "\"" + Text.clean(next.group().strip()) + "\" is not a regular expression: "
                                + Text.clean(fault.getDescription()));
            } catch (IllegalArgumentException fault) {
                entry.problem(key, fault.getMessage());
            }
        }
        return matchers;
    }
}
