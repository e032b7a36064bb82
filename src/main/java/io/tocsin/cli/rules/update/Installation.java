package io.tocsin.cli.rules.update;

import io.tocsin.collect.metrics.Conversion;
import io.tocsin.collect.metrics.ExportersReader;
import io.tocsin.config.SiteConversion;
import io.tocsin.evaluate.parse.RuleFolderListing;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The folders from which one Tocsin reads rules, mappings and runbooks. Files go by the names that they are shipped with, such as
 * {@code rules/threshold/cpu.drl}, wherever their folder is. Methods block.
 */
public final class Installation {
    private final Map<Area, Path> folders = new EnumMap<>(Area.class);
    private final Path config;

    /**
     * Finds the folders as a running Tocsin does. A folder of mappings or runbooks that does not exist is left out, as the shipped
     * files are in force then.
     *
     * @param config the configuration file; null for none
     */
    public Installation(Path rules, Path config) {
        this.config = config;
        folders.put(Area.RULES, rules);
        Path runbooks = besideRules(Area.RUNBOOKS.prefix);
        addIfPresent(Area.RUNBOOKS, Files.isDirectory(runbooks) ? runbooks : Path.of(Area.RUNBOOKS.prefix));
        addIfPresent(Area.MAPPINGS, ExportersReader.folder(config));
    }

    private Installation() {
        this.config = null;
    }

    /** How its scenarios convert scraped samples. */
    Conversion.Loader conversion() {
        return SiteConversion.of(config, Map.of());
    }

    /** The folders below one that is laid out as {@code init} writes it, whatever its configuration says. */
    static Installation below(Path home) {
        Installation site = new Installation();
        site.folders.put(Area.RULES, home.resolve(Area.RULES.prefix));
        site.addIfPresent(Area.MAPPINGS, home.resolve(Area.MAPPINGS.prefix));
        site.addIfPresent(Area.RUNBOOKS, home.resolve(Area.RUNBOOKS.prefix));
        return site;
    }

    /** The areas that it has a folder for. */
    Set<Area> areas() {
        return folders.keySet();
    }

    private void addIfPresent(Area area, Path folder) {
        if (Files.isDirectory(folder)) {
            folders.put(area, folder);
        }
    }

    /** The rules folder. */
    public Path rules() {
        return folders.get(Area.RULES);
    }

    /** A path in the folder that holds the rules folder. */
    public Path besideRules(String name) {
        return rules().resolve("..").resolve(name).normalize();
    }

    /** Where the file of a name belongs. */
    public Path path(String name) {
        Area area = Area.of(name);
        return folders.get(area).resolve(name.substring(area.prefix.length()));
    }

    /** The names of the default files that belong into these folders, whether or not they are there. */
    public List<String> names(DefaultFiles defaults) {
        return defaults.names().stream()
                .filter(name -> folders.containsKey(Area.of(name)))
                .toList();
    }

    /** The texts of those of some files that exist. */
    Map<String, String> read(Collection<String> names) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        for (String name : names) {
            if (!Files.notExists(path(name))) {
                texts.put(name, DefaultFiles.textOf(Files.readAllBytes(path(name))));
            }
        }
        return texts;
    }

    /** Copies all rules, scenarios and mappings, including the user's own, and some further files below a folder. */
    void copyTo(Path target, Collection<String> further) throws IOException {
        Set<String> names = new TreeSet<>(further);
        names.addAll(list(Area.RULES, ".drl", ".csv", ScenarioFile.ENDING));
        names.addAll(list(Area.MAPPINGS, ".yaml"));
        for (String name : names) {
            Files.createDirectories(target.resolve(name).getParent());
            Files.copy(path(name), target.resolve(name));
        }
    }

    private List<String> list(Area area, String... endings) throws IOException {
        if (!folders.containsKey(area)) {
            return List.of();
        }
        RuleFolderListing listing = RuleFolderListing.of(folders.get(area), endings);
        for (RuleProblem problem : listing.problems()) {
            if (!problem.file().equals(RuleFolderListing.UNFINISHED_UPDATE)) {
                throw new IOException(
                        path(area.prefix + problem.file()) + " " + problem.what() + "; " + problem.hint());
            }
        }
        return listing.files().keySet().stream().map(name -> area.prefix + name).toList();
    }
}
