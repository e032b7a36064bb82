package io.tocsin.evaluate.earlier;

import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.FactDeclaration;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleFunction;
import io.tocsin.evaluate.parse.RuleFunctions;
import io.tocsin.evaluate.parse.RuleProblem;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Supplies a file of {@code rules/facts/} to a folder that lacks it, but uses one of its facts or functions. Package managers and git
 * leave any mix of old, new and deleted default files. Without {@code facts/votes.drl}, a newer {@code quorum/quorum_lost.drl} would
 * keep the whole folder from compiling, and with only the declaration it would never page.
 */
public final class DefaultFacts {
    /** A file may use those after it. */
    public static final List<String> FILES = List.of("facts/votes.drl", "facts/services.drl", "facts/checks.drl");

    private static final List<Shipped> SHIPPED =
            FILES.stream().map(DefaultFacts::read).toList();

    /** @param names those of its facts and functions */
    private record Shipped(String file, String text, Set<String> names) {}

    private final Map<String, String> texts;
    private final List<RuleProblem> warnings = new ArrayList<>();

    /** Completes the texts of a folder, by file name. */
    public DefaultFacts(Map<String, String> written) {
        texts = new LinkedHashMap<>(written);
        SHIPPED.stream().filter(one -> !written.containsKey(one.file)).forEach(this::supplyIfUsed);
    }

    private static Shipped read(String file) {
        try (InputStream in = DefaultFacts.class.getResourceAsStream("/io/tocsin/shipped/rules/" + file)) {
            String text = RuleFolder.normal(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            return new Shipped(file, text, definedIn(List.of(new DrlText(file, text))));
        } catch (IOException damaged) {
            throw new UncheckedIOException("rules/" + file + " cannot be read from the jar", damaged);
        }
    }

    private static Set<String> definedIn(List<DrlText> files) {
        RuleFunctions defined = new RuleFunctions(files);
        return Stream.concat(
                        defined.all().stream().map(RuleFunction::name),
                        defined.declared().all().stream().map(FactDeclaration::name))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void supplyIfUsed(Shipped shipped) {
        List<DrlText> naming = texts.entrySet().stream()
                .filter(file -> !RuleFolder.isTable(file.getKey())
                        && shipped.names.stream().anyMatch(file.getValue()::contains))
                .map(file -> new DrlText(file.getKey(), RuleFolder.normal(file.getValue())))
                .toList();
        // the site has moved the file, or written its own
        if (!Collections.disjoint(definedIn(naming), shipped.names)) {
            return;
        }
        for (DrlText file : naming) {
            for (String name : shipped.names) {
                int at = file.find(name, 0, file.text().length());
                if (at >= 0) {
                    texts.put(shipped.file, shipped.text);
                    warnings.add(file.problem(
                                    at,
                                    name + " needs " + shipped.file
                                            + ", which is missing, so Tocsin uses its built-in copy",
                                    "to change or disable its rules, copy the file from a folder that tocsin init has written")
                            .asWarning());
                    return;
                }
            }
        }
    }

    /** The texts of the folder, with the files that it lacks. */
    public Map<String, String> texts() {
        return texts;
    }

    /** One for each file that is supplied. */
    public List<RuleProblem> warnings() {
        return warnings;
    }
}
