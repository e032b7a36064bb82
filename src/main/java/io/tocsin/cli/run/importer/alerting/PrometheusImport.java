package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.run.importer.SourceNode;
import io.tocsin.cli.run.importer.alerting.RuleImport.Left;
import io.tocsin.cli.run.importer.scrape.ScrapeJobs;
import io.tocsin.model.BoundedRegex;
import io.tocsin.model.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Translates a {@code prometheus.yml} with its rule files, or rule files alone. Writes nothing, and calls no server. */
public final class PrometheusImport {
    private static final String MAPPING = "config/exporters/prometheus.yaml";

    private final List<SourceRule> rules = new ArrayList<>();
    private final Set<Path> read = new HashSet<>();
    private final List<String> unread = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<String, String> external = new LinkedHashMap<>();

    /** Null unless the configuration has scrape jobs. */
    private ScrapeJobs scrapes;

    /** Why no rule can be translated; null if there is nothing of the kind. */
    private String obstacle;

    /**
     * A rule or a job that stays in Prometheus.
     *
     * @param place the file and line of a rule; null for a job
     */
    public record Remainder(String name, String place, String reason) {}

    /**
     * A translation. Only {@link #secrets} has secrets.
     *
     * @param files the texts to write, by their paths below the new folder
     * @param collect the section {@code collect} of the configuration; empty if there is none
     * @param secrets by the names of their files
     * @param summary a line about the rules, one about the jobs, and one for each rule file that was not found
     * @param complete whether Prometheus has no alerting rule and no job left, and all its rule files were found
     */
    public record Result(
            Map<String, String> files,
            String collect,
            Map<String, String> secrets,
            List<String> summary,
            List<Remainder> rulesLeft,
            List<Remainder> jobsLeft,
            boolean complete) {
        @Override
        public String toString() {
            return String.join("; ", summary);
        }
    }

    /** Whether a document is the configuration of a Prometheus. */
    public static boolean isConfiguration(SourceNode document) {
        return Stream.of("scrape_configs", "scrape_config_files", "rule_files")
                .anyMatch(document.entries()::containsKey);
    }

    /** Whether a document is a rule file, a {@code PrometheusRule} of Kubernetes, or a list with one. */
    public static boolean hasRules(SourceNode document) {
        return document.entries().containsKey("groups")
                || document.get("kind").text().equals("PrometheusRule")
                || document.get("items").items().stream().anyMatch(PrometheusImport::hasRules);
    }

    /** Adds the configuration, and the rule files that it names. There may be only one. */
    public void addConfiguration(Path file, SourceNode document) {
        ScrapeJobs jobs = new ScrapeJobs(document, file);
        scrapes = jobs.jobs().isEmpty() ? null : jobs;
        notes.addAll(jobs.notes());
        for (SourceNode pattern : document.get("rule_files").items()) {
            Set<Path> found = ScrapeJobs.matching(pattern, file);
            found.forEach(this::addRules);
            if (found.isEmpty()) {
                unread.add(Text.clean(file + ":" + pattern.line() + ": no file matches " + pattern.text()
                        + "; if it stands for rule files, name them beside " + file));
            }
        }
        SourceNode labels = document.get("global").get("external_labels");
        external.putAll(SourceRule.texts(labels));
        if (external.values().removeIf(value -> value.contains("$") || !Text.isClean(value))) {
            notes.add(Text.clean(file + ":" + labels.line() + ": An external label with a variable is left out."));
        }
        external.values().removeIf(String::isEmpty);
        document.get("alerting").get("alert_relabel_configs").items().forEach(this::relabel);
    }

    /** The usual case takes the label of a replica away again. */
    private void relabel(SourceNode rule) {
        try {
            BoundedRegex names = BoundedRegex.compile(rule.get("regex").text());
            if (rule.get("action").text().equals("labeldrop")
                    && rule.get("regex").text().contains("replica")) {
                external.keySet().removeIf(names::matches);
                return;
            }
        } catch (IllegalArgumentException invalid) {
            throw rule.get("regex").invalid("is no regular expression");
        }
        obstacle = "alert_relabel_configs may change its labels; import a copy without that key to have it translated";
    }

    /** Adds a line to the report, such as what the import of Alertmanager's file has noted. */
    public void addNote(String note) {
        notes.add(note);
    }

    /** Adds a file of rules, unless it was added before. */
    public void addRules(Path file) {
        if (read.add(file.toAbsolutePath().normalize())) {
            SourceNode.readAll(file).forEach(document -> addRules(file, document));
        }
    }

    private void addRules(Path file, SourceNode document) {
        document.get("items").items().forEach(item -> addRules(file, item));
        rules.addAll(SourceRule.of(file, document));
    }

    /**
     * Translates what was added.
     *
     * @param folder where the files will be
     */
    public Result translate(Path folder) throws IOException {
        RuleImport translation = new RuleImport(rules, scrapes, external, obstacle);
        List<Remainder> rulesLeft = new ArrayList<>();
        translation.outcomes().forEach((rule, outcome) -> {
            if (outcome instanceof Left(String reason)) {
                rulesLeft.add(new Remainder(rule.name(), rule.place(), reason));
            }
        });
        List<ScrapeJobs.Job> jobs = scrapes == null ? List.of() : scrapes.jobs();
        List<Remainder> jobsLeft = jobs.stream()
                .filter(job -> job.leftBecause() != null)
                .map(job -> new Remainder(job.name(), null, job.leftBecause()))
                .toList();
        String remaining = RemainingRules.text(rules, translation.outcomes());
        ImportReport report = new ImportReport(translation.translated(), rulesLeft, jobsLeft, jobs.size(), folder);

        Map<String, String> files = new RuleFolderText(translation.translated()).files();
        files.put(MAPPING, translation.mapping());
        files.putAll(scrapes == null ? Map.of() : scrapes.files());
        files.put(RemainingRules.FILE, remaining);
        files.put(
                ImportReport.FILE,
                report.text(
                        !remaining.isEmpty(),
                        Stream.concat(unread.stream(), notes.stream()).toList()));
        files.values().removeIf(String::isEmpty);
        return new Result(
                files,
                scrapes == null
                        ? ""
                        : scrapes.configuration(folder.toAbsolutePath().normalize()),
                scrapes == null ? Map.of() : scrapes.secrets(),
                Stream.concat(report.summary().stream(), unread.stream()).toList(),
                rulesLeft,
                jobsLeft,
                rulesLeft.isEmpty() && jobsLeft.isEmpty() && unread.isEmpty());
    }
}
