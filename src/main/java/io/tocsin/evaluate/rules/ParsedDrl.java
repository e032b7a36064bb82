package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.evaluate.parse.RuleFile;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleFunctions;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.SharedByText;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The DRL files of a folder with their syntax trees, each checked by itself. The edit of one file keeps the others, unless they use one
 * of its functions or declarations.
 */
final class ParsedDrl {
    private static final SharedByText<ParsedDrl> SHARED = new SharedByText<>();

    /** The rules in force may never have been parsed, so this spares the edit after a refused one from parsing all files again. */
    private static SoftReference<ParsedDrl> latestFolder = new SoftReference<>(null);

    private final Map<String, DrlText> written = new TreeMap<>();
    private final Map<String, RuleFile> files = new TreeMap<>();
    private final Map<String, FileSummary> summaries = new TreeMap<>();
    private final RuleFunctions functions;
    private final List<RuleOutline> outlines;
    private final FactGraph graph;

    /** @param former other files, of which those with the same key are taken over; null if there are none */
    private ParsedDrl(Map<String, String> texts, ParsedDrl former, Function<String, FileSummary> checked) {
        texts.forEach((name, text) -> {
            String normal = RuleFolder.normal(text);
            DrlText before = former == null ? null : former.written.get(name);
            written.put(name, before != null && before.text().equals(normal) ? before : new DrlText(name, normal));
        });
        functions = new RuleFunctions(written.values());
        FileKeys keys = new FileKeys(List.copyOf(written.values()), functions);
        written.forEach((name, text) -> {
            FileSummary before = former == null ? null : former.summaries.get(name);
            FileSummary kept =
                    keys.find(name, key -> before != null && before.key().equals(key) ? before : null);
            RuleFile file = kept != null ? former.files.get(name) : RuleFile.parse(text, functions);
            FileSummary known = kept != null ? kept : keys.find(name, checked);
            files.put(name, file);
            summaries.put(name, known != null ? known : FileSummary.of(file, text, functions, keys));
        });
        outlines =
                files.values().stream().flatMap(file -> file.rules().stream()).toList();
        graph = new FactGraph(outlines);
    }

    /**
     * Parses texts by file name, except those that are parsed and still in use.
     *
     * @param checked gives the summary with a {@linkplain FileKeys key}, so that its file need not be checked again; else null
     */
    static ParsedDrl of(Map<String, String> texts, Function<String, FileSummary> checked) {
        ParsedDrl parsed = new ParsedDrl(texts, SHARED.nearest(texts).orElse(null), checked);
        keepIfFolder(parsed);
        return SHARED.add(texts, parsed);
    }

    /** A single rule, such as that of a row, does not displace a folder. */
    private static synchronized void keepIfFolder(ParsedDrl parsed) {
        ParsedDrl kept = latestFolder.get();
        if (kept == null || 2 * parsed.files.size() >= kept.files.size()) {
            latestFolder = new SoftReference<>(parsed);
        }
    }

    Map<String, RuleFile> byName() {
        return files;
    }

    Map<String, FileSummary> summaries() {
        return summaries;
    }

    RuleFunctions functions() {
        return functions;
    }

    /** The rules that can be parsed, by file and line. */
    List<RuleOutline> outlines() {
        return outlines;
    }

    FactGraph graph() {
        return graph;
    }

    /** What the compiler gets of these files, in a folder with these errors. */
    CompilerInput input(List<RuleProblem> errors) {
        return new CompilerInput(files.values(), functions, graph, errors);
    }
}
