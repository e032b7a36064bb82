package io.tocsin.config;

import io.tocsin.model.Sha256;
import io.tocsin.platform.files.FileText;
import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.SettingPlace;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.platform.settings.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The configuration file as it was read.
 *
 * @param path null if there is none
 * @param keys its keys, which nothing changes; none if it cannot be read
 * @param hash of its content; empty if it cannot be read
 * @param text its content, with the comments; null if that is not known
 */
record ConfigFile(Path path, YamlNode.Mapping keys, String hash, String text) {
    ConfigFile(Path path, YamlNode.Mapping keys, String hash) {
        this(path, keys, hash, null);
    }

    /** Reads the file, and reports why it cannot. */
    static ConfigFile read(Path file, ProblemCollector report) {
        if (file == null) {
            return new ConfigFile(null, new YamlNode.Mapping(SettingPlace.NOWHERE), "");
        }
        // a pipe has its content once
        String hash = Files.isRegularFile(file) ? hash(file) : "";
        String text = Files.isRegularFile(file) ? text(file) : null;
        SettingPlace top = SettingPlace.file(file.toString(), 1, 1);
        YamlNode root = YamlReader.read(
                file,
                (place, path, what, hint) -> report.problem(place, path, hint.isEmpty() ? what : what + "; " + hint));
        if (root instanceof YamlNode.Mapping keys) {
            return new ConfigFile(file, new YamlNode.Mapping(top, keys.entries()), hash, text);
        }
        if (root != null && root.plain() != null) {
            report.problem(root.place(), "", "expected keys such as http: and receivers:");
        } else if (root != null && file.toFile().length() == 0) {
            report.warning(top, "", "is empty, so every setting has its default, and only the log is notified");
        }
        return new ConfigFile(file, new YamlNode.Mapping(top), hash, text);
    }

    private static String text(Path file) {
        try {
            return FileText.decode(YamlReader.bytes(file));
        } catch (IOException reportedWhenParsed) {
            return null;
        }
    }

    /** The hash of the present content of a file, which may be null. */
    static String hash(Path file) {
        try {
            return file == null ? "" : Sha256.hex(YamlReader.bytes(file));
        } catch (IOException unreadable) {
            return "";
        }
    }

    /** A copy of keys whose sections can be changed. */
    static YamlNode.Mapping copy(YamlNode.Mapping keys) {
        Map<String, YamlNode.Entry> entries = new LinkedHashMap<>(keys.entries());
        entries.replaceAll((name, entry) ->
                entry.value() instanceof YamlNode.Mapping below ? new YamlNode.Entry(entry.key(), copy(below)) : entry);
        return new YamlNode.Mapping(keys.place(), entries);
    }
}
