package io.tocsin.collect.scrape;

import io.tocsin.collect.MappingSettings;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.platform.secret.Secret;
import io.tocsin.sources.NodeSource;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One entry of {@code collect.scrape}: targets that report their metrics in a format of Prometheus.
 *
 * @param job the entry's name, which is the label {@code job} and the name of the health check
 * @param targets {@code host:port}, a host or a URL each
 * @param discovery where further targets are found: the settings of each kind of discovery that the job uses
 * @param every the interval
 * @param timeout the time limit of one scrape
 * @param scheme {@code http} or {@code https}, unless the target is a URL
 * @param path the path with its query, unless the target is a URL with one
 * @param tls how servers are verified
 * @param headers headers of the requests, each value a secret; names ignore case
 * @param labels labels of all samples, unless a file gives others
 * @param honorLabels whether a label of the target's own replaces one of the job; otherwise it becomes {@code exported_…}
 * @param drop the series that are not wanted, see {@link io.tocsin.collect.metrics.DropList}
 * @param limits what is taken of a target
 * @param honorTimestamps whether the time stamps of samples count; otherwise each sample is of the time of its scrape
 * @param fallbackProtocol the format of a response whose {@code Content-Type} names none; null to refuse it
 */
public record ScrapeSettings(
        String job,
        List<String> targets,
        List<Discovery> discovery,
        Duration every,
        Duration timeout,
        String scheme,
        String path,
        ClientTlsSettings tls,
        Map<String, Secret> headers,
        Map<String, String> labels,
        boolean honorLabels,
        List<String> drop,
        Limits limits,
        boolean honorTimestamps,
        ScrapeProtocol fallbackProtocol) {

    /**
     * Limits for each target.
     *
     * @param body bytes of the metrics, decompressed
     * @param samples samples of a scrape
     * @param labels labels of a sample, those of the target included
     * @param labelName characters of the name of a label or metric
     * @param labelValue characters of the value of a label
     */
    public record Limits(int body, int samples, int labels, int labelName, int labelValue) {
        /** As much as large exporters report. */
        public static final Limits DEFAULT = new Limits(16 << 20, 200_000, 64, 256, 4096);
    }

    /**
     * The settings of one kind of discovery in a job. Each kind has a record of its own; an appliance refuses to start with any
     * other.
     */
    public interface Discovery {}

    /** See {@link ScrapeSettings#files}. */
    record Files(List<String> names) implements Discovery {
        Files {
            names = List.copyOf(names);
        }
    }

    /** See {@link ScrapeSettings#dns}. */
    record Dns(List<String> names) implements Discovery {
        Dns {
            names = List.copyOf(names);
        }
    }

    public ScrapeSettings {
        targets = List.copyOf(targets);
        discovery = List.copyOf(discovery);
        labels = Map.copyOf(labels);
        drop = List.copyOf(drop);
        Map<String, Secret> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.putAll(headers);
        headers = Collections.unmodifiableMap(all);
    }

    /** Files with targets, as Prometheus' {@code file_sd_configs} reads them; a name may contain {@code *}. */
    public List<String> files() {
        return discovery(Files.class).map(Files::names).orElse(List.of());
    }

    /** Names whose addresses are the targets: {@code host:port}, or the name of SRV records. */
    public List<String> dns() {
        return discovery(Dns.class).map(Dns::names).orElse(List.of());
    }

    /** The servers that list targets; {@link HttpDiscoverySettings#NONE} if the job has none. */
    public HttpDiscoverySettings httpSd() {
        return discovery(HttpDiscoverySettings.class).orElse(HttpDiscoverySettings.NONE);
    }

    private <S extends Discovery> Optional<S> discovery(Class<S> type) {
        return discovery.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** What keeps the {@link #files} from giving targets now, a line each. Reads them, and blocks. */
    public List<String> problemsOfFiles() {
        List<String> files = files();
        List<TargetSource.Listing> read =
                files.stream().map(name -> new TargetFiles(name).read(Map.of())).toList();
        List<String> problems =
                read.stream().flatMap(one -> one.problems().stream()).distinct().toList();
        boolean onlyFiles = targets.isEmpty() && discovery.stream().allMatch(Files.class::isInstance);
        if (!onlyFiles
                || files.isEmpty()
                || read.stream().anyMatch(one -> TargetSource.Listing.hasTargets(one.lists()))) {
            return problems;
        }
        if (problems.isEmpty() && read.stream().allMatch(one -> one.lists().isEmpty())) {
            problems = List.of(TargetFiles.noneMatches(files));
        }
        return problems.stream()
                .map(problem -> "nothing is scraped: " + problem)
                .toList();
    }

    /** How long the readings of a scrape are fresh. */
    Duration ttl() {
        return every.multipliedBy(3).plus(timeout);
    }

    /**
     * The targets in its configuration. Its label {@code instance} counts only for a single one: if several had it, a healthy one would
     * hide a failing one.
     *
     * @param listed its {@link #targets}, or those before the start
     * @param oneOfSeveral whether there are other members, which each scrape a loopback address of their own
     */
    List<TargetGroup> configured(List<String> listed, boolean oneOfSeveral) {
        String instance = labels.getOrDefault("instance", "");
        boolean isNamed = !instance.isBlank()
                && listed.size() == 1
                && discovery.isEmpty()
                && !(oneOfSeveral && isLocal(listed.get(0)));
        return List.of(new TargetGroup(listed, isNamed ? Map.of("instance", instance) : Map.of()));
    }

    private static boolean isLocal(String target) {
        return problem(target).isEmpty()
                && TargetAddress.parse(target, "http", "/").isLocal();
    }

    /** Whether a target is scraped in the same way under other settings, wherever they find their targets. */
    boolean scrapesLike(ScrapeSettings other) {
        return requests().equals(other.requests());
    }

    private List<Object> requests() {
        return Arrays.asList(
                job,
                every,
                timeout,
                scheme,
                path,
                tls,
                headers,
                labels,
                honorLabels,
                drop,
                limits,
                honorTimestamps,
                fallbackProtocol);
    }

    /**
     * The targets in {@link #targets} and {@link #files}. Reads files, so it blocks. What cannot be read is left out, as a running
     * member leaves it out.
     *
     * @param cluster that of this host
     * @param host the node of this host, which loopback addresses mean
     */
    public List<NodeSource> listedTargets(MappingSettings mapping, String cluster, String host) {
        return ConfiguredTargets.of(this, mapping, cluster, host);
    }

    /** Why a text is not a target; empty if it is one. */
    public static Optional<String> problem(String target) {
        try {
            TargetAddress.parse(target, "http", "/");
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        }
    }
}
