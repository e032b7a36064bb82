package io.tocsin.cli.sources.add;

import io.tocsin.cli.sources.add.Outcome.Result;
import io.tocsin.collect.probe.HttpProbeKind;
import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.connect.BasicLogin;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.ConnectError;
import io.tocsin.connect.Connector;
import io.tocsin.connect.GetRequest;
import io.tocsin.connect.HttpTarget;
import io.tocsin.connect.UnreadHeadersException;
import io.tocsin.model.Dependency;
import io.tocsin.model.Text;
import io.tocsin.platform.process.ProductVersion;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;

/** Turns web pages into probes. */
final class PageAddition {
    private static final int FIRST_ERROR = 400;
    private static final String AUTHORIZATION = "Authorization";
    private static final String FAILS = "it fails just now, which will raise an alert: ";

    /** The keys that options set, as a note names them. */
    private static final Map<String, String> WORDS =
            Map.of("status", "status", "tls", "CA", "body", "expected text", "body_not", "forbidden text");

    private final ConfigEdit edit;
    private final List<ProbeSettings> former;
    private final Map<String, String> labels;
    private final ProbeWishes wishes;
    private final Map<String, YamlEdit.Inline> added = new LinkedHashMap<>();

    /**
     * What a page has answered.
     *
     * @param resolves whether its name has an address
     * @param problem why a probe would fail now; null if it would not
     * @param notes where it redirects to, and why it fails there or fails the texts of the options
     * @param landsOn the host on which it has passed; null if it fails, as it may then be at a stand-in
     */
    record Visit(boolean resolves, String problem, List<String> notes, String landsOn) {
        Visit(boolean resolves, String problem) {
            this(resolves, problem, List.of(), null);
        }

        static Visit of(Address.Page page, HttpProbeKind.Trial trial) {
            if (trial.error() != null) {
                return new Visit(true, null, List.of(FAILS + trial.error()), null);
            }
            return trial.redirectedTo() == null
                    ? passed(page)
                    : new Visit(
                            true,
                            null,
                            List.of("it redirects, and lands at " + trial.redirectedTo()),
                            trial.host().orElse(null));
        }

        static Visit passed(Address.Page page) {
            return new Visit(true, null, List.of(), page.host());
        }

        static Visit failed(Throwable cause, Duration timeout) {
            String problem = ConnectError.isLate(cause) ? ConnectError.late(cause, timeout) : ConnectError.words(cause);
            return new Visit(
                    !ConnectError.isUnresolved(cause),
                    problem
                            + (cause instanceof SSLException
                                    ? "; for an authority of your own, repeat the command with --ca FILE"
                                    : ""));
        }
    }

    /** Adds nothing before {@link #insert}. */
    PageAddition(ConfigEdit edit, Map<String, String> labels, ProbeWishes wishes) {
        this.wishes = wishes;
        this.edit = edit;
        this.former = edit.loaded().settings().probes();
        this.labels = labels;
    }

    /** Requests a page up to its status, and once more as its probe would if it redirects or has texts to check. */
    Future<Visit> visit(Address.Page page, Connector connector, Duration timeout) {
        Map<String, String> headers = new HashMap<>();
        headers.put("User-Agent", "tocsin/" + ProductVersion.running().version());
        headers.put("Accept", "*/*");
        Optional.ofNullable(BasicLogin.of(page.url())).ifPresent(login -> headers.put(AUTHORIZATION, login.reveal()));
        ClientTlsSettings tls = new ClientTlsSettings(wishes.hasCaFor(page) ? wishes.ca() : null, null, null, null);
        HttpTarget target = new HttpTarget(connector, page.url(), timeout, tls);
        return new GetRequest<>(target, headers, timeout, response -> {
                    // the connection is closed on purpose, which is not worth a log line
                    response.exceptionHandler(closed -> {});
                    return Future.succeededFuture(response.statusCode());
                })
                .send()
                .compose(status -> {
                    Visit visit = ofStatus(status);
                    if (visit.problem() != null) {
                        return Future.succeededFuture(visit);
                    }
                    if (!isRedirect(status) && wishes.texts().isEmpty()) {
                        return Future.succeededFuture(Visit.passed(page));
                    }
                    int expected = Objects.requireNonNullElse(wishes.status(), 0);
                    return HttpProbeKind.tryOnce(wishes.texts().probe(page.url(), expected, tls), timeout, connector)
                            .map(trial -> Visit.of(page, trial));
                })
                .otherwise(cause ->
                        cause instanceof UnreadHeadersException ? new Visit(true, null) : Visit.failed(cause, timeout))
                .andThen(any -> target.close());
    }

