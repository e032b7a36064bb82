package io.tocsin.cli.admin.expose;

import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.collect.checkin.CheckInsResponse;
import io.tocsin.config.LoadedConfig;
import io.tocsin.model.Text;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What calls Tocsin and will need a new address or a token, each with its new line. A running Tocsin knows its jobs, and the
 * protocols in which it has been sent something since its start. No line has a secret, only the file of one.
 */
final class Callers {
    private static final String INDENT = "    ";

    /** By the label {@code source} of {@code tocsin_collected_total}. */
    private static final List<Sender> SENDERS = List.of(
            new Sender("http", "Programs that post readings", "/api/v1/telemetry"),
            new Sender(
                    "alertmanager",
                    "Senders of alerts, such as Prometheus (a webhook keeps its own path)",
                    "/api/v2/alerts"),
            new Sender("remote_write", "Senders of remote write", "/api/v1/write"),
            new Sender("otlp", "Senders of OpenTelemetry", "/v1/metrics"));

    /** The keys with which people respond in Slack and PagerDuty. */
    private static final List<String> RESPONSE_KEYS = List.of("app_token", "signing_secret", "webhook_secret");

    private final LoadedConfig config;
    private final Target target;
    private final Installation here;

    /** By the name of each job, the query of its address. */
    private final Map<String, String> jobs = new LinkedHashMap<>();

    private List<Sender> senders = List.of();

    /** Why the running Tocsin has told nothing; null if it has. */
    private String unasked;

    private boolean reached;

    private record Sender(String source, String who, String path) {}

    /**
     * How Tocsin will be reached.
     *
     * @param name under which others reach it
     * @param url with that name
     * @param host the address at which this machine reaches it
     * @param trusted the file of certificates that a caller has to trust; null if it needs none
     * @param jobToken the file with the token of jobs
     */
    record Target(String name, String url, String host, Path trusted, Path jobToken) {}

    Callers(LoadedConfig config, Target target, Installation here, ApiClient running) {
        this.config = config;
        this.target = target;
        this.here = here;
        config.settings().sources().checkIns().keySet().stream().sorted().forEach(job -> jobs.put(job, ""));
        try {
            running.request("/-/healthy");
            reached = true;
            Json.bind(running.get("/api/v1/checkins"), CheckInsResponse.class)
                    .checkins()
                    .forEach(job -> jobs.put(Text.clean(job.name()), query(job.parameters())));
            String metrics = running.request("/metrics").body();
            senders = SENDERS.stream().filter(one -> hasSent(metrics, one)).toList();
        } catch (Exit unanswered) {
            unasked = unanswered.wasRefused()
                    ? "No Tocsin runs at " + running.url()
                    : "The running Tocsin has not answered (" + unanswered.getMessage() + ")";
        }
    }

    private static boolean hasSent(String metrics, Sender sender) {
        return metrics.lines()
                .anyMatch(line -> line.startsWith("tocsin_collected_total{")
                        && line.contains("source=\"" + sender.source + "\"")
                        && !line.endsWith(" 0.0"));
    }

    /** A crontab takes {@code %} for the end of the line, so a value that needs one is left out. Tocsin remembers it. */
    private static String query(JsonObject parameters) {
        List<String> pairs = new ArrayList<>();
        parameters.forEach(one -> {
            if (one.getValue().toString().matches("[\\w *,/:.@-]+")) {
                pairs.add(one.getKey() + "=" + one.getValue().toString().replace(' ', '+'));
            }
        });
        return pairs.isEmpty() ? "" : "?" + String.join("&", pairs);
    }

    /** Whether a running Tocsin has responded, even if it has refused the token. */
    boolean reachedTocsin() {
        return reached;
    }

    /** Whether a line reads the token of jobs. */
    boolean needJobToken() {
        return !jobs.isEmpty() || unasked != null;
    }

    /** The list, as paragraphs for people. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        Stream.of(jobLines(), senderLines(), webhookLines(), keyLines(), responseLines(), healthLines(), otherLines())
                .filter(paragraph -> !paragraph.isEmpty())
                .forEach(paragraph -> {
                    lines.add("");
                    paragraph.forEach(line -> lines.add("  " + line));
                });
        return lines;
    }

    private List<String> jobLines() {
        List<String> lines = new ArrayList<>();
        jobs.forEach((name, query) -> {
            lines.add("The curl of the job " + name + ":");
            lines.add(INDENT + checkIn(name + query));
        });
        if (unasked != null) {
            lines.add(unasked + ", so this list may lack jobs and senders. Any job:");
            lines.add(INDENT + checkIn("NAME"));
        }
        if (!lines.isEmpty()) {
            lines.add("These lines report a success. Where your call has /start, /fail or /$code behind the name, or");
            lines.add("--data-binary, keep that, or a failure would no longer alert.");
            lines.add("Only you and root can read that token, which may only send. Give a job of another user a copy.");
        }
        return lines;
    }

    private String checkIn(String job) {
        return curl() + " --retry 5 --retry-connrefused -H \"Authorization: Bearer $(cat " + word(target.jobToken)
                + ")\" '" + target.url + "/api/v1/checkin/" + job + "'";
    }

    /** It connects to this machine without a look-up, as the name may lead elsewhere from here, or nowhere. */
    private String curl() {
        String host = target.host.contains(":") ? "'::[" + target.host + "]:'" : "::" + target.host + ":";
        return "curl -fsS --connect-to " + host + (target.trusted == null ? "" : " --cacert " + word(target.trusted));
    }

