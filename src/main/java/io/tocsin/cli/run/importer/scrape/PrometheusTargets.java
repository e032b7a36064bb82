package io.tocsin.cli.run.importer.scrape;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.tocsin.bus.InvalidMessage;
import io.tocsin.bus.SeriesChecks;
import io.tocsin.cli.run.importer.SourceNode;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.scrape.ScrapeSettings;
import io.tocsin.model.Text;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the URLs and labels that Prometheus 3 gives the targets of one job. */
final class PrometheusTargets {
    private static final String PARAMETER = "__param_";
    private static final String PATH = "__metrics_path__";
    private static final String SCHEME = "__scheme__";
    private static final Pattern ADDRESS = Pattern.compile("([\\w.-]+|\\[[\\p{XDigit}:.]+])(:\\d+)?");

    /** {@code https://user@host} or {@code user:password@host}. */
    private static final Pattern LOG_IN = Pattern.compile("://[^/@]*+@|^[^/@\\s:]*+:[^/@\\s]*+@");

    /** A parameter that holds no secret: it has a well-known name, and no user, query or assignment in an address. */
    private static final Pattern HARMLESS =
            Pattern.compile("(module|format|(collect|exclude|match|name)%5B%5D)=.*|target=(?!.*%(40|3F|3D|3B|23)).*");

    private final Map<String, String> defaults = new TreeMap<>();
    private final Map<String, List<String>> params = new TreeMap<>();
    private final List<RelabelRule> rules;

    /** An item of {@code static_configs}, or of a file with targets; what it leaves out is null. */
    record Group(List<String> targets, Map<String, String> labels) {
        Group {
            targets = Objects.requireNonNullElse(targets, List.of());
            labels = Objects.requireNonNullElse(labels, Map.of());
        }

        static Group of(SourceNode group) {
            Map<String, String> labels = new TreeMap<>();
            group.get("labels").entries().forEach((name, value) -> labels.put(name, Untranslatable.text(value)));
            List<SourceNode> targets = group.get("targets").items();
            Untranslatable.ifUnread(group);
            return new Group(targets.stream().map(Untranslatable::text).toList(), labels);
        }
    }

    /**
     * A target after relabelling.
     *
     * @param address {@code host:port}, or a host
     * @param path with its query
     * @param labels those of its series
     */
    record Target(String scheme, String address, String path, Map<String, String> labels) {
        String url() {
            return scheme + "://" + address + path;
        }

        boolean hasPort() {
            return address.matches(".*:\\d+");
        }

        String host() {
            return address.replaceFirst(":\\d+$", "");
        }

        boolean mayHaveSecret() {
            return queryMayBeSecret(path) || labels.values().stream().anyMatch(value -> value.contains("?"));
        }
    }

    PrometheusTargets(SourceNode job, Duration interval, Duration timeout, List<RelabelRule> rules) {
        this.rules = rules;
        defaults.put(SCHEME, job.get("scheme").isSet() ? Untranslatable.text(job.get("scheme")) : "http");
        SourceNode path = job.get("metrics_path");
        defaults.put(PATH, path.isSet() ? Untranslatable.text(path) : "/metrics");
        defaults.put("job", Untranslatable.text(job.get("job_name")));
        defaults.put("__scrape_interval__", Text.duration(interval));
        defaults.put("__scrape_timeout__", Text.duration(timeout));
        job.get("params").entries().forEach((name, values) -> {
            params.put(name, values.items().stream().map(Untranslatable::text).toList());
            params.get(name).stream().limit(1).forEach(first -> defaults.put(PARAMETER + name, first));
        });
    }

    /** The scheme of a target that has none of its own. */
    String scheme() {
        return defaults.get(SCHEME);
    }

    /** The path and query of a target that has none of its own. */
    String path() {
        return path(defaults);
    }

    /** Whether a label of a group sets a parameter that the job sets too. */
    boolean overridesParams(Group group) {
        return params.keySet().stream().anyMatch(name -> group.labels().containsKey(PARAMETER + name));
    }

    /**
     * Whether Tocsin makes other URLs of a discovered group. It adds a parameter that a label should replace, loses the job's
     * query with its path, and does not ignore empty labels.
     */
    boolean getsOtherUrls(Group group) {
        return overridesParams(group)
                || !params.isEmpty() && group.labels().containsKey(PATH)
                || group.labels().entrySet().stream()
                        .filter(label ->
                                label.getKey().equals(PATH) || label.getKey().startsWith(PARAMETER))
                        .anyMatch(
                                label -> Objects.toString(label.getValue(), "").isEmpty());
    }