    private Visit ofStatus(int status) {
        Integer expected = wishes.status();
        boolean passes = expected == null
                ? status < FIRST_ERROR
                : status == expected || isRedirect(status) && !isRedirect(expected);
        String advice = status == 401 || status == 403
                ? "; if it needs a log-in, repeat the command with --status " + status
                : "";
        return new Visit(true, passes ? null : "it returned status " + status + advice);
    }

    private static boolean isRedirect(Integer status) {
        return status != null && status / 100 == 3;
    }

    /** The keys that the options give the probe of a page. */
    private Map<String, Object> wishedKeys(Address.Page page) {
        Map<String, Object> keys = new LinkedHashMap<>();
        if (wishes.status() != null) {
            keys.put("status", wishes.status());
        }
        keys.putAll(wishes.texts().keys());
        if (wishes.hasCaFor(page)) {
            keys.put("tls", Map.of("ca", wishes.ca().toString()));
        }
        return keys;
    }

    /** Gives a probe of the file the status, text or authority that it lacks, so that the advice of a first attempt can be followed. */
    private Outcome completed(Address.Page page, ProbeSettings probe, Outcome known, Visit visit) {
        Map<String, Object> written = edit.entries("collect", "probes", probe.name());
        Map<String, Object> lacking = wishedKeys(page);
        lacking.entrySet().removeIf(key -> key.getValue().toString().equals(String.valueOf(written.get(key.getKey()))));
        if (lacking.isEmpty() || known.result() == Result.FAILED) {
            return known;
        }
        String keys = lacking.keySet().stream().map(WORDS::get).collect(Collectors.joining(" and "));
        if (written.isEmpty() || lacking.keySet().stream().anyMatch(written::containsKey)) {
            return Outcome.failed(
                    page,
                    "the probe " + probe.name() + " has another " + keys
                            + "; remove the URL with ./tocsin remove first, or edit the probe",
                    List.of());
        }
        edit.put(List.of("collect", "probes", probe.name()), lacking);
        List<String> notes = new ArrayList<>(List.of("the probe " + probe.name() + " now has this " + keys));
        notes.addAll(visit.notes());
        return new Outcome(page.shown(), Result.ADDED, known.text(), null, notes);
    }

    /** A page that fails is added too, as that is what a probe is for. A name without an address is taken to be mistyped. */
    Outcome add(Address.Page page, Visit visit) {
        boolean https = "https".equalsIgnoreCase(page.url().getScheme());
        String text = wishes.texts().isEmpty()
                ? https ? "the page and its certificate" : "the page"
                : https ? "the page, its text and its certificate" : "the page and its text";
        Optional<ProbeSettings> probe =
                former.stream().filter(page::isRequestedBy).findFirst();
        if (probe.isPresent()) {
            return completed(page, probe.get(), known(page, probe.get(), text), visit)
                    .withNotes(otherLanding(page, probe.get(), visit));
        }
        if (!visit.resolves()) {
            return Outcome.failed(page, "not added: " + visit.problem(), List.of());
        }
        List<String> notes = new ArrayList<>();
        if (visit.problem() != null) {
            notes.add(FAILS + visit.problem());
        }
        notes.addAll(visit.notes());
        if (page.url().getRawPath().endsWith("/metrics")) {
            notes.add("this only checks that the page answers; to read its metrics: ./tocsin add "
                    + page.shown().replaceFirst("/.*", ""));
        }
        String name = Names.free(
                Names.of(page.shown()),
                one -> added.containsKey(one)
                        || former.stream().anyMatch(other -> other.name().equals(one)));
        added.put(name, new YamlEdit.Inline(keys(page, name, visit)));
        return new Outcome(page.shown(), Result.ADDED, text, null, notes);
    }

