package io.tocsin.cli.run.importer.scrape;

import io.tocsin.cli.run.importer.InvalidSourceException;
import io.tocsin.cli.run.importer.SourceNode;
import io.tocsin.model.Text;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The scrape jobs of a {@code prometheus.yml} and of its {@code scrape_config_files}, each translated exactly or left. */
public final class ScrapeJobs {
    private final List<Job> jobs = new ArrayList<>();
    private final List<JobReader> translated = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /**
     * What has become of a job.
     *
     * @param name its {@code job_name}
     * @param leftBecause why it stays in Prometheus, such as {@code kubernetes_sd_configs}; null if it is translated
     * @param jobLabels the values of the label {@code job} that its series can have; null if they are unknown, as with
     *     {@code honor_labels} or a list of targets that cannot be read now
     * @param interval how often it scrapes; the default if its own cannot be read
     */
    public record Job(String name, String leftBecause, Set<String> jobLabels, Duration interval) {}

    private record Source(SourceNode job, Path file) {}

    /**
     * Translates all jobs. Blocks, as it reads the files that they name.
     *
     * @param prometheus the whole {@code prometheus.yml}
     * @param file its path
     * @throws InvalidSourceException if a job has no name or that of another, or one of the {@code scrape_config_files} is invalid
     */
    public ScrapeJobs(SourceNode prometheus, Path file) {
        Map<String, Source> sources = new LinkedHashMap<>();
        add(prometheus, file, sources);
        for (SourceNode pattern : prometheus.get("scrape_config_files").items()) {
            Set<Path> found = matching(pattern, file);
            found.forEach(other -> add(SourceNode.read(other), other, sources));
            if (found.isEmpty()) {
                notes.add(Text.clean(file + ":" + pattern.line() + ": No file matches " + pattern.text()
                        + " of scrape_config_files, so no job is taken from there."));
            }
        }
        Set<String> taken = new HashSet<>(sources.keySet());
        sources.forEach((name, source) -> {
            JobReader reader = new JobReader(source.job(), prometheus.get("global"), source.file(), key(name, taken));
            jobs.add(reader.read());
            if (jobs.getLast().leftBecause() == null) {
                translated.add(reader);
                notes.addAll(reader.notes);
            }
        });
    }

    /** The files that a name in a configuration stands for. Its last part may be a pattern. */
    public static Set<Path> matching(SourceNode pattern, Path file) {
        try {
            return PrometheusTargets.matching(file.resolveSibling(pattern.text()));
        } catch (InvalidPathException invalid) {
            throw pattern.invalid("expected the name of a file");
        }
    }

    private static void add(SourceNode document, Path file, Map<String, Source> sources) {
        for (SourceNode job : document.get("scrape_configs").items()) {
            SourceNode name = job.get("job_name");
            if (!name.isSet() || sources.put(name.text(), new Source(job, file)) != null) {
                throw name.invalid("each job needs a name of its own");
            }
        }
    }

    /** Whether a job has the same name in Tocsin. */
    public static boolean keepsName(String name) {
        return name.matches("[A-Za-z0-9][\\w.-]{0,63}");
    }

    /** The name itself if Tocsin allows it, and otherwise a similar one that is free. */
    private static String key(String name, Set<String> taken) {
        if (keepsName(name)) {
            return name;
        }
        String stem = name.replaceAll("[^\\w.-]+", "-").replaceAll("^[_.-]+|(?<!-)-++$", "");
        stem = stem.isEmpty() ? "job" : stem.substring(0, Math.min(stem.length(), 56));
        String key = stem;
        for (int number = 2; !taken.add(key); number++) {
            key = stem + "-" + number;
        }
        return key;
    }

    /** All jobs, in the order of the files. */
    public List<Job> jobs() {
        return List.copyOf(jobs);
    }

    /**
     * The values that the targets of translated jobs have for a label, with the empty text if some target lacks it. Targets that
     * cannot be listed now count with the labels of their job.
     */
    public Set<String> targetValues(String label) {
        return translated.stream()
                .flatMap(job -> job.targetLabels.stream())
                .map(labels -> labels.getOrDefault(label, ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * The section {@code collect} of Tocsin's configuration; empty if no job is translated.
     *
     * @param folder the absolute path of the new folder, which has the {@link #files}, and the {@link #secrets} in {@code secrets}
     */
    public String configuration(Path folder) {
        return translated.isEmpty()
                ? ""
                : translated.stream()
                        .map(job -> job.draft.yaml(folder::resolve))
                        .collect(Collectors.joining("", "collect:\n  scrape:\n", ""));
    }

    /** The lists of targets that the configuration names, by their paths below the new folder. */
    public Map<String, String> files() {
        return newFiles(false);
    }

    /** The secrets, by the names of their files. A list of targets is one if a URL in it may hold a secret. */
    public Map<String, String> secrets() {
        return newFiles(true);
    }

    private Map<String, String> newFiles(boolean secret) {
        Map<String, String> files = new LinkedHashMap<>();
        translated.forEach(job -> job.draft.files.forEach((path, content) -> {
            if (path.startsWith(JobDraft.SECRETS) == secret) {
                files.put(secret ? path.substring(JobDraft.SECRETS.length()) : path, content);
            }
        }));
        return files;
    }

    /** What works differently in a translated job, each as {@code FILE:LINE: sentence}. */
    public List<String> notes() {
        return List.copyOf(notes);
    }
}