    /** Whether a path or URL has a parameter that is not known to be harmless. */
    static boolean queryMayBeSecret(String url) {
        return url.contains("?")
                && !Stream.of(url.substring(url.indexOf('?') + 1).split("&")).allMatch(HARMLESS.asMatchPredicate());
    }

    /** The targets of a group that relabelling keeps. */
    List<Target> of(Group group) {
        List<Target> kept = new ArrayList<>();
        for (String address : group.targets()) {
            Map<String, String> labels = new TreeMap<>(group.labels());
            labels.put("__address__", address);
            labels.values().removeIf(value -> value == null || value.isEmpty());
            defaults.forEach(labels::putIfAbsent);
            labels.values().removeIf(String::isEmpty);
            if (rules.stream().allMatch(rule -> rule.apply(labels))) {
                kept.add(target(labels));
            }
        }
        return kept;
    }

    private Target target(Map<String, String> all) {
        for (String name : List.of("__scrape_interval__", "__scrape_timeout__")) {
            if (!defaults.get(name).equals(all.get(name))) {
                throw new Untranslatable("a target has its own " + name);
            }
        }
        String address = all.getOrDefault("__address__", "");
        Map<String, String> labels = new TreeMap<>(all);
        labels.keySet().removeIf(name -> name.startsWith("__"));
        labels.putIfAbsent("instance", address);
        Target target = new Target(all.getOrDefault(SCHEME, ""), address, path(all), labels);
        if (!ADDRESS.matcher(address).matches()
                || ScrapeSettings.problem(target.url()).isPresent()) {
            throw new Untranslatable("a target is not host:port with the scheme http or https");
        }
        check(labels);
        return target;
    }

    private static void check(Map<String, String> labels) {
        labels.forEach((name, value) -> {
            if (!name.matches("[a-zA-Z_]\\w*") || !Text.isClean(value)) {
                throw new Untranslatable("a label of a target has characters that Tocsin does not allow");
            }
            if (LOG_IN.matcher(value).find()) {
                throw new Untranslatable("the label " + name + " of a target has a log-in, which alerts would show");
            }
        });
        if (!labels.containsKey("job")) {
            throw new Untranslatable("relabelling removes the label job");
        }
        try {
            Stream.of(MappingSettings.DEFAULT.nodeOf(labels), MappingSettings.DEFAULT.clusterOf(labels))
                    .filter(Objects::nonNull)
                    .forEach(name -> SeriesChecks.name("target", "labels", name));
        } catch (InvalidMessage invalid) {
            throw new Untranslatable("the labels of a target give no valid name of a node or cluster");
        }
    }

    /** A label {@code __param_NAME} replaces only the first value of its parameter. */
    private String path(Map<String, String> labels) {
        String path = labels.getOrDefault(PATH, "");
        if (!path.matches("[\\w.~$&+,/:;=@-]*")) {
            throw new Untranslatable("metrics_path has characters that Prometheus escapes, such as ?");
        }
        Map<String, List<String>> all = new TreeMap<>(params);
        labels.forEach((label, value) -> {
            if (label.startsWith(PARAMETER)) {
                String name = label.substring(PARAMETER.length());
                Stream<String> others = params.getOrDefault(name, List.of()).stream();
                all.put(name, Stream.concat(Stream.of(value), others.skip(1)).toList());
            }
        });
        String query = all.entrySet().stream()
                .flatMap(one -> one.getValue().stream().map(value -> escaped(one.getKey()) + "=" + escaped(value)))
                .collect(Collectors.joining("&"));
        return (path.startsWith("/") ? "" : "/") + path + (query.isEmpty() ? "" : "?" + query);
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    /** The files that match a name whose last part is a pattern; none if the folder cannot be read. */
    static Set<Path> matching(Path pattern) {
        Set<Path> files = new TreeSet<>();
        try (DirectoryStream<Path> found =
                Files.newDirectoryStream(pattern.resolveSibling(""), String.valueOf(pattern.getFileName()))) {
            found.forEach(files::add);
        } catch (IOException | PatternSyntaxException unreadable) {
            return Set.of();
        }
        return files;
    }

    /** The groups of a file of {@code file_sd_configs}. */
    static List<Group> groups(Path file) {
        if (!file.toString().endsWith(".json")) {
            return SourceNode.read(file).items().stream().map(Group::of).toList();
        }
        try {
            // JSON may be indented by tabs, and YAML may not
            Group[] groups = new ObjectMapper().readValue(SourceNode.content(file), Group[].class);
            return Stream.ofNullable(groups)
                    .flatMap(Stream::of)
                    .filter(Objects::nonNull)
                    .toList();
        } catch (IOException invalid) {
            throw new Untranslatable(Text.clean(file.toString()) + " cannot be read as a list of targets");
        }
    }
}
