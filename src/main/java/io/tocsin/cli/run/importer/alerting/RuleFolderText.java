package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.run.importer.alerting.RuleImport.Translated;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Puts translated rules into files, which are named after those that they come from. All rules of one name stand in one file. */
final class RuleFolderText {
    private static final String FOLDER = "rules/prometheus/";

    /** A file gets no further rules beyond so many characters, which is far below what Tocsin reads. */
    private static final int FULL = 200_000;

    private final Map<String, StringBuilder> files = new LinkedHashMap<>();
    private final Map<Path, String> stems = new HashMap<>();
    private final Set<String> taken = new HashSet<>();
    private final Set<String> titles = new HashSet<>();

    RuleFolderText(List<Translated> rules) {
        rules.stream()
                .collect(Collectors.groupingBy(one -> one.rule().name(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(this::add);
    }

    /** A name for a file that is like that of another, and not among those that are taken. It is taken then. */
    private static String freeStem(Path source, Set<String> taken) {
        String name = source.getFileName().toString().toLowerCase(Locale.ROOT).replaceFirst("\\.[a-z]*+$", "");
        String stem = name.replaceAll("[^a-z0-9]++", "_").replaceAll("^_|_$", "");
        return free(stem.isEmpty() ? "rules" : stem.substring(0, Math.min(stem.length(), 80)), "_", taken);
    }

    static String free(String name, String separator, Set<String> taken) {
        String free = name;
        for (int number = 2; !taken.add(free); number++) {
            free = name + separator + number;
        }
        return free;
    }

    private void add(List<Translated> namesakes) {
        TranslatedRule first = namesakes.getFirst().rule();
        String stem = stemFor(first.source().file());
        Optional<String> row = namesakes.size() == 1 ? RuleText.row(first) : Optional.empty();
        if (row.isPresent()) {
            stem += ".limits";
            file(stem + ".csv", RuleText.TABLE_HEAD).append(row.get());
        }
        for (Translated one : row.isPresent() ? List.<Translated>of() : namesakes) {
            String variant = variant(one, namesakes);
            String words = first.name() + " as " + (variant.isEmpty() ? "in Prometheus" : variant);
            String title = free(words.replaceAll("[^\\w -]", "_"), " ", titles);
            file(stem + ".drl", RuleText.DRL_HEAD).append(RuleText.drl(one.rule(), title, variant));
        }
        for (Translated one : namesakes) {
            file(stem + ".scenario.yaml", "description: the rules fire as they did in Prometheus\ncases:\n")
                    .append(one.cases());
        }
    }

    /** Prometheus keeps the alerts of two rules apart by their labels, and Tocsin by their subjects. */
    private static String variant(Translated one, List<Translated> namesakes) {
        String severity = one.rule().texts().severityLabel();
        long alike = namesakes.stream()
                .filter(other -> other.rule().texts().severityLabel().equals(severity))
                .count();
        if (namesakes.size() == 1) {
            return "";
        }
        return alike == 1 && !severity.isEmpty() ? severity : "rule " + (namesakes.indexOf(one) + 1);
    }

    private String stemFor(Path source) {
        String stem = stems.get(source);
        if (stem == null
                || List.of(".drl", ".scenario.yaml", ".limits.scenario.yaml").stream()
                        .map(ending -> files.get(FOLDER + stems.get(source) + ending))
                        .anyMatch(text -> text != null && text.length() > FULL)) {
            stem = freeStem(source, taken);
            stems.put(source, stem);
        }
        return stem;
    }

    private StringBuilder file(String name, String head) {
        return files.computeIfAbsent(FOLDER + name, _ -> new StringBuilder(head));
    }

    /** The texts by their paths below the new folder. */
    Map<String, String> files() {
        Map<String, String> texts = new LinkedHashMap<>();
        files.forEach((name, text) -> texts.put(name, text.toString()));
        return texts;
    }
}
