package io.tocsin.evaluate.parse;

import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The text of a rule file and positions in it. {@link #code} and {@link #uncommented} are the same text with parts replaced by
 * spaces, so that an offset means the same character in all three. The annotations of rules count as comments, and so do
 * the calls by which a finding {@linkplain KeepingRules says when it ends}.
 */
public final class DrlText {
    private static final Pattern RULE = Pattern.compile("(?m)^[ \\t]*rule\\b");
    private static final Pattern FUNCTION = Pattern.compile("(?m)(?:^|(?<=[;}]))[ \\t]*+(function)\\s++(?=[A-Za-z_])");
    private static final Pattern DECLARE =
            Pattern.compile("(?m)(?:^|(?<=[;}]))[ \\t]*+(declare)(?![\\w$])(?!\\s*+[(:.,)=<>!])");
    private static final Pattern ANNOTATION = Pattern.compile("@[A-Za-z_][\\w.]*+([ \\t]*+\\()?");
    private static final Pattern ENDING = Pattern.compile("\\.(?:staysWhile\\s*+\\(|clear\\s*+\\((?!\\s*+\\)))");
    private static final Pattern WORD = Pattern.compile("[\\w$]++(?:-[\\w$]++)*+|\\S");

    private final String file;
    private final String text;
    private final StringBuilder code;
    private final StringBuilder uncommented;
    private final int[] lineStarts;
    private final List<Section> sections;
    private final TreeMap<Integer, RuleProblem> problems = new TreeMap<>();
    private final List<Section> annotations = new ArrayList<>();
    private final List<Section> endings = new ArrayList<>();
    /** For each line that Tocsin has {@linkplain #appended appended}, the line that it stands for. */
    private final List<Origin> origins;
    /** While the text is read: whether the offset lies between {@code rule} and {@code when}. */
    private boolean inAttributes;

    /** A part of the file, from the first character up to the one before {@code end}. */
    public record Section(int start, int end) {}

    /**
     * The place in the file that an appended line stands for.
     *
     * @param shift how many columns further to the right its code stands there
     * @param rule the name of the rule that it is made of
     */
    record Origin(int line, int shift, String rule) {}

    public DrlText(String file, String text) {
        this(file, text, List.of());
    }

    private DrlText(String file, String text, List<Origin> origins) {
        this.origins = origins;
        this.file = file;
        this.text = text;
        this.code = new StringBuilder(text);
        this.uncommented = new StringBuilder(text);
        this.lineStarts = lineStarts(text);
        findInvisibleCharacters();
        int at = 0;
        while (at < text.length()) {
            at = next(at);
        }
        this.sections = findSections();
        if (text.contains(".staysWhile") || text.contains(".clear")) {
            rules().forEach(this::maskEndings);
        }
    }

    private void maskEndings(Section rule) {
        int at = find("then", rule.start(), rule.end());
        Matcher call = ENDING.matcher(code);
        while (at >= 0 && call.region(at, rule.end()).find()) {
            int close = closing(call.end() - 1, rule.end());
            if (close == rule.end()) {
                return;
            }
            endings.add(new Section(call.start(), close + 1));
            at = maskComment(call.start(), close + 1);
        }
    }

    /** The calls by which the findings of a rule say when they end, each from its dot. */
    List<Section> endings(Section rule) {
        return endings.stream()
                .filter(one -> one.start() >= rule.start() && one.start() < rule.end())
                .toList();
    }

    /**
     * The same file with more lines, whose problems are reported elsewhere.
     *
     * @param lines each after a line end
     * @param theirOrigins for each of them, the line that it stands for
     */
    DrlText appended(String lines, List<Origin> theirOrigins) {
        return new DrlText(file, text + lines, List.copyOf(theirOrigins));
    }

    /** Whether a section begins in an {@linkplain #appended appended} line. */
    boolean isAppended(Section section) {
        return line(section.start()) > lineStarts.length - origins.size();
    }

    /** The line of the file that a line of this text stands for: itself, unless it is {@linkplain #appended appended}. */
    int origin(int line) {
        return originOf(line).line();
    }

    /** The name of the rule that an {@linkplain #appended appended} line is made of; null for any other line. */
    String madeOf(int line) {
        return originOf(line).rule();
    }

    private Origin originOf(int line) {
        int index = line - 1 - (lineStarts.length - origins.size());
        return index < 0 ? new Origin(line, 0, null) : origins.get(Math.min(index, origins.size() - 1));
    }

    private static int[] lineStarts(String text) {
        List<Integer> starts = new ArrayList<>(List.of(0));
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) {
            starts.add(end + 1);
        }
        return starts.stream().mapToInt(Integer::intValue).toArray();
    }

    private void findInvisibleCharacters() {
        if (Text.isClean(text.replace('\n', ' ').replace('\t', ' '))) {
            return;
        }
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            String character = Character.toString(text.codePointAt(i));
            if (!"\n\t".contains(character) && !Text.isClean(character)) {
                String what = "the character " + Text.clean(character) + " is not allowed in a rule file";
                problems.put(i, problem(i, what, "remove it"));
            }
        }
    }

    /** Masks the comment or text that begins at an offset; returns where to go on. */
    private int next(int at) {
        char c = text.charAt(at);
        if (c == '"' || c == '\'') {
            return maskQuoted(at, c);
        }
        if (c == '/' && text.startsWith("//", at)) {
            int end = text.indexOf('\n', at);
            return maskComment(at, end < 0 ? text.length() : end);
        }
        if (c == '/' && text.startsWith("/*", at)) {
            int close = text.indexOf("*/", at + 2);
            if (close < 0) {
                problems.put(at, problem(at, "the comment is not closed", "write */ at its end"));
            }
            return maskComment(at, close < 0 ? text.length() : close + 2);
        }
        if (c == '@' && inAttributes) {
            return maskAnnotation(at);
        }
        if (c == 'r' && isWord("rule", at) && beginsLine(at)) {
            inAttributes = true;
        } else if (c == 'w' && isWord("when", at)) {
            inAttributes = false;
        }
        findUnicodeEscape(at, c);
        return at + 1;
    }

    private boolean isWord(String word, int at) {
        int end = at + word.length();
        return text.startsWith(word, at)
                && (at == 0 || !Character.isJavaIdentifierPart(text.charAt(at - 1)))
                && (end == text.length() || !Character.isJavaIdentifierPart(text.charAt(end)));
    }

    private boolean beginsLine(int at) {
        return skipSpaces(lineStarts[line(at) - 1], at) == at;
    }

    /** The value of an annotation may be text without quotes, as in {@code @author(Pat O'Brien)}. */
    private int maskAnnotation(int from) {
        Matcher name = ANNOTATION.matcher(text).region(from, text.length());
        if (!name.lookingAt()) {
            return from + 1;
        }
        int to = name.end();
        boolean quoted = false;
        for (int depth = name.group(1) == null ? 0 : 1; depth > 0; to++) {
            if (to >= text.length()) {
                problems.put(from, problem(from, "the annotation is not closed", "write ) at its end"));
                return name.end();
            }
            char c = text.charAt(to);
            quoted = c == '"' ? !quoted : quoted && c != '\n';
            to += quoted && c == '\\' ? 1 : 0;
            depth += quoted ? 0 : c == '(' ? 1 : c == ')' ? -1 : 0;
        }
        annotations.add(new Section(from, to));
        return maskComment(from, to);
    }

    private int maskComment(int from, int to) {
        mask(uncommented, from, to);
        return mask(code, from, to);
    }

    private int maskQuoted(int from, char quote) {
        int to = from + 1;
        while (to < text.length() && text.charAt(to) != quote && text.charAt(to) != '\n') {
            findUnicodeEscape(to, text.charAt(to));
            to += text.charAt(to) == '\\' ? 2 : 1;
        }
        if (to >= text.length() || text.charAt(to) == '\n') {
            problems.put(from, problem(from, "the text is not closed on its line", "write " + quote + " at its end"));
            return mask(code, from, Math.min(to, text.length()));
        }
        return mask(code, from + 1, to) + 1;
    }

    /** The compiler decodes Unicode escapes before it parses, so that a hidden quote could end a text. */
    private void findUnicodeEscape(int at, char c) {
        if (c == '\\' && text.startsWith("\\u", at)) {
            String found = text.substring(at, Math.min(text.length(), at + 6));
            problems.put(at, problem(at, "an escaped character: " + found, "write the character itself"));
        }
    }

    private int mask(StringBuilder masked, int from, int to) {
        for (int i = from; i < to; i++) {
            if (text.charAt(i) != '\n') {
                masked.setCharAt(i, ' ');
            }
        }
        return to;
    }

    /** The first unclosed text or comment, or forbidden character, of a section; null if there is none. */
    public RuleProblem lexicalError(Section section) {
        return problems.subMap(section.start(), Math.max(section.start(), section.end())).values().stream()
                .findFirst()
                .orElse(null);
    }

    /** The name of the file. */
    public String file() {
        return file;
    }

    /** The text as written. */
    public String text() {
        return text;
    }

    /** The text with comments and the insides of quotes blank. */
    public CharSequence code() {
        return code;
    }

    /** A part of the {@linkplain #code() code}. */
    String code(Section part) {
        return code.substring(part.start(), part.end());
    }

    /** A part on one line, without comments and with single spaces outside strings. */
    public String compact(Section part) {
        StringBuilder line = new StringBuilder();
        boolean quoted = false;
        for (int i = skipSpaces(part.start(), part.end()); i < part.end(); i++) {
            char c = uncommented.charAt(i);
            quoted ^= code.charAt(i) == '"' || code.charAt(i) == '\'';
            if (quoted || !Character.isWhitespace(c)) {
                line.append(c);
            } else if (!Character.isWhitespace(code.charAt(i - 1))) {
                line.append(' ');
            }
        }
        return line.toString().stripTrailing();
    }

    /** The text with comments blank. */
    public CharSequence uncommented() {
        return uncommented;
    }

    /** The header of the file, then each rule with all that follows it up to the next one. */
    public List<Section> sections() {
        return sections;
    }

    private List<Section> findSections() {
        List<Section> sections = new ArrayList<>();
        Matcher rule = RULE.matcher(code);
        int start = 0;
        while (rule.find()) {
            int next = rule.end() - "rule".length();
            sections.add(new Section(start, next));
            start = next;
        }
        sections.add(new Section(start, text.length()));
        return List.copyOf(sections);
    }

    /** The sections of the rules. */
    public List<Section> rules() {
        return sections().subList(1, sections().size());
    }

    /** The annotations of a rule, each from its {@code @}. */
    List<Section> annotations(Section rule) {
        return annotations.stream()
                .filter(one -> one.start() >= rule.start() && one.start() < rule.end())
                .toList();
    }

    /** The functions. One whose body is not closed ends where the next function or rule begins. */
    public List<Section> functions() {
        List<Section> functions = new ArrayList<>();
        for (Section section : text.contains("function") ? sections : List.<Section>of()) {
            List<Integer> starts = FUNCTION.matcher(code)
                    .region(section.start(), section.end())
                    .results()
                    .map(found -> found.start(1))
                    .toList();
            for (int i = 0; i < starts.size(); i++) {
                int next = i + 1 < starts.size() ? starts.get(i + 1) : section.end();
                int open = code.indexOf("{", starts.get(i));
                int end = open < 0 || open >= next ? next : Math.min(next, closing(open, next) + 1);
                functions.add(new Section(starts.get(i), end < next && code.charAt(end) == ';' ? end + 1 : end));
            }
        }
        return functions;
    }

    /** The declarations of facts. One without {@code end} ends where the next declaration or rule begins. */
    public List<Section> declarations() {
        List<Section> declarations = new ArrayList<>();
        for (Section section : text.contains("declare") ? sections : List.<Section>of()) {
            List<Integer> starts = DECLARE.matcher(code)
                    .region(section.start(), section.end())
                    .results()
                    .map(found -> found.start(1))
                    .toList();
            for (int i = 0; i < starts.size(); i++) {
                int next = i + 1 < starts.size() ? starts.get(i + 1) : section.end();
                int end = find("end", starts.get(i), next);
                declarations.add(new Section(starts.get(i), end < 0 ? next : end + "end".length()));
            }
        }
        return declarations;
    }

    /** The same file with its functions and declarations blank, which leaves a header and rules. */
    DrlText withoutDefinitions() {
        List<Section> definitions = new ArrayList<>(functions());
        definitions.addAll(declarations());
        StringBuilder rest = new StringBuilder(text);
        definitions.forEach(one -> mask(rest, one.start(), one.end()));
        return definitions.isEmpty() ? this : new DrlText(file, rest.toString(), origins);
    }

    /** The text with everything blank but one section. */
    String only(Section section) {
        return without(List.of(new Section(0, section.start()), new Section(section.end(), text.length())));
    }

    /** The text with some sections blank, and all annotations and {@linkplain #endings endings}. */
    public String without(List<Section> sections) {
        StringBuilder rest = new StringBuilder(text);
        annotations.forEach(annotation -> mask(rest, annotation.start(), annotation.end()));
        endings.forEach(ending -> mask(rest, ending.start(), ending.end()));
        sections.forEach(section -> mask(rest, section.start(), section.end()));
        return rest.toString();
    }

    /** Whether a line belongs to a section. */
    public boolean contains(Section section, int line) {
        return IntStream.rangeClosed(line(section.start()), line(Math.max(section.start(), section.end() - 1)))
                .anyMatch(own -> origin(own) == line);
    }

    /** Where a whole word first stands in the code between two offsets; -1 if it does not. */
    public int find(String word, int from, int to) {
        Matcher found = Pattern.compile("(?<![\\w$])" + Pattern.quote(word) + "(?![\\w$])")
                .matcher(code)
                .region(from, to);
        found.useTransparentBounds(true);
        return found.find() ? found.start() : -1;
    }

    /** The bracket that closes the one at an offset; {@code to} if it is not closed before. */
    public int closing(int open, int to) {
        int depth = 0;
        for (int i = open; i < to; i++) {
            char c = code.charAt(i);
            depth += "([{".indexOf(c) >= 0 ? 1 : ")]}".indexOf(c) >= 0 ? -1 : 0;
            if (depth == 0) {
                return i;
            }
        }
        return to;
    }

    /** The first character of the code from an offset on that is no space; {@code to} if there is none. */
    public int skipSpaces(int from, int to) {
        int at = from;
        while (at < to && Character.isWhitespace(code.charAt(at))) {
            at++;
        }
        return at;
    }

    /** The word or sign at an offset; empty at the end. */
    public String word(int offset) {
        Matcher word = WORD.matcher(text).region(offset, text.length());
        return word.lookingAt() ? word.group() : "";
    }

    /** The offset of a line and column, both from 1. */
    public int offset(int line, int column) {
        return line > lineStarts.length
                ? text.length()
                : Math.min(text.length(), lineStarts[Math.max(0, line - 1)] + Math.max(0, column - 1));
    }

    /** The line of an offset, from 1. */
    public int line(int offset) {
        int found = Arrays.binarySearch(lineStarts, Math.min(offset, text.length()));
        return found >= 0 ? found + 1 : -found - 1;
    }

    public RuleProblem problem(int offset, String what, String hint) {
        int at = Math.min(offset, text.length());
        int line = line(at);
        Origin origin = originOf(line);
        int column = text.codePointCount(lineStarts[line - 1], at) + 1 + origin.shift();
        if (origin.line() != line) {
            // what Tocsin has added to a line has no place of its own
            int lineEnd = lineStarts[origin.line()] - 1;
            column = Math.min(column, text.codePointCount(lineStarts[origin.line() - 1], lineEnd) + 1);
        }
        return RuleProblem.error(file, origin.line(), column, what, hint);
    }
}
