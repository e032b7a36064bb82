package io.tocsin.config;

import io.tocsin.collect.metrics.ExportersReader;
import io.tocsin.platform.settings.YamlNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What {@link Settings} were read from, so that it can be read again and compared. Any two are equal, since the same settings may be
 * in different files. Its methods block.
 */
public final class ConfigOrigin {
    /** Of settings that were not read; they cannot be reloaded. */
    public static final ConfigOrigin NONE = new ConfigOrigin(null, null, null, null, null, List.of());

    private static final List<String> LINK = List.of("http", "link");

    private final ConfigSource source;
    private final String fileHash;
    private final YamlNode.Mapping tree;
    private final WrittenValues inForce;
    private final LastInForce copy;
    private final List<String> leftOut;

    /**
     * Settings that have been read again.
     *
     * @param settings as they are in force after the reload: keys that need a restart are as before
     * @param differences from the settings in force; those that need a restart, from the settings of the start
     * @param warnings settings that are allowed but probably not intended
     * @param namedFiles the files with secrets and templates that it names
     * @param emptied whether the file has no keys any more
     */
    public record Reloaded(
            Settings settings,
            List<ConfigDifference> differences,
            List<ConfigProblem> warnings,
            List<Path> namedFiles,
            boolean emptied) {}

    /**
     * @param fileHash of the file's content; null if the settings are those of the copy
     * @param tree the keys in force, of all sources
     * @param copy the file as a start after a refused edit takes it
     * @param leftOut the parts that the start has left out, as dotted keys
     */
    ConfigOrigin(
            ConfigSource source,
            String fileHash,
            YamlNode.Mapping tree,
            WrittenValues inForce,
            LastInForce copy,
            List<String> leftOut) {
        this.source = source;
        this.fileHash = fileHash;
        this.tree = tree;
        this.inForce = inForce;
        this.copy = copy;
        this.leftOut = List.copyOf(leftOut);
    }

    ConfigSource source() {
        return source;
    }

    /** The configuration file, which may be missing; null for none. */
    public Path file() {
        return source.file();
    }

    /** Whether the settings were read, and not from a pipe, which has its content once. */
    public boolean canBeReloaded() {
        return this != NONE && !source.isPipe();
    }

    /** Whether the settings are those last in force, as the file was refused before the start. */
    public boolean isCopy() {
        return this != NONE && fileHash == null;
    }

    /** The content of the configuration file when it had these settings, with the secrets that are written in it. */
    public String fileText() {
        return copy.text();
    }

    /** Those lines of {@link Settings#mistakes} that name the parts which the start has left out. */
    public List<String> leftOut() {
        return ConfigLoader.leftOut(leftOut);
    }

    /** Whether the start has left out a part such as {@code receivers.ops} for a mistake, alone or with its section. */
    public boolean hasLeftOut(String key) {
        return leftOut.stream().anyMatch(part -> (key + ".").startsWith(part + "."));
    }

    /** Whether the start has left out a section such as {@code collect}, or anything in it, for a mistake. */
    public boolean hasLeftOutAnyOf(String section) {
        return leftOut.stream().anyMatch(part -> (part + ".").startsWith(section + "."));
    }

    /** Whether the file has another content than the settings were read from. */
    public boolean isOutdated() {
        return !ConfigFile.hash(source.present()).equals(fileHash);
    }

    /** The files with secrets and templates that these settings name. */
    public List<Path> namedFiles() {
        return inForce.shown().entrySet().stream()
                .map(value -> namedFile(value.getKey(), value.getValue()))
                .filter(Objects::nonNull)
                .toList();
    }

    /** The same of any values. */
    public static List<Path> namedFiles(List<LoadedConfig.Value> values) {
        return values.stream()
                .map(value -> namedFile(value.key(), value.shown()))
                .filter(Objects::nonNull)
                .toList();
    }

    private static Path namedFile(String key, String value) {
        try {
            return WrittenValues.namesWatchedFile(key) && !value.isEmpty() ? Path.of(value) : null;
        } catch (InvalidPathException none) {
            return null;
        }
    }

