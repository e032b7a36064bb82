package io.tocsin.cli.rules.update;

import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.model.Sha256;
import io.tocsin.platform.files.FileText;
import io.tocsin.platform.settings.ShippedFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The default files of this build, and those of earlier releases. Releases are numbered from 1 in their order, and this
 * build is the last.
 */
public final class DefaultFiles {
    /** Stands for the release of a text that none has shipped. */
    static final int NO_RELEASE = 0;

    /** What the user calls this build when naming a base. */
    private static final String THIS_BUILD = "current";

    private final List<String> releases = new ArrayList<>();
    private final Map<String, String> texts;
    private final Map<String, String> hashes = new HashMap<>();
    private final Function<String, List<String>> releasedTexts;

    /** By name and hash, the first release that had this version; the oldest version first. */
    private final Map<String, Map<String, Integer>> versions = new TreeMap<>();

    /**
     * @param released lines of the form {@code RELEASE HASH NAME}, the oldest release first
     * @param releasedTexts by the name of a file, its released versions in the same order
     */
    DefaultFiles(List<String> released, Function<String, List<String>> releasedTexts, Map<String, String> texts) {
        this.releasedTexts = releasedTexts;
        this.texts = texts;
        for (String line : released) {
            String[] words = line.split(" ", 3);
            if (!releases.contains(words[0])) {
                releases.add(words[0]);
            }
            add(words[2], words[1], releases.size());
        }
        releases.add(THIS_BUILD);
        texts.forEach((name, text) -> hashes.put(name, hash(text)));
        hashes.forEach((name, hash) -> add(name, hash, releases.size()));
    }

    /**
     * Reads them from the program. Blocks.
     *
     * @throws IOException if the program's own file cannot be read
     */
    public static DefaultFiles shipped() throws IOException {
        Map<String, String> texts = new TreeMap<>();
        for (Area area : Area.values()) {
            ShippedFiles.read(area.prefix).forEach((name, bytes) -> texts.put(name, textOf(bytes)));
        }
        return new DefaultFiles(ShippedFiles.released(), new ReleasedTexts()::of, texts);
    }

    private void add(String name, String hash, int release) {
        versions.computeIfAbsent(name, any -> new LinkedHashMap<>()).putIfAbsent(hash, release);
    }

    /** Line ends and a byte order mark are no edit, as git and editors change them unasked. */
    static String textOf(byte[] file) {
        return RuleFolder.normal(FileText.beginning(file));
    }

    static String hash(String text) {
        return Sha256.hex(text).substring(0, 16);
    }

    /** The {@link #hash(String)} of a text under a name, which is known already if the file is as shipped. */
    String hash(String name, String text) {
        return text.equals(texts.get(name)) ? hashes.get(name) : hash(text);
    }

    /** The names that any release has shipped, such as {@code rules/threshold/cpu.drl}; sorted. */
    Set<String> names() {
        return versions.keySet();
    }

    /** The text of a file in this build; null if it has no such file. */
    public String text(String name) {
        return texts.get(name);
    }

    /** The text of one of the {@link #versions} of a file. Blocks. */
    String text(String name, String version) {
        return Stream.concat(Stream.ofNullable(text(name)), releasedTexts.apply(name).stream())
                .filter(text -> hash(text).equals(version))
                .findFirst()
                .orElseThrow();
    }

    /** The hashes of the texts that a file has had, the oldest first. */
    List<String> versions(String name) {
        return List.copyOf(versions.get(name).keySet());
    }

    /** The version of a file in a release, or its last one if it was removed before; null if the file is newer than the release. */
    String versionIn(String name, int release) {
        if (release == releases.size() && text(name) != null) {
            return hashes.get(name);
        }
        return versions(name).stream()
                .filter(version -> releaseOf(name, version) <= release)
                .reduce((older, newer) -> newer)
                .orElse(null);
    }

    /** The names of the releases in their order, such as {@code 9ca00f9b}; the last stands for this build. */
    public List<String> releases() {
        return List.copyOf(releases);
    }

    /**
     * The version of a file in one of the {@link #releases}; null if it had no such file, or is no release.
     *
     * @param release its name, or the seven characters of it that {@code --version} prints
     */
    public String versionIn(String name, String release) {
        List<String> shortNames = releases.stream()
                .map(one -> one.replaceFirst("^(.{7}).+", "$1"))
                .toList();
        return versionIn(name, Math.max(releases.indexOf(release), shortNames.indexOf(release)) + 1);
    }

    /** The name of the first release that had a version of a file. */
    public String releaseName(String name, String version) {
        return releases.get(releaseOf(name, version) - 1);
    }

    /** The first release that had a file of this name. */
    int firstRelease(String name) {
        return Collections.min(versions.get(name).values());
    }

    /** The first release that had a file with this {@link #hash}, or {@link #NO_RELEASE}. */
    int releaseOf(String name, String hash) {
        return versions.getOrDefault(name, Map.of()).getOrDefault(hash, NO_RELEASE);
    }
}
