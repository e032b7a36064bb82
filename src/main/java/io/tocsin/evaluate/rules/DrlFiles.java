package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.cache.CacheFolder;
import io.tocsin.evaluate.cache.RuleCache;
import io.tocsin.evaluate.cache.TextDigest;
import io.tocsin.evaluate.parse.DeclaredTypes;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.SharedByText;
import io.tocsin.platform.binary.RecordCodec;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The DRL files of a folder. Their {@link DrlSummary} is taken from the jar or the cache if one of these has it, and then no file is parsed
 * until somebody asks for a syntax tree. Nothing here depends on a table, so the edit of a table keeps it. Thread-safe.
 */
public final class DrlFiles {
    private static final SharedByText<DrlFiles> SHARED = new SharedByText<>();
    private static final String SUFFIX = ".checked";

    /** Fewer characters, such as those of one pattern, are parsed in a moment, and would only crowd the cache. */
    private static final int LEAST_CACHED = 20_000;

    private final Map<String, String> texts;
    private final String key;
    private final DrlSummary summary;
    private final DeclaredTypes declared;

    /** Null until asked for. */
    private ParsedDrl parsed;

    /** @param cache null for none */
    DrlFiles(Map<String, String> texts, CacheFolder cache) {
        this.texts = texts;
        this.key = TextDigest.of(texts);
        boolean large = texts.values().stream().mapToLong(String::length).sum() >= LEAST_CACHED;
        Optional<CacheFolder> folder = Optional.ofNullable(large ? cache : null);
        ShippedSummary shipped = large ? ShippedSummary.read() : ShippedSummary.NONE;
        summary = shipped.ofFiles(key)
                .or(() -> folder.flatMap(one -> one.read(key, SUFFIX, DrlSummary.class)))
                .orElseGet(() -> check(shipped::file, folder));
        // the compiler and compiled rules need their classes
        declared = parsed != null ? parsed.functions().declared() : declarations(texts);
    }

    /** The DRL files among some texts by file name; they are not read again while others use the same. */
    static DrlFiles among(Map<String, String> texts) {
        Map<String, String> drl = new TreeMap<>(texts);
        drl.keySet().removeIf(RuleFolder::isTable);
        return SHARED.find(drl)
                .orElseGet(() ->
                        SHARED.add(drl, new DrlFiles(drl, RuleCache.folder().orElse(null))));
    }

    private DrlSummary check(Function<String, FileSummary> checked, Optional<CacheFolder> folder) {
        parsed = ParsedDrl.of(texts, checked);
        DrlSummary made = DrlSummary.of(parsed);
        if (made.compilable() != null) {
            folder.ifPresent(one -> one.write(key, SUFFIX, RecordCodec.encode(made)));
        }
        return made;
    }

    private static DeclaredTypes declarations(Map<String, String> texts) {
        return new DeclaredTypes(texts.entrySet().stream()
                .filter(file -> file.getValue().contains("declare"))
                .map(file -> new DrlText(file.getKey(), RuleFolder.normal(file.getValue())))
                .toList());
    }

    /** Identifies the names and texts. */
    String key() {
        return key;
    }

    DrlSummary summary() {
        return summary;
    }

    DeclaredTypes declared() {
        return declared;
    }

    /** The syntax trees. Blocks for seconds at the first call, so no lane may ask for them. */
    synchronized ParsedDrl parsed() {
        if (parsed == null) {
            parsed = ParsedDrl.of(texts, summary.filesByKey()::get);
        }
        return parsed;
    }

    /** Whether the files had to be parsed. */
    synchronized boolean isParsed() {
        return parsed != null;
    }
}
