package io.tocsin.cli.rules.test;

import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.scenario.Scenario;
import io.tocsin.scenario.ScenarioFault;
import io.tocsin.scenario.ScenarioFile;
import io.tocsin.scenario.ScenarioReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The scenarios to run.
 *
 * @param scenarios the valid ones, with the selected cases
 * @param problems those of the others
 * @param files how many files were read
 * @param wholeFiles whether all cases were selected
 * @param nothing why nothing was selected; null if something was
 */
record ScenarioSelection(
        List<Scenario> scenarios, List<RuleProblem> problems, int files, boolean wholeFiles, String nothing) {
    private static final int MAX_DEPTH = 16;

    /**
     * Reads the scenarios of some paths.
     *
     * @param paths scenario files, or folders of them
     * @param names parts of names, of which a selected case has at least one; empty for all cases
     */
    static ScenarioSelection read(List<Path> paths, List<String> names) throws IOException {
        Set<Path> files = files(paths);
        List<Scenario> scenarios = new ArrayList<>();
        List<RuleProblem> problems = new ArrayList<>();
        List<String> allNames = new ArrayList<>();
        for (Path file : files) {
            try {
                Scenario scenario = ScenarioReader.read(file);
                scenario.cases().forEach(one -> allNames.add(one.name()));
                List<Scenario.Case> selected = scenario.cases().stream()
                        .filter(one -> selected(one.name(), names))
                        .toList();
                if (!selected.isEmpty()) {
                    scenarios.add(scenario.with(selected));
                }
            } catch (ScenarioFault fault) {
                problems.addAll(fault.problems());
            }
        }
        String nothing = null;
        if (files.isEmpty()) {
            nothing = "found no file that ends in " + ScenarioFile.ENDING;
        } else if (scenarios.isEmpty() && problems.isEmpty()) {
            nothing = "no case has \"" + Text.clean(String.join("\" or \"", names)) + "\" in its name"
                    + DidYouMean.of(names.get(0), allNames)
                            .map(near -> "; did you mean \"" + near + "\"?")
                            .orElse("");
        }
        return new ScenarioSelection(scenarios, problems, files.size(), names.isEmpty(), nothing);
    }

    private static boolean selected(String name, List<String> parts) {
        String lower = name.toLowerCase(Locale.ROOT);
        return parts.isEmpty() || parts.stream().anyMatch(part -> lower.contains(part.toLowerCase(Locale.ROOT)));
    }

    /** The scenario files among some paths and below them, each once. */
    static Set<Path> files(List<Path> paths) throws IOException {
        Set<Path> files = new LinkedHashSet<>();
        for (Path path : paths) {
            if (!Files.isDirectory(path)) {
                files.add(path.normalize());
                continue;
            }
            try (Stream<Path> walk = Files.walk(path, MAX_DEPTH, FileVisitOption.FOLLOW_LINKS)) {
                walk.filter(file -> file.toString().endsWith(ScenarioFile.ENDING))
                        .sorted()
                        .forEach(file -> files.add(file.normalize()));
            } catch (UncheckedIOException fault) {
                throw fault.getCause();
            }
        }
        return files;
    }

    /** The rules that scenarios test: the closest folder named {@code rules} above them, else {@code rules}. */
    static Path rulesFolder(List<Path> paths) {
        for (Path path = paths.get(0).toAbsolutePath().normalize(); path != null; path = path.getParent()) {
            if (path.getFileName() != null
                    && path.getFileName().toString().equals("rules")
                    && Files.isDirectory(path)) {
                return relative(path);
            }
        }
        boolean folder = paths.size() == 1 && Files.isDirectory(paths.get(0));
        return folder && !Files.isDirectory(Path.of("rules")) ? paths.get(0) : Path.of("rules");
    }

    /** Relative to the working directory, if it is below. */
    private static Path relative(Path path) {
        Path here = Path.of("").toAbsolutePath();
        return path.startsWith(here) && !path.equals(here) ? here.relativize(path) : path;
    }
}