    /** The configuration file and the present mappings of exporters, by their names for people. */
    public SortedMap<String, Path> ownFiles() {
        SortedMap<String, Path> files = new TreeMap<>();
        if (source.file() != null) {
            files.put(source.file().toString(), source.file());
        }
        File[] mappings =
                ExportersReader.folder(source.file()).toFile().listFiles((any, name) -> name.endsWith(".yaml"));
        for (File mapping : mappings == null ? new File[0] : mappings) {
            files.put(mapping.toString(), mapping.toPath());
        }
        return files;
    }

    /**
     * Reads the configuration as it is now, with the options and the environment of the start.
     *
     * @throws ConfigProblems with every mistake, also in keys that need a restart
     */
    public Reloaded reload() throws ConfigProblems {
        LoadedConfig whole = ConfigLoader.load(source);
        ConfigOrigin next = whole.settings().origin();
        // a link to https would lead to a port without TLS until the restart, so it waits with http.tls
        boolean linkWaits = !Objects.equals(tls(tree), tls(next.tree));
        Predicate<List<String>> reloads = path -> ReloadableKeys.includes(path) && !(linkWaits && path.equals(LINK));
        List<ConfigDifference> differences = inForce.differences(next.inForce, reloads);
        YamlNode.Mapping merged = ConfigFile.copy(tree);
        ReloadableKeys.sections().stream().filter(reloads).forEach(section -> replace(merged, next.tree, section));
        // defaults follow keys that need a restart, such as links the port
        LoadedConfig effective = differences.stream().anyMatch(ConfigDifference::needsRestart)
                ? ConfigLoader.read(source, merged)
                : whole;
        ConfigOrigin origin = new ConfigOrigin(
                next.source,
                next.fileHash,
                merged,
                inForce.reloaded(next.inForce, effective.values(), reloads),
                next.copy,
                List.of());
        return new Reloaded(
                effective.settings().with(origin),
                differences,
                whole.warnings(),
                next.namedFiles(),
                next.copy.isEmpty() && !copy.isEmpty());
    }

    /** The section {@code http.tls} as it is written; null if there is none. */
    private static Object tls(YamlNode.Mapping tree) {
        return section(tree, "http").plain().get("tls");
    }

    /** Replaces a section of one tree by that of another. */
    private static void replace(YamlNode.Mapping tree, YamlNode.Mapping from, List<String> section) {
        String name = section.get(0);
        if (section.size() > 1) {
            YamlNode.Mapping below = section(tree, name);
            tree.entries().put(name, new YamlNode.Entry(tree.place(name), below));
            replace(below, section(from, name), section.subList(1, section.size()));
        } else if (from.entries().containsKey(name)) {
            tree.entries().put(name, ConfigFile.copy(from).entries().get(name));
        } else {
            tree.entries().remove(name);
        }
    }

    private static YamlNode.Mapping section(YamlNode.Mapping tree, String name) {
        return tree.get(name) instanceof YamlNode.Mapping below ? below : new YamlNode.Mapping(tree.place());
    }

    /** The file in the data folder whose content a start takes in the place of a refused configuration file. */
    public Path copyFile() {
        return new CopyFile(source.data()).place();
    }

    /**
     * These settings as the content of {@link #copyFile}, with the secrets that are written in the configuration file.
     *
     * @param valid whether the refused file has no mistakes, so that a start cannot tell by itself
     */
    public String copy(boolean valid) {
        return copy.document(source, valid ? ConfigFile.hash(source.file()) : "");
    }

    /**
     * Saves these settings for a start that finds the file still refused: in {@link #copyFile}, or in a folder for temporary files
     * if that cannot be written. Only this user can read the copy.
     *
     * @param valid as for {@link #copy}
     * @throws IOException if it cannot be written anywhere
     */
    public void keepCopy(boolean valid) throws IOException {
        new CopyFile(source.data()).write(copy(valid));
    }

    /** Deletes what {@link #keepCopy} has saved, also in an earlier process, so that the next start takes the file. */
    public void deleteCopy() throws IOException {
        new CopyFile(source.data()).delete();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ConfigOrigin;
    }

    @Override
    public int hashCode() {
        return 0;
    }

    @Override
    public String toString() {
        return "origin";
    }
}