    private List<String> senderLines() {
        List<String> lines = new ArrayList<>();
        for (Sender sender : senders) {
            lines.add(sender.who + ":");
            lines.add(INDENT + target.url + sender.path);
        }
        if (!senders.isEmpty()) {
            lines.add("Until they have a token, their readings and alerts are refused. Each sends it as");
            lines.add(
                    "\"Authorization: Bearer TOKEN\"" + (target.trusted == null ? "" : ", and trusts " + target.trusted)
                            + " (./tocsin help operations/tokens):");
            lines.add(INDENT + here.command() + " token create NAME --role ingest");
        }
        return lines;
    }

    private List<String> webhookLines() {
        List<String> lines = config.settings().webhooks().stream()
                .map(webhook -> INDENT + here.command() + " webhook address " + webhook.name())
                .collect(Collectors.toCollection(ArrayList::new));
        if (!lines.isEmpty()) {
            lines.add(
                    0, "The senders of incoming webhooks need no token, but " + target.url + " before their /hook/…:");
            if (target.trusted != null) {
                lines.add("A cloud service refuses a certificate that no public authority has issued.");
            }
        }
        return lines;
    }

    /** Probes, scrape jobs and links in the configuration that name Tocsin's own port. */
    private List<String> keyLines() {
        int port = config.settings().http().port();
        List<String> own = Stream.of("127.0.0.1", "localhost", "[::1]", target.name)
                .map(host -> host + ":" + port)
                .toList();
        List<String> lines = config.values().stream()
                .filter(value -> !value.from().equals("default") && !value.key().equals("http.link"))
                .filter(value -> !value.key().endsWith(".tcp") && !value.shown().contains(target.url))
                .filter(value -> own.stream().anyMatch(address -> names(value.shown(), address)))
                .map(value -> INDENT + value.key() + " (" + value.from() + ")")
                .collect(Collectors.toCollection(ArrayList::new));
        if (!lines.isEmpty()) {
            lines.add(0, "These keys name Tocsin itself, and need " + target.url + ":");
        }
        return lines;
    }

    private static boolean names(String value, String address) {
        String text = value.toLowerCase(Locale.ROOT) + " ";
        int at = text.indexOf(address);
        return at >= 0 && !Character.isDigit(text.charAt(at + address.length()));
    }

    /** With accounts, a press of a button there counts only if Tocsin knows whose account it is. */
    private List<String> responseLines() {
        if (config.settings().http().accounts().required()) {
            return List.of();
        }
        return config.values().stream()
                .filter(value ->
                        value.key().startsWith("receivers.") && !value.from().equals("default"))
                .filter(value -> RESPONSE_KEYS.stream()
                        .anyMatch(key ->
                                value.key().endsWith("." + key) || value.key().endsWith("." + key + "_file")))
                .map(value -> value.key().substring(0, value.key().lastIndexOf('.')))
                .distinct()
                .flatMap(receiver -> Stream.of(
                        "People who acknowledge through " + receiver + " need a user, and their id there in:",
                        INDENT + receiver + ".accounts: {ID: USER}"))
                .toList();
    }

    private List<String> healthLines() {
        List<String> lines = new ArrayList<>(List.of(
                "A health check of Tocsin, which needs no token:", INDENT + curl() + " " + target.url + "/-/ready"));
        if (here.isContainer()) {
            lines.add("The health check of the image knows no TLS, so add this to docker run (docker/README.md):");
            lines.add(INDENT
                    + "-e XDG_CONFIG_HOME=/opt/tocsin/secrets --health-cmd 'tocsin status' --health-interval 1m");
        }
        return lines;
    }

    private List<String> otherLines() {
        return List.of(
                "Tocsin cannot see who only reads, such as Grafana or a scraper of /metrics, or sends rarely. These need",
                "the new address and a token too, and so do the commands of other users (./tocsin help operations/tokens).");
    }

    /** A path as one word of a shell. */
    private static String word(Path path) {
        String text = path.toString();
        return text.matches("[\\w/.+@-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