    /** A probe never takes up a new host by itself, as the command may be repeated while the site is down. */
    private static List<String> otherLanding(Address.Page page, ProbeSettings probe, Visit visit) {
        List<String> written = ((ProbeSettings.Http) probe.target()).checks().landsOn();
        List<String> expected = written.isEmpty() ? List.of(page.host()) : written;
        return visit.landsOn() == null || expected.stream().anyMatch(visit.landsOn()::equalsIgnoreCase)
                ? List.of()
                : List.of("it lands on " + visit.landsOn() + "; if that is right, write lands_on: " + visit.landsOn()
                        + " in that probe");
    }

    private Outcome known(Address.Page page, ProbeSettings probe, String text) {
        Secret login = BasicLogin.of(page.url());
        boolean otherLogin = login != null
                && !Objects.equals(
                        login, ((ProbeSettings.Http) probe.target()).headers().get(AUTHORIZATION));
        boolean otherLabels = !probe.labels().entrySet().containsAll(labels.entrySet());
        String note = "watched already by the probe " + probe.name();
        if (otherLabels && !otherLogin && addDependencies(probe)) {
            return new Outcome(
                    page.shown(), Result.ADDED, "depends on " + labels.get(Dependency.LABEL), null, List.of(note));
        }
        if (otherLogin || otherLabels) {
            note += ", which did not get " + (otherLogin ? "this password" : Text.labels(labels))
                    + "; remove the URL with ./tocsin remove first, or edit the probe";
        }
        return new Outcome(
                page.shown(), otherLogin || otherLabels ? Result.FAILED : Result.UNCHANGED, text, null, List.of(note));
    }

    /** Gives a probe of the file the label {@code depends_on}, if that is all that it lacks; returns whether it has. */
    private boolean addDependencies(ProbeSettings probe) {
        Map<String, String> lacking = new HashMap<>(labels);
        lacking.entrySet().removeAll(probe.labels().entrySet());
        if (!lacking.keySet().equals(Set.of(Dependency.LABEL))
                || probe.labels().containsKey(Dependency.LABEL)
                || edit.entries("collect", "probes", probe.name()).isEmpty()) {
            return false;
        }
        edit.put(List.of("collect", "probes", probe.name(), "labels"), lacking);
        return true;
    }

    private Map<String, Object> keys(Address.Page page, String name, Visit visit) {
        Map<String, Object> keys = new LinkedHashMap<>();
        keys.put("node", page.host());
        keys.put("component", component(page));
        if (page.isSecret()) {
            keys.put(
                    "http_file",
                    edit.secretFile(name + "-url", Secret.of(page.url().toString())));
        } else {
            keys.put("http", page.url().toString());
        }
        keys.putAll(wishedKeys(page));
        if (visit.landsOn() != null && !isRedirect(wishes.status())) {
            keys.put("lands_on", visit.landsOn());
        }
        if (!labels.isEmpty()) {
            keys.put("labels", labels);
        }
        return keys;
    }

    /** An alert names it, as in "api-health is down". For "site", it names the host instead. */
    private String component(Address.Page page) {
        String path = Names.of(page.url().getRawPath());
        return Names.free(
                path.isEmpty() ? "site" : path,
                one -> former.stream()
                                .anyMatch(other -> other.node().equals(page.host())
                                        && other.component().equals(one))
                        || added.values().stream()
                                .map(YamlEdit.Inline::entries)
                                .anyMatch(keys -> keys.get("node").equals(page.host())
                                        && keys.get("component").equals(one)));
    }

    /** Puts the new probes into the file. */
    void insert() {
        if (!added.isEmpty()) {
            edit.put(List.of("collect", "probes"), added);
        }
    }
}
