package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.cache.TextDigest;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a module was compiled from, which tells whether it is of use without loading it.
 *
 * @param fingerprints those of its {@linkplain CompilerFiles files}
 */
record ModuleIndex(Set<String> fingerprints) {
    /** The index of a module with the named files. */
    static ModuleIndex of(CompilerFiles files, Collection<String> names) {
        return new ModuleIndex(names.stream().map(files::fingerprint).collect(Collectors.toSet()));
    }

    /** Reads a {@link #text}. */
    static ModuleIndex parse(String text) {
        return new ModuleIndex(text.lines().collect(Collectors.toSet()));
    }

    /** A line for each fingerprint. Equal indexes have the same text. */
    String text() {
        return String.join("\n", new TreeSet<>(fingerprints));
    }

    /** Identifies the module: 32 hex digits. */
    String digest() {
        return TextDigest.of(Map.of("", text())).substring(0, 32);
    }

    /** Those of the named files whose rules the module has. */
    Set<String> among(CompilerFiles files, Collection<String> names) {
        return names.stream()
                .filter(name -> fingerprints.contains(files.fingerprint(name)))
                .collect(Collectors.toSet());
    }
}
