package io.tocsin.cli.run.importer;

import io.tocsin.cli.output.YamlText;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigProblem;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.Overrides;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates the section {@code receivers}: each integration becomes a receiver of its own. The reader of Tocsin's configuration
 * decides which of them are usable; the others are written as comments.
 */
final class Receivers {
    private static final Pattern KEY = Pattern.compile("receivers\\.r(\\d+)\\.?(.*)");
    private static final int NAME_LENGTH = 48;

    /** Tocsin's receivers by their names, by the name in Alertmanager. */
    private final Map<String, Map<String, ReceiverDraft>> bySource = new LinkedHashMap<>();

    /** In lower case, as names become names of files. The first ones mean something else in a row. */
    private final Set<String> taken = new HashSet<>(Set.of("log", "nobody", "never", "after", "every"));

    /** @param folder that of Alertmanager's file */
    Receivers(SourceNode file, Path folder, Notes notes) {
        GoTemplates templates = new GoTemplates(file.get("templates"), folder, notes);
        for (SourceNode receiver : file.get("receivers").items()) {
            SourceNode name = receiver.get("name");
            if (!name.isSet() || bySource.containsKey(name.text())) {
                throw name.invalid("each receiver needs a name of its own");
            }
            List<ReceiverDraft> drafts = receiver.entries().keySet().stream()
                    .filter(key -> key.endsWith("_configs"))
                    .flatMap(key -> receiver.get(key).items().stream())
                    .map(one -> new IntegrationReader(one, file.get("global"), folder, templates, notes).read())
                    .toList();
            Map<String, ReceiverDraft> named = new LinkedHashMap<>();
            drafts.forEach(draft ->
                    named.put(freeName(name.text(), drafts.size() > 1 ? "-" + draft.kind() : ""), draft));
            bySource.put(name.text(), named);
            notes.addUnread(receiver);
        }
        validate(notes);
        bySource.forEach((source, named) -> named.values().stream()
                .filter(draft -> draft.refusal() != null)
                .forEach(draft ->
                        notes.add(draft.integration(), "is not translated for " + source + ": " + draft.refusal())));
    }

    private String freeName(String source, String suffix) {
        String stem = source.replaceAll("[^\\p{L}\\p{N}_.-]+", "-")
                .replaceAll("^[_.-]+|-+$", "")
                .replaceFirst("(.{" + NAME_LENGTH + "}).+", "$1");
        String wanted = (stem.isEmpty() ? "receiver" : stem) + suffix;
        String name = wanted;
        for (int number = 2; !taken.add(name.toLowerCase(Locale.ROOT)); number++) {
            name = wanted + "-" + number;
        }
        return name;
    }

    /** Loads all receivers as a configuration, in memory. */
    private void validate(Notes notes) {
        List<ReceiverDraft> drafts = bySource.values().stream()
                .flatMap(named -> named.values().stream())
                .filter(draft -> draft.refusal() == null)
                .toList();
        Map<String, String> keys = new LinkedHashMap<>();
        for (int i = 0; i < drafts.size(); i++) {
            String prefix = "receivers.r" + i + ".";
            drafts.get(i).values().forEach((key, value) -> keys.put(prefix + key, value.text()));
        }
        try {
            ConfigLoader.load(null, keys, Map.of(), Overrides.NONE);
        } catch (ConfigProblems problems) {
            for (ConfigProblem problem : problems.problems()) {
                Matcher key = KEY.matcher(problem.key());
                if (!key.matches()) {
                    throw new IllegalStateException("the imported receivers lead to " + problem, problems);
                }
                // advice on variables would name the stand-in for the receiver
                String what = problem.what().replaceFirst(", or set TOCSIN__.*", "");
                refuse(drafts.get(Integer.parseInt(key.group(1))), key.group(2), what, notes);
            }
        }
    }

    private static void refuse(ReceiverDraft draft, String key, String what, Notes notes) {
        if (ReceiverDraft.WORDING.contains(key)) {
            ReceiverDraft.Value wrong = draft.values().remove(key);
            if (wrong != null) {
                notes.add(wrong.source(), what + "; Tocsin's own " + key + " is used");
            }
        } else if (key.equals("channel") && draft.values().containsKey("url")) {
            notes.add(
                    draft.values().remove(key).source(),
                    "is no \"#name\" and no id, so messages go to the webhook's own channel");
        } else {
            draft.refuse((key + " " + what).strip());
        }
    }

