package io.tocsin.collect.scrape;

import io.tocsin.collect.TimeoutReader;
import io.tocsin.collect.metrics.DropList;
import io.tocsin.connect.ClientTlsReader;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.model.Text;
import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.secret.Tokens;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.RecordBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads an entry of {@code collect.scrape}. */
public final class ScrapeReader {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private ScrapeReader() {}

    /**
     * Reads one job. Mistakes are reported to the entry, and the result is of no use then. Blocks, as it reads the job's files with
     * targets to warn about them.
     *
     * @param kinds in the order in which error messages name them
     */
    public static ScrapeSettings read(ConfigSection entry, List<DiscoveryKind<?>> kinds) {
        entry.parsedBy("targets", ScrapeReader::target);
        entry.parsedBy(
                "fallback_scrape_protocol", name -> ScrapeProtocol.named(name).orElseThrow());
        boolean listsTargets = !entry.list("targets").isEmpty() || !entry.isValid("targets");
        List<ScrapeSettings.Discovery> discovery = new ArrayList<>();
        kinds.forEach(kind -> kind.read(entry).ifPresent(discovery::add));
        if (!listsTargets && discovery.isEmpty()) {
            entry.problem(
                    "targets", "is missing; list host:port of each target, or set " + DiscoveryKind.listed(kinds));
        }
        String path = entry.text("path");
        if (!path.startsWith("/") || ScrapeSettings.problem("http://h" + path).isPresent()) {
            entry.problem("path", "is not a path; write /metrics, or /probe?module=http");
        }
        ScrapeSettings job = request(entry)
                .with("job", entry.name())
                .with("discovery", discovery)
                .with("timeout", TimeoutReader.read(entry, TIMEOUT))
                .with("limits", limits(entry))
                .build(ScrapeSettings.class);
        DropList.check(entry);
        if (job.labels().containsKey("instance") && (job.targets().size() > 1 || !discovery.isEmpty())) {
            entry.warning(
                    "labels",
                    "instance is ignored, as it can name only one target and this job may have several;"
                            + " give each target a job of its own, or its own label instance in files");
        }
        if (!job.labels().getOrDefault("job", job.job()).equals(job.job())) {
            entry.warning("labels", "job is ignored, as that label is the name of the job; rename the job instead");
        }
        // the files may be written after the start
        job.problemsOfFiles().forEach(problem -> entry.warning("files", Text.clean(problem)));
        return job;
    }

    private static String target(String text) {
        ScrapeSettings.problem(text).ifPresent(problem -> {
            throw new IllegalArgumentException(problem);
        });
        return text;
    }

    private static ScrapeSettings.Limits limits(ConfigSection entry) {
        return entry.with("samples", entry.value("sample_limit"))
                .with("labels", entry.value("label_limit"))
                .build(ScrapeSettings.Limits.class);
    }

    /** Checks the keys of a log-in, and makes it one of the headers. */
    public static RecordBuilder request(ConfigSection entry) {
        ClientTlsSettings tls = ClientTlsReader.read(entry);
        Map<String, Secret> headers = entry.value("headers");
        String user = entry.text("username");
        Secret password = entry.secret("password");
        Secret token = entry.secret("token");
        if (password != null && user == null) {
            entry.problem("username", "is missing, and password is set");
        }
        long ways = Stream.of(user, token, headers.get("Authorization"))
                .filter(Objects::nonNull)
                .count();
        if (ways > 1) {
            entry.problem("set one of username, token and headers.Authorization, found " + ways);
        } else if (user != null) {
            String login = user + ":" + (password == null ? "" : password.reveal());
            headers.put("Authorization", Secret.of("Basic " + Tokens.basic(login)));
        } else if (token != null) {
            headers.put("Authorization", Secret.of("Bearer " + token.reveal()));
        }
        return entry.with("headers", headers).with("tls", tls);
    }
}
