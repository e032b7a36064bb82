package io.tocsin.config;

import io.tocsin.platform.settings.Key;
import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.SettingPlace;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.platform.settings.YamlReader;
import java.util.Map;

/** Loads a configuration that is not written yet, so that a command can check its edit first. */
public final class ConfigDraft {
    private ConfigDraft() {}

    /**
     * The configuration that a source would give if its file had another content. Its settings have no origin.
     *
     * @param secrets the contents of files that are not written yet either, by the names that keys such as {@code url_file} have
     * @throws ConfigProblems with every problem
     */
    public static LoadedConfig load(ConfigSource source, byte[] content, Map<String, String> secrets)
            throws ConfigProblems {
        ProblemCollector report = new ProblemCollector();
        YamlNode root = YamlReader.read(
                source.file().toString(), content, (place, path, what, hint) -> report.problem(place, path, what));
        YamlNode.Mapping keys = root instanceof YamlNode.Mapping mapping
                ? withSecrets(mapping, secrets)
                : new YamlNode.Mapping(SettingPlace.NOWHERE);
        return ConfigLoader.read(source, ConfigLoader.tree(source, keys, report), report);
    }

    /** Replaces {@code url_file: secrets/ntfy-url} by {@code url} with the secret. */
    private static YamlNode.Mapping withSecrets(YamlNode.Mapping keys, Map<String, String> secrets) {
        YamlNode.Mapping copy = new YamlNode.Mapping(keys.place());
        keys.entries().forEach((key, entry) -> {
            if (entry.value() instanceof YamlNode.Mapping below) {
                copy.entries().put(key, new YamlNode.Entry(entry.key(), withSecrets(below, secrets)));
            } else if (key.endsWith(Key.FILE)
                    && entry.value().plain() instanceof String file
                    && secrets.containsKey(file)) {
                YamlNode secret = new YamlNode.Scalar(entry.value().place(), secrets.get(file), secrets.get(file));
                String plainKey = key.substring(0, key.length() - Key.FILE.length());
                copy.entries().put(plainKey, new YamlNode.Entry(entry.key(), secret));
            } else {
                copy.entries().put(key, entry);
            }
        });
        return copy;
    }
}
