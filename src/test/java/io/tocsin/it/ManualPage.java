package io.tocsin.it;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The code blocks on a page of the manual, for tests that run them. */
public final class ManualPage {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```\\w+\n(.*?)^```");

    private final List<String> blocks;
    private final Set<String> used = new HashSet<>();

    /** @param name its path below {@code docs} */
    public ManualPage(String name) throws IOException {
        String text = Files.readString(PackagedJar.PROJECT.resolve("docs").resolve(name));
        blocks = BLOCK.matcher(text).results().map(found -> found.group(1)).toList();
    }

    /** The first block that contains some words. */
    public String block(String words) {
        String found = blocks.stream()
                .filter(block -> block.contains(words))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the page has no block with " + words));
        used.add(found);
        return found;
    }

    /** The blocks that nobody has asked for. */
    public List<String> unused() {
        return blocks.stream().filter(block -> !used.contains(block)).toList();
    }
}
