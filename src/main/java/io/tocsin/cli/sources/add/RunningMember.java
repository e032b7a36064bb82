package io.tocsin.cli.sources.add;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.api.HttpSettings;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.ApiOption;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Terminal;
import io.tocsin.collect.scrape.HttpDiscoverySettings;
import io.tocsin.collect.scrape.ListedTarget;
import io.tocsin.config.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** The Tocsin that runs with the edited file, if one does. An edit needs none, so one that cannot be asked is no error. */
public final class RunningMember {
    /** Members take about three seconds to move clusters and receivers after a change. */
    private static final int MOST_LOOKS = 40;

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);

    private final Settings settings;
    private final ApiClient api;

    /**
     * What has become of a written file.
     *
     * @param refused whether the member keeps its former configuration
     * @param active whether all members are known to run with it
     * @param lines say so, and what to copy to other members
     */
    public record Reload(boolean refused, boolean active, List<String> lines) {}

    /** Takes the address from the configuration, unless the user names another. */
    public RunningMember(Settings settings, ApiOption option, Terminal terminal) {
        HttpSettings http = settings.http();
        String host = List.of("0.0.0.0", "::").contains(http.host()) ? "127.0.0.1" : http.host();
        this.settings = settings;
        this.api = option.connect(
                terminal,
                (http.tls() == null ? "http://" : "https://") + (host.contains(":") ? "[" + host + "]" : host) + ":"
                        + http.port());
    }

    /** The targets that it scrapes, if a job finds some in DNS or asks a server; the files do not show those. */
    List<ListedTarget> discoveredTargets() {
        List<ListedTarget> targets = new ArrayList<>();
        if (settings.sources().scrape().stream()
                .anyMatch(job -> !job.dns().isEmpty() || !job.httpSd().equals(HttpDiscoverySettings.NONE))) {
            ask("/api/v1/targets")
                    .path("targets")
                    .forEach(one ->
                            targets.add(ListedTarget.parse(Json.text(one, "job"), Json.text(one, "url"), "http")));
        }
        return targets;
    }

    /**
     * Asks it to reload now. It would do so by itself within seconds, but then nobody would see a refusal.
     *
     * @param files those that were written
     */
    public Reload reload(List<String> files) {
        List<String> lines = new ArrayList<>();
        boolean refused = false;
        boolean active = false;
        int members = 0;
        try {
            JsonNode result = api.postForResult("/-/reload", "result").path("configuration");
            refused = result.has("error");
            if (refused) {
                lines.add("Tocsin keeps its former configuration: " + Json.text(result, "error"));
                Json.texts(result.path("problems")).forEach(problem -> lines.add("  " + problem));
            } else {
                lines.add(
                        Json.text(result, "result").equals("taken")
                                ? "Tocsin has applied the change."
                                : "The Tocsin at " + api.url() + " sees no change; does it run with another file?");
            }
            JsonNode settled = settledMembers();
            members = settled.path("members").size();
            active = Json.text(result, "result").equals("taken")
                    && settled.has("members")
                    && !settled.path("settling").asBoolean()
                    && settled.path("differences").isEmpty();
            lines.addAll(Json.texts(settled.path("differences"), "text"));
        } catch (Exit notAsked) {
            lines.add(
                    notAsked.wasRefused()
                            ? "No Tocsin runs at " + api.url() + "; start it with " + Terminal.startCommand() + "."
                            : "A running Tocsin takes the change up within seconds; its log says when.");
        }
        if (members > 1
                || settings.hazelcast().members().size() > 1
                || settings.hazelcast().serviceDns() != null) {
            lines.add("Each member reads its own files, so copy " + String.join(" and ", files)
                    + " to the other members. If their files differ, run this command there.");
        }
        return new Reload(refused, active, lines);
    }

    /** Waits until the members have taken a change into account, as they would otherwise say who was paged before it. */
    private JsonNode settledMembers() {
        JsonNode members = ask("/api/v1/members");
        for (int look = 0; look < MOST_LOOKS && members.path("settling").asBoolean(); look++) {
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
            members = ask("/api/v1/members");
        }
        return members;
    }

    /** Why a page would not arrive, a sentence each; none if it would, or if no Tocsin answers. */
    public List<String> pagingProblems() {
        return Json.texts(ask("/api/v1/paging").path("problems"));
    }

    /** Its calls end the command if they fail. */
    ApiClient api() {
        return api;
    }

    /** Empty if it does not answer with such a document. */
    <T> Optional<T> ask(String path, Class<T> type) {
        try {
            return Optional.ofNullable(Json.bind(api.get(path), type));
        } catch (Exit notAsked) {
            return Optional.empty();
        }
    }

    /** An empty document if it does not answer. */
    JsonNode ask(String path) {
        try {
            return api.get(path);
        } catch (Exit notAsked) {
            return Json.object();
        }
    }
}
