package io.tocsin.cli.sources.add;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.ShellWord;
import io.tocsin.config.Settings;
import io.tocsin.model.Head;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds what still knows a host after its targets and probes are gone, and says what to type. It changes nothing. */
public final class HostRemains {
    private final Settings settings;
    private final RunningMember member;
    private final Map<String, JsonNode> lists = new HashMap<>();

    /** For one command, which asks the member for each list once. */
    public HostRemains(ConfigEdit edit, RunningMember member) {
        this.settings = edit.loaded().settings();
        this.member = member;
    }

    /** What would go on expecting a host that has these names, a line each. */
    List<String> expecting(Set<String> names) {
        List<String> lines = new ArrayList<>();
        settings.sources().checkIns().forEach((name, job) -> {
            if (isOneOf(job.node(), names)) {
                lines.add("collect.checkins." + name + " still expects a job of it; remove that by hand");
            }
        });
        for (JsonNode job : list("checkins")) {
            String name = Json.text(job, "name");
            var configured = settings.sources().checkIns().get(name);
            if (isOneOf(Json.text(job, "node"), names) && (configured == null || configured.node() == null)) {
                lines.add("its job " + name + " remains; let it check in with node=NEW-NAME, or "
                        + (configured == null ? "" : "remove it from collect.checkins and ")
                        + "end it: ./tocsin checkin forget " + ShellWord.of(name));
            }
        }
        settings.clusters().stream()
                .filter(cluster -> cluster.nodes().stream().anyMatch(node -> isOneOf(node, names)))
                .forEach(cluster -> lines.add("clusters." + cluster.cluster()
                        + ".nodes still lists it; remove that by hand, and restart Tocsin"));
        return lines;
    }

    /** A line if only the configured jobs are known. */
    List<String> unknownJobs() {
        return list("checkins").isArray()
                ? List.of()
                : List.of("Tocsin could not be asked for its jobs, so look for them later: ./tocsin checkin list");
    }

    /** How to end a node that the file does not name, such as the machine from which Tocsin has moved. */
    List<String> unconfigured(String host) {
        if (settings.host().enabled() && host.equalsIgnoreCase(settings.host().node())) {
            return List.of("Tocsin runs on it, and watches it unless collect.host.enabled is false");
        }
        List<String> lines = new ArrayList<>();
        for (JsonNode node : list("nodes")) {
            String cluster = Json.text(node, "cluster");
            if (host.equalsIgnoreCase(Json.text(node, "node"))) {
                lines.add("Tocsin knows it from its readings; once they have stopped: ./tocsin forget "
                        + ShellWord.of(Json.text(node, "node"))
                        + (cluster.equals(Head.DEFAULT_CLUSTER) ? "" : " --cluster " + ShellWord.of(cluster)));
            }
        }
        return lines;
    }

    private JsonNode list(String name) {
        return lists.computeIfAbsent(name, any -> member.ask("/api/v1/" + name).path(name));
    }

    /** A job often says {@code web-1} where a target says {@code web-1.example.org}. */
    private static boolean isOneOf(String node, Set<String> names) {
        return node != null
                && names.stream()
                        .anyMatch(name ->
                                name.equalsIgnoreCase(node) || isShortFor(name, node) || isShortFor(node, name));
    }

    private static boolean isShortFor(String name, String full) {
        return !name.contains(".") && full.regionMatches(true, 0, name + ".", 0, name.length() + 1);
    }
}
