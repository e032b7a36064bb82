package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.parse.DrlText.Section;
import io.tocsin.model.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.drools.drl.parser.DrlParser;
import org.drools.drl.parser.DroolsParserException;
import org.kie.internal.builder.conf.LanguageLevelOption;

/**
 * The rules and functions in the DRL that the compiler gets, each with a key. Two parts with the same key compile to the same code.
 *
 * <p>A key is the digest of all that a part depends on: its own text, the functions that it uses, and the imports of all files,
 * which Drools shares within a package. Its file and its place there do not count. A rule depends on nothing else, because the
 * checks refuse {@code declare}, {@code global}, {@code query} and {@code extends}. If one of them is ever allowed, it has to
 * become a part of the key.
 */
public final class DrlParts {
    /** Stands in place of a rule's name for a function. No rule can have it, as rule files have no control characters. */
    public static final String FUNCTION = "\0";

    private static final Pattern BEFORE_IMPORT = Pattern.compile("(?=\\bimport\\b)");

    private final List<File> files = new ArrayList<>();

    /** @param rest the text with its functions blank, which leaves a header and rules */
    private record File(DrlText text, DrlText rest, List<Part> parts) {}

    private record Part(String key, Section section, boolean isRule) {}

    /** Splits texts by file name. */
    public DrlParts(Map<String, String> texts) {
        new TreeMap<>(texts).forEach((name, drl) -> {
            DrlText text = new DrlText(name, drl);
            files.add(new File(text, text.withoutFunctions(), new ArrayList<>()));
        });
        RuleFunctions functions =
                new RuleFunctions(files.stream().map(File::text).toList());
        String headers = headers();
        for (File file : files) {
            for (Section rule : file.rest.rules()) {
                file.parts.add(new Part(key(headers, file.rest, rule, functions), rule, true));
            }
            for (Section function : file.text.functions()) {
                file.parts.add(new Part(key(headers, file.text, function, functions), function, false));
            }
        }
    }

    /** The statements of all headers, each once, so that a new file with the usual imports changes no key. */
    private String headers() {
        Set<String> statements = new TreeSet<>();
        for (File file : files) {
            BEFORE_IMPORT
                    .splitAsStream(file.rest.compact(file.rest.sections().get(0)))
                    .map(String::strip)
                    .forEach(one -> statements.add(one.endsWith(";") ? one : one + ";"));
        }
        return String.join("\n", statements);
    }

    private static String key(String headers, DrlText text, Section part, RuleFunctions functions) {
        List<String> all = new ArrayList<>(List.of(headers, uncommented(text, part)));
        functions
                .usedBy(text, part.start(), part.end())
                .forEach(used -> all.add(uncommented(used.text(), used.section())));
        byte[] digest = Sha256.digest().digest(String.join("\0", all).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(digest, 0, 16);
    }

    private static String uncommented(DrlText text, Section part) {
        return text.uncommented()
                .subSequence(part.start(), part.end())
                .toString()
                .strip();
    }

    /** The keys of all parts. Those of the rules are in the order of their files and lines. */
    public List<String> keys() {
        return files.stream()
                .flatMap(file -> file.parts.stream())
                .map(Part::key)
                .toList();
    }

    /** The texts by file name without the rules of other keys. They keep all imports and functions. */
    public Map<String, String> only(Set<String> keys) {
        Map<String, String> texts = new LinkedHashMap<>();
        Set<String> headers = new HashSet<>();
        for (File file : files) {
            List<Section> others = file.parts.stream()
                    .filter(part -> part.isRule && !keys.contains(part.key))
                    .map(Part::section)
                    .toList();
            boolean onlyHeader = others.size() == file.parts.size();
            if (!onlyHeader
                    || headers.add(file.rest.compact(file.rest.sections().get(0)))) {
                StringBuilder kept = new StringBuilder(file.rest.without(others));
                for (Section function : file.text.functions()) {
                    kept.replace(
                            function.start(),
                            function.end(),
                            file.text.text().substring(function.start(), function.end()));
                }
                texts.put(file.text.file(), kept.toString());
            }
        }
        return texts;
    }

    /** The name that Drools gives the rule of each of these keys, which must compile; {@link #FUNCTION} for a function. */
    public Map<String, String> names(Set<String> keys) {
        Map<String, String> names = new TreeMap<>();
        for (File file : files) {
            for (Part part : file.parts) {
                if (keys.contains(part.key)) {
                    names.put(part.key, part.isRule ? name(file.rest, part.section) : FUNCTION);
                }
            }
        }
        return names;
    }

    /** Asks the parser, because a name may have double quotes, single quotes or none, and may contain escapes. */
    private static String name(DrlText text, Section rule) {
        String head = uncommented(text, new Section(rule.start(), text.find("when", rule.start(), rule.end())));
        try {
            return new DrlParser(LanguageLevelOption.DRL6)
                    .parse(false, head + "\nwhen then end")
                    .getRules()
                    .get(0)
                    .getName();
        } catch (DroolsParserException impossible) {
            throw new IllegalStateException("a rule that has been compiled cannot be parsed: " + head, impossible);
        }
    }
}
