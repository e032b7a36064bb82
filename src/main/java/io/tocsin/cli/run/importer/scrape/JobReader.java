package io.tocsin.cli.run.importer.scrape;

import static io.tocsin.cli.run.importer.scrape.Untranslatable.text;

import io.tocsin.cli.output.YamlText;
import io.tocsin.cli.run.importer.InvalidSourceException;
import io.tocsin.cli.run.importer.SourceNode;
import io.tocsin.cli.run.importer.scrape.PrometheusTargets.Group;
import io.tocsin.cli.run.importer.scrape.PrometheusTargets.Target;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.scrape.HttpDiscoverySettings;
import io.tocsin.collect.scrape.ScrapeSettings;
import io.tocsin.model.Head;
import io.tocsin.model.Loopback;
import io.tocsin.model.Text;
import io.tocsin.sources.NodeSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates one item of {@code scrape_configs}, with its defaults from {@code global}. A key that it does not know leaves the job. */
final class JobReader {
    /** Keys that change neither the URLs nor the credentials nor the labels. */
    private static final List<String> WITHOUT_EFFECT = List.of(("enable_http2 enable_compression scrape_protocols"
                    + " track_timestamps_staleness target_limit keep_dropped_targets scrape_failure_log_file"
                    + " scrape_classic_histograms always_scrape_classic_histograms follow_redirects")
            .split(" "));

    private static final List<String> DISCOVERY = List.of("file_sd_configs", "dns_sd_configs", "http_sd_configs");
    private static final Pattern SIZE = Pattern.compile("(\\d{1,9})(?:([KMG])i?)?B?");

    final JobDraft draft;
    final Set<String> notes = new LinkedHashSet<>();

    /** The labels of each target; those that cannot be listed now have one entry together. */
    final List<Map<String, String>> targetLabels = new ArrayList<>();

    private final SourceNode job;
    private final SourceNode global;
    private final Path file;
    private final Map<String, Object> settings;
    private final Set<Target> statics = new LinkedHashSet<>();
    private final Set<Target> inFiles = new LinkedHashSet<>();
    private final List<Group> fileGroups = new ArrayList<>();
    private final List<Path> files = new ArrayList<>();
    private PrometheusTargets targets;
    private Duration interval = Duration.ofMinutes(1);
    private Set<String> jobLabels;

    /** Whether a list of targets, which may have any labels, cannot be read now. */
    private boolean hasUnseenList;

    /** @param key the job's name in Tocsin */
    JobReader(SourceNode job, SourceNode global, Path file, String key) {
        this.job = job;
        this.global = global;
        this.file = file;
        this.draft = new JobDraft(key, file.toAbsolutePath());
        this.settings = draft.settings;
    }

    /** Translates the job; call it once. */
    ScrapeJobs.Job read() {
        String reason = null;
        try {
            translate();
        } catch (Untranslatable | InvalidSourceException left) {
            reason = Text.clean(left.getMessage());
        }
        return new ScrapeJobs.Job(job.get("job_name").text(), reason, jobLabels, interval);
    }

