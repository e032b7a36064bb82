package io.tocsin.collect.probe;

import io.tocsin.collect.TimeoutReader;
import io.tocsin.collect.probe.ProbeSettings.Target;
import io.tocsin.connect.ClientTlsReader;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.model.Secret;
import io.tocsin.platform.settings.Addresses;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.YamlNode;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads an entry of {@code collect.probes}. */
public final class ProbesReader {
    private static final List<String> TARGETS = List.of("http", "tcp", "dns", "command", "nagios");

    /** As long as plugins themselves wait by default. */
    private static final Duration PLUGIN_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private ProbesReader() {}

    public static ProbeSettings read(ConfigSection entry) {
        boolean plugin = entry.has("nagios");
        return entry.byDefault("component", plugin ? entry.name() : null)
                .with("target", target(entry))
                .with("timeout", TimeoutReader.read(entry, plugin ? PLUGIN_TIMEOUT : TIMEOUT))
                .build(ProbeSettings.class);
    }

    /** The target of a probe; it is of no use, after reporting it, unless exactly one valid target is set. */
    private static Target target(ConfigSection entry) {
        List<String> chosen = TARGETS.stream().filter(entry::has).toList();
        if (chosen.size() != 1) {
            entry.problem("set exactly one of http, tcp, dns, command and nagios, found "
                    + (chosen.isEmpty() ? "none" : String.join(" and ", chosen)));
        }
        Map.of("status", "http", "body", "http", "headers", "http", "expect", "dns")
                .forEach((key, target) -> {
                    if (entry.has(key) && !entry.has(target)) {
                        entry.problem(key, "is allowed only in a probe with " + target + ":");
                    }
                });
        if (entry.has("tls") && !entry.has("http") && !entry.has("tcp")) {
            entry.problem("tls", "is allowed only in a probe with http: or tcp:");
        }
        ClientTlsSettings tls = tls(entry);
        // in the order of TARGETS
        List<Target> all = Arrays.asList(
                http(entry, tls),
                Optional.ofNullable(entry.text("tcp"))
                        .flatMap(Addresses::hostPort)
                        .map(at -> new ProbeSettings.Tcp(at.host(), at.port(), tls))
                        .orElse(null),
                new ProbeSettings.Dns(entry.text("dns"), entry.text("expect")),
                new ProbeSettings.Command(entry.list("command")),
                new ProbeSettings.Nagios(entry.list("nagios")));
        return chosen.isEmpty() ? null : all.get(TARGETS.indexOf(chosen.get(0)));
    }

    /** Null unless the probe asks for TLS: with {@code true}, or with settings. */
    private static ClientTlsSettings tls(ConfigSection entry) {
        if (entry.has("tls") && entry.node("tls") instanceof YamlNode.Scalar) {
            return Boolean.TRUE.equals(entry.value("tls")) ? ClientTlsSettings.DEFAULT : null;
        }
        ClientTlsSettings settings = ClientTlsReader.read(entry);
        // also if all keys below it are commented out
        return entry.node("tls") == null ? null : settings;
    }

    private static Target http(ConfigSection entry, ClientTlsSettings tls) {
        Secret text = entry.secret("http");
        int status = entry.byDefault("status", 0).value("status");
        String body = entry.text("body");
        Map<String, Secret> headers = entry.value("headers");
        URI url = text == null ? null : ProbeSettings.Http.parse(text.reveal()).orElse(null);
        if (text != null && url == null) {
            entry.problem(
                    "http",
                    "is not a web address; write http://host/path or https://host/path, with %40 for an @ in a password");
        } else if (url != null && ProbeSettings.Http.hasLogin(url) && headers.containsKey("Authorization")) {
            entry.problem("http", "contains a user name, and headers.Authorization is set; set one of them");
        }
        ProbeSettings.Http http = url == null ? null : new ProbeSettings.Http(url, status, body, headers, tls);
        if (http != null && entry.has("tls") && http.usesTls() != (tls != null)) {
            entry.problem(
                    "tls",
                    http.usesTls()
                            ? "cannot be switched off for an https:// address; to trust its certificate, set tls.ca"
                            : "has no effect on an http:// address; write https://");
        }
        entry.show("http", http == null ? null : shown(http.url()));
        return http;
    }

    /** Without the query, which may contain secrets. */
    private static String shown(URI url) {
        return url.getRawQuery() == null ? url.toString() : url.toString().replace(url.getRawQuery(), "***");
    }
}
