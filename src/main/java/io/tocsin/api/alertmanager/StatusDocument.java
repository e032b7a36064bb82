package io.tocsin.api.alertmanager;

import io.tocsin.platform.process.ProductVersion;
import io.vertx.core.MultiMap;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The status of this member as Alertmanager's. */
public final class StatusDocument {
    /** States of those that are listed, but are no members at present. */
    private static final Set<String> ELSEWHERE = Set.of("left", "lost", "foreign");

    private StatusDocument() {}

    /**
     * Those receivers that a request asks for, each with its only label, {@code name}.
     *
     * @throws IllegalArgumentException naming the parameter that is wrong, with what is allowed
     */
    public static JsonArray receivers(Collection<String> names, MultiMap parameters) {
        return new JsonArray(names.stream()
                .filter(AlertQuery.of(parameters)::hasWantedLabels)
                .map(name -> new JsonObject().put("name", name).put("labels", new JsonObject().put("name", name)))
                .toList());
    }

    /**
     * The document.
     *
     * @param receivers names of the configured receivers
     * @param members the members as {@code GET /api/v1/members} lists them
     * @param since when this process started to serve
     */
    public static JsonObject of(List<String> receivers, JsonArray members, Instant since) {
        ProductVersion version = ProductVersion.running();
        JsonArray peers = new JsonArray();
        for (Object one : members) {
            JsonObject member = (JsonObject) one;
            if (!ELSEWHERE.contains(member.getString("state", ""))) {
                peers.add(new JsonObject()
                        .put("name", member.getString("host", ""))
                        .put("address", member.getString("member", "")));
            }
        }
        return new JsonObject()
                .put(
                        "cluster",
                        new JsonObject()
                                .put("status", "ready")
                                .put("name", "tocsin")
                                .put("peers", peers))
                .put(
                        "versionInfo",
                        new JsonObject()
                                .put("version", version.version())
                                .put("revision", text(version.commit()))
                                .put("branch", "")
                                .put("buildUser", "")
                                .put("buildDate", text(version.time()))
                                .put("goVersion", ""))
                .put("config", new JsonObject().put("original", config(receivers)))
                .put("uptime", since.toString());
    }

    private static String text(String value) {
        return value == null ? "" : value;
    }

    /** A configuration that amtool and Grafana can read. It has names only, as rules route alerts. */
    static String config(List<String> receivers) {
        StringBuilder yaml = new StringBuilder("# Tocsin: rules decide which receivers are notified of an alert.\n");
        yaml.append("route:\n  receiver: ").append(OpenAlerts.NO_RECEIVER).append("\nreceivers:\n");
        yaml.append("- name: ").append(OpenAlerts.NO_RECEIVER).append('\n');
        receivers.stream()
                .filter(name -> !name.equals(OpenAlerts.NO_RECEIVER))
                .forEach(name -> yaml.append("- name: ").append(quoted(name)).append('\n'));
        return yaml.toString();
    }

    /** YAML reads JSON strings. */
    private static String quoted(String name) {
        return name.matches("[A-Za-z][\\w-]*") ? name : Json.encode(name);
    }
}
