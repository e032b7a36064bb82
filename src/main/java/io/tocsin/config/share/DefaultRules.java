package io.tocsin.config.share;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells default files from those that a site has written or edited.
 *
 * @param versions each as {@code HASH rules/NAME}
 */
public record DefaultRules(Set<String> versions) {
    /** @param released as {@link ShippedFiles#released} returns them */
    public static DefaultRules of(RuleTree ofThisBuild, List<String> released) {
        Set<String> versions = new HashSet<>();
        released.forEach(line -> versions.add(line.substring(line.indexOf(' ') + 1)));
        ofThisBuild.hashes().forEach((name, hash) -> versions.add(version(name, hash)));
        return new DefaultRules(Set.copyOf(versions));
    }

    /** Whether any release has shipped a file with this {@linkplain RuleTree#hashes hash}. */
    boolean has(String name, String hash) {
        return versions.contains(version(name, hash));
    }

    private static String version(String name, String hash) {
        return hash + " rules/" + name;
    }
}