    private void translate() {
        Duration usualInterval = duration(global.get("scrape_interval"), interval);
        interval = duration(job.get("scrape_interval"), usualInterval);
        Duration usual =
                duration(global.get("scrape_timeout"), Collections.min(List.of(Duration.ofSeconds(10), usualInterval)));
        Duration timeout = duration(job.get("scrape_timeout"), Collections.min(List.of(usual, interval)));
        List<RelabelRule> rules = rules("relabel_configs");
        List<RelabelRule> ofSamples = rules("metric_relabel_configs");
        targets = new PrometheusTargets(job, interval, timeout, rules);
        readStatics();
        readFiles();
        List<String> kinds = job.entries().keySet().stream()
                .filter(key ->
                        key.endsWith("_sd_configs") && !job.get(key).items().isEmpty())
                .toList();
        findJobLabels(kinds, rules, ofSamples);
        kinds.stream().filter(kind -> !DISCOVERY.contains(kind)).forEach(kind -> {
            throw new Untranslatable(kind);
        });
        Map<String, String> fixed = new TreeMap<>();
        if (!kinds.isEmpty()) {
            rules.forEach(rule -> rule.addFixedLabel(fixed));
            checkDiscovery(fixed);
        }
        boolean isInline = writeTargets(!kinds.isEmpty(), fixed);
        settings.put("every", Text.duration(interval));
        settings.put("timeout", Text.duration(timeout));
        settings.put(
                "drop",
                ofSamples.stream().flatMap(rule -> rule.asDrop().stream()).toList());
        writeOptions();
        settings.putAll(draft.client(job, ""));
        WITHOUT_EFFECT.forEach(job::get);
        Untranslatable.ifUnread(job);
        compare(draft.load(), isInline);
        listedTargets().forEach(target -> targetLabels.add(target.labels()));
        if (hasUnseenList || kinds.contains("dns_sd_configs")) {
            targetLabels.add(new TreeMap<>(fixed));
            targetLabels.getLast().put("job", draft.key);
        }
    }

    private static Duration duration(SourceNode value, Duration otherwise) {
        try {
            return text(value).matches("|0[a-z]*") ? otherwise : Text.duration(value.text());
        } catch (IllegalArgumentException invalid) {
            throw new Untranslatable(value, "is not a duration such as 30s");
        }
    }

    private List<RelabelRule> rules(String key) {
        return job.get(key).items().stream().map(RelabelRule::new).toList();
    }

    private Stream<Target> listedTargets() {
        return Stream.concat(statics.stream(), inFiles.stream()).distinct();
    }

    private void readStatics() {
        for (SourceNode item : job.get("static_configs").items()) {
            Group group = Group.of(item);
            statics.addAll(targets.of(group));
            if (targets.overridesParams(group)) {
                note(item, "a label __param_… replaces that of params, as in Prometheus 3; older ones may ignore it.");
            }
        }
    }

    private void readFiles() {
        hasUnseenList = !job.get("http_sd_configs").items().isEmpty();
        for (SourceNode config : job.get("file_sd_configs").items()) {
            for (SourceNode name : config.get("files").items()) {
                Path pattern = draft.path(name);
                if (pattern.toString().matches("(?s)[^?\\[{\\\\]*+.++")) {
                    throw new Untranslatable(name, "has another pattern than *");
                }
                files.add(pattern);
                Set<Path> found = PrometheusTargets.matching(pattern);
                found.forEach(one -> fileGroups.addAll(PrometheusTargets.groups(one)));
                if (found.isEmpty()) {
                    hasUnseenList = true;
                    note(name, "no file matches " + pattern + " now.");
                }
            }
        }
    }

    /** Other kinds of discovery than files and HTTP give a target no label {@code job} of their own. */
    private void findJobLabels(List<String> kinds, List<RelabelRule> rules, List<RelabelRule> ofSamples) {
        boolean isKnown = !hasUnseenList
                && !job.get("honor_labels").flag(false)
                && ofSamples.stream().noneMatch(RelabelRule::canChangeJob)
                && (kinds.isEmpty() || rules.stream().noneMatch(RelabelRule::canChangeJob));
        if (isKnown) {
            String name = job.get("job_name").text();
            jobLabels = new TreeSet<>();
            statics.forEach(target -> jobLabels.add(target.labels().get("job")));
            fileGroups.stream()
                    .map(group -> group.labels().get("job"))
                    .forEach(own -> jobLabels.add(own == null || own.isEmpty() ? name : own));
            if (jobLabels.isEmpty() || !kinds.isEmpty()) {
                jobLabels.add(name);
            }
        }
    }