    /** Gives the webhooks their groups, by the name in Alertmanager. Their messages keep that name. */
    void group(Map<String, List<String>> groups) {
        bySource.forEach((source, named) -> named.forEach((name, draft) -> {
            if (draft.values().containsKey("groups")) {
                draft.put("groups", String.join("\n", groups.getOrDefault(source, List.of())));
                draft.put("receiver_name", source.equals(name) ? "" : source);
            }
        }));
    }

    /** The names in Alertmanager. */
    List<String> sourceNames() {
        return List.copyOf(bySource.keySet());
    }

    /** The names that the integrations of a receiver have in Tocsin, usable or not; none if it is meant to notify nobody. */
    List<String> all(String source) {
        return List.copyOf(bySource.get(source).keySet());
    }

    /** Those that are usable. */
    List<String> usable(String source) {
        return all(source).stream()
                .filter(name -> bySource.get(source).get(name).refusal() == null)
                .toList();
    }

    /** The secrets, by the names of their files. */
    Map<String, String> secrets() {
        Map<String, String> files = new LinkedHashMap<>();
        bySource.values()
                .forEach(named -> named.forEach((name, draft) -> draft.values().forEach((key, value) -> {
                    if (value.secret()) {
                        files.put(secretFile(name, key), value.text());
                    }
                })));
        return files;
    }

    /** The part after the last dot is the key, so two secrets never share a file. */
    private static String secretFile(String name, String key) {
        return name + "."
                + key.substring(key.indexOf('.') + 1).replace('_', '-').toLowerCase(Locale.ROOT);
    }

    /** The section {@code receivers} of Tocsin's configuration, with the secrets in a folder. */
    String configuration(Path secrets) {
        List<String> lines = new ArrayList<>(List.of("receivers:", "  log:", "    type: log"));
        bySource.values()
                .forEach(named -> named.forEach((name, draft) -> {
                    boolean usable = draft.refusal() == null;
                    lines.add("  # " + draft.kind() + "_configs, line "
                            + draft.integration().line()
                            + (usable ? "" : ", is not translated: " + YamlText.comment(draft.refusal())));
                    if (!draft.values().isEmpty()) {
                        entry(name, draft, secrets).forEach(line -> lines.add((usable ? "  " : "  # ") + line));
                    }
                }));
        return String.join("\n", lines) + "\n";
    }

    /** The section {@code receivers} with the same names, of which each only writes to the log. */
    String trialConfiguration() {
        return bySource.values().stream()
                .flatMap(named -> named.keySet().stream())
                .map(name -> "  " + YamlText.of(name) + ": {type: log}\n")
                .collect(Collectors.joining("", "receivers:\n  log: {type: log}\n", ""));
    }

    private static List<String> entry(String name, ReceiverDraft draft, Path secrets) {
        List<String> lines = new ArrayList<>(List.of(YamlText.of(name) + ":"));
        Map<String, List<String>> nested = new LinkedHashMap<>();
        draft.values().forEach((key, value) -> {
            String written = value.secret()
                    ? "_file: "
                            + YamlText.of(secrets.resolve(secretFile(name, key)).toString())
                    : ": " + yaml(key, value.text());
            String[] path = key.split("\\.", 2);
            if (path.length == 1) {
                lines.add("  " + key + written);
            } else {
                nested.computeIfAbsent(path[0], any -> new ArrayList<>()).add(path[1] + written);
            }
        });
        nested.forEach((key, below) -> lines.add("  " + key + ": {" + String.join(", ", below) + "}"));
        return lines;
    }

    private static String yaml(String key, String text) {
        return switch (key) {
            case "allow_http", "send_resolved", "mrkdwn" -> text;
            case "max_alerts" -> text.matches("\\d+") ? text : YamlText.of(text);
            case "to" -> list(text.split(","));
            case "groups" -> list(text.split("\n"));
            default -> YamlText.of(text);
        };
    }

    private static String list(String[] items) {
        return Arrays.stream(items)
                .filter(item -> !item.isBlank())
                .map(item -> YamlText.of(item.strip()))
                .collect(Collectors.joining(", ", "[", "]"));
    }
}
