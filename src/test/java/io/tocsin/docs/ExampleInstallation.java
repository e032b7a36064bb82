package io.tocsin.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.tocsin.KeptRules;
import io.tocsin.ProductCommands;
import io.tocsin.api.TestCertificate;
import io.tocsin.cli.CapturedTerminal;
import io.tocsin.client.MemberKey;
import io.tocsin.docs.CodeBlocks.Block;
import io.tocsin.plugin.VerticleJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A new installation into which a reader pastes the examples of some pages. A block names its file in a comment in its first line,
 * and a {@code diff} block edits the file that it names.
 */
final class ExampleInstallation {
    private static final String CONFIG = "config/tocsin.yaml";
    private static final Pattern FILE = Pattern.compile("(?:#|//|---) ((?:config|rules)/[\\w./-]*\\w)");
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-12-01T12:00:00Z"), ZoneOffset.UTC);
    private static final YAMLMapper YAML = new YAMLMapper();

    private final Path home;
    private final ObjectNode config;
    private final Set<String> scenarios = new LinkedHashSet<>();
    private TestCertificate certificate;

    ExampleInstallation(Path home) throws IOException {
        this.home = home;
        try (Stream<Path> files = Stream.concat(Files.walk(Path.of("rules")), Files.walk(Path.of("config")))) {
            for (Path file : files.toList()) {
                Files.copy(file, home.resolve(file));
            }
        }
        // the shipped file has only comments
        config = YAML.readTree(home.resolve(CONFIG).toFile()) instanceof ObjectNode keys
                ? keys
                : YAML.createObjectNode();
    }

    /** Whether a block says which file of Tocsin it belongs in. */
    static boolean belongsInAFile(Block block) {
        return FILE.matcher(block.text()).lookingAt();
    }

    /** Adds a block to its file. Sections of the configuration are merged key by key. */
    void paste(Block block) throws IOException {
        Matcher name = FILE.matcher(block.text());
        assertThat(name.lookingAt()).isTrue();
        Path file = home.resolve(name.group(1));
        Files.createDirectories(file.getParent());
        String before = Files.exists(file) ? Files.readString(file) : "";
        if (name.group(1).equals(CONFIG)) {
            JsonNode added = YAML.readTree(block.text());
            assertThat(YAML.readTree(Path.of(CONFIG).toFile()).properties())
                    .as("sections that would be written twice if the block were appended")
                    .noneMatch(section -> added.has(section.getKey()));
            merge(added, config);
        } else {
            Files.writeString(file, block.language().equals("diff") ? patched(before, block) : before + block.text());
        }
        // an edit must also leave the tests of the edited file passing, or the page must edit them too
        String scenario = file.toString().replaceFirst("\\.(drl|csv)$", ".scenario.yaml");
        if (scenario.endsWith(".scenario.yaml")) {
            scenarios.add(scenario);
        }
    }

    private static void merge(JsonNode from, ObjectNode into) {
        from.properties().forEach(entry -> {
            JsonNode present = into.get(entry.getKey());
            if (present instanceof ObjectNode section && entry.getValue().isObject()) {
                merge(entry.getValue(), section);
            } else {
                into.set(entry.getKey(), entry.getValue());
            }
        });
    }

    /** Applies the hunks by their context, as a reader does who edits the file by hand. */
    private static String patched(String text, Block diff) {
        String[] hunks = diff.text().split("(?m)^@@.*\n");
        assertThat(hunks).as("a diff with a line @@").hasSizeGreaterThan(1);
        String result = text;
        for (String hunk : List.of(hunks).subList(1, hunks.length)) {
            assertThat(result).containsOnlyOnce(side(hunk, "+"));
            result = result.replace(side(hunk, "+"), side(hunk, "-"));
        }
        return result;
    }

    private static String side(String hunk, String without) {
        return String.join(
                "",
                hunk.lines()
                        .filter(line -> !line.startsWith(without))
                        .map(line -> line.substring(Math.min(1, line.length())) + "\n")
                        .toList());
    }

    /** Runs {@code check}, and {@code test} for the scenarios that belong to the pasted files. */
    void assertWorks() throws IOException {
        supplyFiles(config, "");
        YAML.writeValue(home.resolve(CONFIG).toFile(), config);
        KeptRules.keep(home.resolve("rules"));
        assertSucceeds(List.of("check", home.toString(), "--data", home + "/data"));
        List<String> test = new ArrayList<>(List.of("test", "--rules", home + "/rules"));
        if (test.addAll(
                scenarios.stream().filter(file -> Files.exists(Path.of(file))).toList())) {
            assertSucceeds(test);
        }
    }

    /** Runs {@code test} without a path, which includes the scenarios of the default rules. */
    void assertAllScenariosPass() {
        assertSucceeds(List.of("test", "--rules", home + "/rules"));
    }

    private void assertSucceeds(List<String> command) {
        CapturedTerminal output = new CapturedTerminal();
        int code = ProductCommands.run(output.terminal(Map.of(), false, 120, CLOCK), command.toArray(String[]::new));
        assertThat(code).as("%s%s", output.out(), output.err()).isZero();
    }

    /** Creates the files of secrets that the reader is told to write, and names them by absolute paths. */
    private void supplyFiles(JsonNode node, String parent) throws IOException {
        if (node instanceof ArrayNode list) {
            for (JsonNode item : list) {
                supplyFiles(item, parent);
            }
        } else if (node instanceof ObjectNode section) {
            for (Map.Entry<String, JsonNode> entry : section.properties()) {
                String key = entry.getKey();
                if (entry.getValue().isTextual()
                        && (key.endsWith("_file")
                                || Set.of("ca", "cert", "key").contains(key) && parent.equals("tls"))) {
                    entry.setValue(section.textNode(fileFor(key).toString()));
                }
                supplyFiles(entry.getValue(), key);
            }
            if (section.has("jar")) {
                // OwnVerticleIT builds the real one
                section.put(
                        "jar",
                        new VerticleJar().writeTo(home.resolve("verticle.jar")).toString());
                section.put("class", VerticleJar.CLASS);
            }
        }
    }

    private Path fileFor(String key) throws IOException {
        if (!key.endsWith("_file")) {
            certificate = certificate == null ? TestCertificate.make(home, "example") : certificate;
            return key.equals("key") ? certificate.key() : certificate.cert();
        }
        Path file = Files.createTempFile(home, key, "");
        if (key.equals("users_file")) {
            return Files.writeString(file, "ann admin $2b$10$" + "a".repeat(53) + "\n");
        }
        return Files.writeString(
                file,
                switch (key) {
                    case "url_file" -> "https://service.example.org/hook";
                    case "key_file" -> MemberKey.generate().fileText();
                    case "tokens_file" -> "";
                    case "app_token_file" -> "xapp-" + "1".repeat(32);
                    default -> "0123456789abcdef0123456789abcdef";
                });
    }
}