    private void checkDiscovery(Map<String, String> fixed) {
        fileGroups.forEach(group -> inFiles.addAll(targets.of(group)));
        if (!draft.key.equals(job.get("job_name").text())) {
            throw new Untranslatable("with discovery, job_name may have only 64 letters, digits, _, - and .");
        }
        if (PrometheusTargets.queryMayBeSecret(targets.path())) {
            throw new Untranslatable("params may hold a secret, which a job with discovery cannot keep in a file");
        }
        if (fileGroups.stream().anyMatch(targets::getsOtherUrls)) {
            throw new Untranslatable("the labels in a file of targets change metrics_path or params");
        }
        if (hasUnseenList && (!fixed.isEmpty() || targets.path().contains("?"))) {
            throw new Untranslatable("has params or relabel_configs, and a list of targets that cannot be checked now");
        }
        if (hasUnseenList) {
            note(
                    job,
                    "its discovered targets could not be checked. Tocsin ignores their __scrape_interval__, and gives a"
                            + " loopback address, or one without a port, another instance unless the list sets that label.");
        }
    }

    /** Static targets stand in the entry if one set of labels says it all, and otherwise in a new file; true for the first. */
    private boolean writeTargets(boolean discovers, Map<String, String> fixed) {
        if (statics.isEmpty() && !discovers) {
            throw new Untranslatable("has no targets");
        }
        Map<Map<String, String>, List<String>> groups = new LinkedHashMap<>();
        boolean isSecret = statics.stream().anyMatch(Target::mayHaveSecret);
        boolean usesPath = discovers || !isSecret && statics.stream().allMatch(this::hasPathOfJob);
        for (Target target : statics) {
            groups.computeIfAbsent(ownLabels(target), _ -> new ArrayList<>())
                    .add(usesPath && hasPathOfJob(target) ? target.address() : target.url());
        }
        Map<String, String> labels = groups.keySet().stream().findFirst().orElse(fixed);
        boolean isInline = groups.size() <= 1
                && !isSecret
                && !labels.containsKey("job")
                && (discovers ? labels.equals(fixed) : statics.size() == 1 || !labels.containsKey("instance"))
                && labels.entrySet().stream().allMatch(JobReader::fitsKeyLabels);
        if (isInline) {
            settings.put("targets", groups.get(labels));
        } else {
            String list = groups.entrySet().stream()
                    .map(group -> "- targets: " + JobDraft.yaml(group.getValue(), null) + "\n  labels: "
                            + YamlText.of(group.getKey()) + "\n")
                    .collect(Collectors.joining());
            files.add(
                    isSecret
                            ? draft.secret("targets", list)
                            : draft.file("config/targets/" + draft.key + ".yaml", list));
        }
        settings.put("files", files);
        settings.put("dns", dnsNames());
        settings.put("http_sd", servers());
        settings.put("scheme", usesPath && !targets.scheme().equals("http") ? targets.scheme() : null);
        settings.put("path", usesPath && !targets.path().equals("/metrics") ? targets.path() : null);
        settings.put("labels", isInline ? labels : fixed);
        return isInline;
    }

    private boolean hasPathOfJob(Target target) {
        return target.scheme().equals(targets.scheme()) && target.path().equals(targets.path());
    }

    /** The configuration trims values, and refuses what looks like a variable. */
    private static boolean fitsKeyLabels(Map.Entry<String, String> label) {
        return label.getValue().equals(label.getValue().strip())
                && !label.getValue().contains("$");
    }

    /** The labels that Tocsin would not give a target by itself. */
    private Map<String, String> ownLabels(Target target) {
        Map<String, String> labels = new TreeMap<>(target.labels());
        labels.remove("job", draft.key);
        if (Loopback.isOrSubdomain(target.host())) {
            note(job, "it scrapes a loopback address, so Tocsin must run on the host of Prometheus.");
        } else if (target.hasPort()) {
            labels.remove("instance", target.address());
        }
        if (!target.hasPort() && target.address().equals(labels.get("instance"))) {
            note(job, "a target without a port has none in instance, as in Prometheus 3; Prometheus 2 adds it.");
        }
        return labels;
    }

