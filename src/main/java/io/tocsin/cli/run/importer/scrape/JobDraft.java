package io.tocsin.cli.run.importer.scrape;

import static io.tocsin.cli.run.importer.scrape.Untranslatable.text;

import io.tocsin.cli.output.YamlText;
import io.tocsin.cli.run.importer.SourceNode;
import io.tocsin.collect.scrape.ScrapeSettings;
import io.tocsin.config.ConfigDraft;
import io.tocsin.config.ConfigProblem;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.ConfigSource;
import io.tocsin.config.LoadedConfig;
import io.tocsin.config.Overrides;
import io.tocsin.platform.files.FileText;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The entry of {@code collect.scrape} that a job becomes, with its log-in and its new files. */
final class JobDraft {
    static final String SECRETS = "secrets/";

    final String key;

    /** The values are texts, flags, numbers, lists, maps, and paths, of which a relative one lies in the new folder. */
    final Map<String, Object> settings = new LinkedHashMap<>();

    /** The contents of new files, by their paths below the new folder. */
    final Map<String, String> files = new LinkedHashMap<>();

    private final Path source;

    /** @param source the absolute path of the file that has the job */
    JobDraft(String key, Path source) {
        this.key = key;
        this.source = source;
    }

    /** Adds a new file, and returns the value that names it. */
    Path file(String path, String content) {
        files.put(path, content);
        return Path.of(path);
    }

    /** The same for a secret, whose name has no dot, so that two jobs never share a file. */
    Path secret(String name, String content) {
        return file(SECRETS + "scrape-" + key + "." + name, content);
    }

    /**
     * The log-in, headers and TLS of a job or of an item of {@code http_sd_configs}.
     *
     * @param prefix of the names of its secrets
     */
    Map<String, Object> client(SourceNode client, String prefix) {
        Map<String, Object> keys = new LinkedHashMap<>();
        Map<String, Object> headers = new LinkedHashMap<>();
        SourceNode basic = client.get("basic_auth");
        if (basic.isSet()) {
            keys.put("username", text(basic.get("username")));
            keys.put("password_file", credential(basic, "password", prefix + "password"));
        }
        SourceNode other = client.get("authorization");
        String type = text(other.get("type")).strip();
        if (type.isEmpty() || type.equals("Bearer")) {
            Path token = credential(other, "credentials", prefix + "token");
            keys.put("token_file", token == null ? credential(client, "bearer_token", prefix + "token") : token);
        } else {
            headers.put(
                    "Authorization_file",
                    secret(prefix + "authorization", type + " " + inline(other.get("credentials"))));
        }
        client.get("http_headers").entries().forEach((name, header) -> {
            SourceNode values = header.get("values").or(header.get("secrets")).or(header.get("files"));
            if (header.entries().size() != 1 || values.items().size() != 1) {
                throw new Untranslatable(header, "does not have exactly one value");
            }
            SourceNode value = values.items().getFirst();
            String file = prefix + "header-" + (headers.size() + 1);
            headers.put(name + "_file", values.key().equals("files") ? existing(value) : secret(file, inline(value)));
        });
        keys.put("headers", headers);
        keys.put("tls", tls(client.get("tls_config"), prefix));
        List.of(basic, other).forEach(Untranslatable::ifUnread);
        return keys;
    }

    private Map<String, Object> tls(SourceNode tls, String prefix) {
        if (tls.get("insecure_skip_verify").flag(false)) {
            throw new Untranslatable("insecure_skip_verify");
        }
        Map<String, Object> keys = new LinkedHashMap<>();
        for (String name : List.of("ca", "cert", "key")) {
            SourceNode pem = tls.get(name);
            keys.put(name, pem.isSet() ? secret(prefix + name, text(pem)) : existing(tls.get(name + "_file")));
        }
        keys.put("server_name", text(tls.get("server_name")));
        Untranslatable.ifUnread(tls);
        return keys;
    }

