package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.cache.TextDigest;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.RuleFunction;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.drools.util.StringUtils;

/**
 * The texts of a compilation, with what each file takes from the others. Files share their imports and functions, so the
 * <em>fingerprint</em> of a file covers its text, each import and function whose name it mentions, and those that these mention
 * in turn. Files with the same fingerprint compile to the same rules, whatever is compiled with them.
 */
final class CompilerFiles {
    private static final String SHARED = "(shared)";
    private static final String WILDCARD = "*";
    private static final Pattern WORD = Pattern.compile("\\p{javaJavaIdentifierPart}++");
    private static final Pattern IMPORT = Pattern.compile(
            "(?<![\\w$.])import\\s++(?:(?:static|function)\\s++)?+(?:[\\w$]++\\s*+\\.\\s*+)++([\\w$]++|\\*)");
    private static final Pattern RULE_NAME =
            Pattern.compile("rule\\s*+(?:\"[^\"]*+\"|'[^']*+'|(\\p{javaJavaIdentifierPart}++))");

    private final Map<String, DrlText> files = new TreeMap<>();
    private final Set<String> imports = new TreeSet<>();
    private final List<RuleFunction> functions;

    /** The imports and functions, by the name that they give a meaning. */
    private final Map<String, Set<String>> definitions = new HashMap<>();

    private final Map<String, String> fingerprints = new HashMap<>();

    /** Of DRL by file name. */
    CompilerFiles(Map<String, String> texts) {
        texts.forEach((name, text) -> files.put(name, new DrlText(name, text)));
        for (DrlText file : files.values()) {
            IMPORT.matcher(file.code()).results().forEach(found -> {
                imports.add(found.group());
                define(found.group(1), found.group());
            });
        }
        functions = files.values().stream()
                .flatMap(file -> RuleFunction.in(file).stream())
                .toList();
        functions.forEach(function -> define(function.name(), function.written()));
        files.forEach((name, file) -> fingerprints.put(name, fingerprint(file)));
    }

    private void define(String name, String definition) {
        definitions.computeIfAbsent(name, any -> new HashSet<>()).add(definition);
    }

    private String fingerprint(DrlText file) {
        Set<String> used = new TreeSet<>(definitions.getOrDefault(WILDCARD, Set.of()));
        Deque<CharSequence> unread = new ArrayDeque<>(List.of(file.code()));
        while (!unread.isEmpty()) {
            WORD.matcher(unread.poll())
                    .results()
                    .map(MatchResult::group)
                    .filter(definitions::containsKey)
                    .flatMap(word -> definitions.get(word).stream())
                    .filter(used::add)
                    .forEach(unread::add);
        }
        return TextDigest.of(Map.of(file.text(), String.join("\n", used)));
    }

    String fingerprint(String file) {
        return fingerprints.get(file);
    }

    /** The names of the DRL files, sorted. */
    Set<String> names() {
        return files.keySet();
    }

    /** The names of the rules of a file, in the order written. Misses a rule that does not begin its line. */
    List<String> rules(String file) {
        DrlText text = files.get(file);
        return text.rules().stream()
                .map(rule -> RULE_NAME.matcher(text.code()).region(rule.start(), rule.end()))
                .filter(Matcher::lookingAt)
                .map(name -> name.group(1) != null ? name.group(1) : unquoted(text, name))
                .toList();
    }

    private static String unquoted(DrlText text, MatchResult name) {
        int quote = text.skipSpaces(name.start() + "rule".length(), name.end());
        return StringUtils.unescapeJava(text.text().substring(quote + 1, name.end() - 1));
    }

    /** The DRL of some files by name, and a further text with the imports and functions of the others. */
    Map<String, String> only(Collection<String> names) {
        Map<String, String> texts = new TreeMap<>();
        names.forEach(name -> texts.put(name, files.get(name).text()));
        if (texts.size() < files.size()) {
            String header = imports.stream().map(one -> one + ";\n").collect(Collectors.joining());
            String others = functions.stream()
                    .filter(function -> !names.contains(function.text().file()))
                    .map(RuleFunction::written)
                    .collect(Collectors.joining("\n"));
            texts.put(SHARED, "package rules;\n" + header + others);
        }
        return texts;
    }
}