    private List<String> dnsNames() {
        List<String> names = new ArrayList<>();
        for (SourceNode config : job.get("dns_sd_configs").items()) {
            if (!text(config.get("type")).matches("(?i)|SRV")) {
                throw new Untranslatable("dns_sd_configs of another type than SRV");
            }
            config.get("names").items().forEach(name -> names.add(text(name)));
            note(config, "Tocsin looks up SRV names as they are written, without search domains.");
        }
        return names;
    }

    private Map<String, Object> servers() {
        List<SourceNode> configs = job.get("http_sd_configs").items();
        if (configs.size() > 1) {
            throw new Untranslatable("several http_sd_configs");
        }
        Map<String, Object> keys = new LinkedHashMap<>();
        for (SourceNode config : configs) {
            String url = text(config.get("url"));
            if (HttpDiscoverySettings.problem(url).isPresent() || PrometheusTargets.queryMayBeSecret(url)) {
                throw new Untranslatable(config.get("url"), "is invalid, or has a log-in or query that may be secret");
            }
            keys.put("url", url);
            keys.put("every", Text.duration(duration(config.get("refresh_interval"), Duration.ofMinutes(1))));
            keys.putAll(draft.client(config, "http-sd-"));
            WITHOUT_EFFECT.forEach(config::get);
            Untranslatable.ifUnread(config);
        }
        return keys;
    }

    private void writeOptions() {
        settings.put("honor_labels", job.get("honor_labels").flag(false) ? true : null);
        settings.put("honor_timestamps", job.get("honor_timestamps").flag(true) ? null : false);
        settings.put("fallback_scrape_protocol", text(job.get("fallback_scrape_protocol")));
        ScrapeSettings.Limits usual = ScrapeSettings.Limits.DEFAULT;
        limit("body_size_limit", 256 << 20);
        limit("sample_limit", 1_000_000);
        limit("label_limit", usual.labels());
        limit("label_name_length_limit", usual.labelName());
        limit("label_value_length_limit", usual.labelValue());
        if (job.get("follow_redirects").flag(false)) {
            note(job.get("follow_redirects"), "Tocsin follows no redirects, and reports one as a failed scrape.");
        }
    }

    private void limit(String key, int most) {
        SourceNode value = job.get(key).or(global.get(key));
        Matcher size = SIZE.matcher(text(value));
        if (value.isSet() && !size.matches()) {
            throw new Untranslatable(value, "is not a whole number");
        }
        int unit = !value.isSet() || size.group(2) == null ? 0 : "KMG".indexOf(size.group(2)) + 1;
        long limit = value.isSet() ? Long.parseLong(size.group(1)) << 10 * unit : 0;
        if (limit > most) {
            note(job, key + " is lowered to " + most + ", the most that Tocsin allows.");
        }
        settings.put(key, limit == 0 ? null : (Object) Math.min(limit, most));
    }

    /** Checks that Tocsin's own reader finds the labels that Prometheus has, for all targets outside the new file. */
    private void compare(ScrapeSettings loaded, boolean isInline) {
        if (listedTargets().map(Target::labels).distinct().count()
                < listedTargets().count()) {
            throw new Untranslatable("two targets have the same labels");
        }
        Set<Map<String, String>> found =
                loaded.listedTargets(MappingSettings.DEFAULT, Head.DEFAULT_CLUSTER, "this-host").stream()
                        .map(NodeSource::labels)
                        .collect(Collectors.toCollection(HashSet::new));
        for (Target target : isInline ? listedTargets().toList() : inFiles) {
            if (!found.remove(target.labels())) {
                boolean isRenamed = !target.hasPort() || Loopback.isOrSubdomain(target.host());
                throw new Untranslatable("Tocsin would give the target " + target.address() + " other labels"
                        + (isRenamed ? "; set its label instance in its file" : ""));
            }
        }
        if (!found.isEmpty()) {
            throw new Untranslatable("Tocsin would find other targets in its files");
        }
    }

    private void note(SourceNode about, String sentence) {
        notes.add(Text.clean(
                file + ":" + about.line() + ": Job " + job.get("job_name").text() + ": " + sentence));
    }
}