    /** A file of Prometheus stays where it is, as somebody may renew it there; null if neither key is set. */
    private Path credential(SourceNode section, String name, String file) {
        SourceNode value = section.get(name);
        return value.isSet() ? secret(file, inline(value)) : existing(section.get(name + "_file"));
    }

    private static String inline(SourceNode secret) {
        if (!FileText.value(text(secret)).equals(secret.text())) {
            throw new Untranslatable(secret, "begins or ends with a blank, which Tocsin would remove");
        }
        return secret.text();
    }

    /** The reason does not repeat the name, as it can be the secret itself, written to the wrong key. */
    private Path existing(SourceNode name) {
        if (name.isSet() && !Files.isReadable(path(name))) {
            throw new Untranslatable(name, "names a file that cannot be read; run the import where it can");
        }
        return name.isSet() ? path(name) : null;
    }

    /** The absolute path that a value names. */
    Path path(SourceNode name) {
        if (text(name).indexOf('\0') >= 0) {
            throw new Untranslatable(name, "is not the name of a file");
        }
        return source.resolveSibling(name.text());
    }

    /** The entry as Tocsin reads it while the new files are missing. Throws if Tocsin refuses it. */
    ScrapeSettings load() {
        // no folder lies below a file, so nothing else is read
        Path nowhere = source.resolve("new");
        Map<String, String> secrets = new HashMap<>();
        // a draft takes secrets as values, and would refuse and quote what looks like a variable
        files.forEach((path, text) -> secrets.put(nowhere.resolve(path).toString(), text.replace('$', '_')));
        // the reader only asks whether a PEM file exists
        UnaryOperator<Path> place =
                path -> path.toString().matches(SECRETS + ".*[.-](ca|cert|key)") ? source : nowhere.resolve(path);
        try {
            LoadedConfig config = ConfigDraft.load(
                    new ConfigSource(nowhere.resolve("tocsin.yaml"), false, Map.of(), Map.of(), Overrides.NONE),
                    ("collect:\n  scrape:\n" + yaml(place)).getBytes(StandardCharsets.UTF_8),
                    secrets);
            config.warnings().stream()
                    .filter(warning -> warning.key().endsWith(".drop"))
                    .forEach(warning -> {
                        throw refusal(warning);
                    });
            return config.settings().sources().scrape().getFirst();
        } catch (ConfigProblems refused) {
            throw refusal(refused.problems().getFirst());
        }
    }

    private Untranslatable refusal(ConfigProblem problem) {
        return new Untranslatable("Tocsin refuses "
                + problem.message().replace("collect.scrape." + key + ".", "").replaceFirst(", or set TOCSIN__.*", ""));
    }

    /**
     * The lines of the entry, indented to stand below {@code scrape:}.
     *
     * @param place makes a path absolute
     */
    String yaml(UnaryOperator<Path> place) {
        StringBuilder lines = new StringBuilder("    " + YamlText.of(key) + ":\n");
        settings.forEach((name, value) -> {
            String written = yaml(value, place);
            lines.append(written.isEmpty() ? "" : "      " + name + ": " + written + "\n");
        });
        return lines.toString();
    }

    /** A value in one line; empty if there is nothing in it. */
    static String yaml(Object value, UnaryOperator<Path> place) {
        String written = switch (value) {
            case null -> "";
            case String text -> text.isEmpty() ? "" : YamlText.of(text);
            case Path path -> YamlText.of(place.apply(path).toString());
            case List<?> items ->
                items.stream().map(item -> yaml(item, place)).collect(Collectors.joining(", ", "[", "]"));
            case Map<?, ?> keys ->
                keys.entrySet().stream()
                        .filter(one -> !yaml(one.getValue(), place).isEmpty())
                        .map(one -> yaml(one.getKey(), place) + ": " + yaml(one.getValue(), place))
                        .collect(Collectors.joining(", ", "{", "}"));
            default -> value.toString();
        };
        return written.equals("[]") || written.equals("{}") ? "" : written;
    }
}
