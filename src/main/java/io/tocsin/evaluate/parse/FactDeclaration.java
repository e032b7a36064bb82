package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.declared.FactClasses;
import io.tocsin.evaluate.declared.FactField;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One {@code declare … end} of a rule file. Tocsin reads it itself, because the class that Drools would make of it has setters, and
 * compares only the fields with {@code @key}.
 *
 * @param text the text of the whole file; offsets refer to it
 * @param section from {@code declare} to {@code end}
 * @param name the name of the fact type; empty if none is written
 * @param type its class; null if it has an error
 * @param problem its first error; null if it has none
 */
public record FactDeclaration(DrlText text, DrlText.Section section, String name, Class<?> type, RuleProblem problem) {
    @Limit("fields of a declared fact")
    private static final int MAX_FIELDS = 32;

    private static final String FORM = "a declaration is: declare Overloaded  node : String  end";
    private static final Pattern NAME = Pattern.compile("[A-Z][A-Za-z0-9_]{1,99}");
    private static final Pattern FIELD =
            Pattern.compile("(?<![\\w$])([\\w$]++)\\s*+:\\s*+([\\w.]++)(\\s*+<[^<>\\n]*+>)?"
                    + "(?:\\s*+@key\\b)?(?:\\s*+=\\s*+(\"[^\"\\n]*+\"|[^\\s;@]++))?(?:\\s*+@key\\b)?"
                    + "(?:\\s*+@oneOf\\s*+\\(((?:\\s*+\"[^\"\\n]*+\"\\s*+,?)++)\\s*+\\))?(?:\\s*+;)?");
    private static final Pattern FIELD_NAME = Pattern.compile("[a-z][A-Za-z0-9_]{0,99}");
    private static final Pattern TEXT = Pattern.compile("\"((?:[^\"\\\\]|\\\\[\"\\\\]){0,1000}+)\"");

    /** The words of Java and of constraints, and the methods that every object has. */
    private static final Set<String> TAKEN_BY_FIELDS =
            Set.of(("abstract assert boolean break byte case catch char class const continue"
                            + " default do double else enum extends false final finally float for goto if implements import instanceof int interface long"
                            + " native new null package private protected public return short static strictfp super switch synchronized this throw throws"
                            + " transient true try void volatile while and or not in contains excludes matches memberOf soundslike str when then rule"
                            + " clone finalize getClass hashCode notify notifyAll toString wait")
                    .split(" "));

    /** The classes that the compiled form of a rule names, beside those that its author can use. */
    private static final Set<String> TAKEN_BY_COMPILER =
            Set.of("AggregateArgument", "AggregateResults", "MarkedLimits", "LimitGroup", "ConstraintType", "Drools");

    private static final List<Class<?>> FIELD_TYPES = List.of(
            String.class,
            boolean.class,
            int.class,
            long.class,
            double.class,
            Boolean.class,
            Integer.class,
            Long.class,
            Double.class,
            Instant.class,
            Duration.class,
            List.class,
            Set.class,
            Map.class);

    static FactDeclaration of(DrlText text, DrlText.Section section) {
        int at = text.skipSpaces(section.start() + "declare".length(), section.end());
        String name = at == section.end() ? "" : text.word(at);
        try {
            List<FactField> fields = new Reader(text, section, name).fields(at);
            return new FactDeclaration(text, section, name, FactClasses.LOADER.define(name, fields), null);
        } catch (RuleProblems wrong) {
            return new FactDeclaration(
                    text, section, name, null, wrong.problems().get(0));
        }
    }

    /**
     * A field with {@code @oneOf("page", "warn")}.
     *
     * @param index its place among the fields, from 0
     * @param texts those that it is meant to have
     */
    public record Choice(int index, String field, List<String> texts) {}

    /** The names of its fields, in their order. */
    public List<String> fields() {
        return FIELD.matcher(text.code())
                .region(section.start(), section.end())
                .results()
                .map(field -> field.group(1))
                .toList();
    }

    /** The fields that list their texts. */
    public List<Choice> choices() {
        List<Choice> choices = new ArrayList<>();
        Matcher field = FIELD.matcher(text.code()).region(section.start(), section.end());
        for (int index = 0; field.find(); index++) {
            if (field.group(5) != null) {
                List<String> texts = TEXT.matcher(text.uncommented())
                        .region(field.start(5), field.end(5))
                        .results()
                        .map(one -> one.group(1))
                        .toList();
                choices.add(new Choice(index, field.group(1), texts));
            }
        }
        return choices;
    }

    /** As written. */
    public String written() {
        return text.text().substring(section.start(), section.end());
    }

    /** Such as {@code site/load.drl:7}. */
    public String place() {
        return text.file() + ":" + text.line(section.start());
    }

    /** Reads up to the first error. */
    private record Reader(DrlText text, DrlText.Section section, String name) {
        List<FactField> fields(int nameAt) throws RuleProblems {
            checkName(nameAt);
            int end = text.find("end", nameAt, section.end());
            if (end < 0) {
                throw error(section.start(), "declare " + name + " has no end", FORM);
            }
            Map<String, FactField> fields = new LinkedHashMap<>();
            Matcher field = FIELD.matcher(text.code());
            for (int at = text.skipSpaces(nameAt + name.length(), end);
                    at < end;
                    at = text.skipSpaces(field.end(), end)) {
                if (!field.region(at, end).lookingAt()) {
                    throw unexpected(at);
                }
                if (fields.put(field.group(1), field(field)) != null) {
                    throw error(at, name + " has the field " + field.group(1) + " twice", "leave one out");
                }
                if (fields.size() > MAX_FIELDS) {
                    throw error(at, name + " has too many fields", "at most " + MAX_FIELDS + " are allowed");
                }
            }
            return List.copyOf(fields.values());
        }

        private void checkName(int at) throws RuleProblems {
            if (Set.of("enum", "trait", "window", "entry-point").contains(name)) {
                throw error(
                        section.start(),
                        "\"declare " + name + "\" is not allowed",
                        Alternatives.to(name, "only facts can be declared; " + FORM));
            }
            if (!NAME.matcher(name).matches()) {
                throw error(
                        at,
                        Text.quoted(name, 60) + " is no name of a fact",
                        "write 2 to 100 letters and digits, beginning with a capital, as in declare Overloaded");
            }
            Class<?> other = ExpressionTypes.type(name);
            if (other != null && Modifier.isPublic(other.getModifiers()) || TAKEN_BY_COMPILER.contains(name)) {
                String owner = other != null && other.getName().startsWith("java.") ? "Java" : "Tocsin";
                throw error(
                        at,
                        name + " is a type of " + owner + " already",
                        "give your fact another name, such as Site" + name);
            }
        }

        private RuleProblems unexpected(int at) {
            String word = text.word(at);
            if (word.equals("@") && text.word(at + 1).equals("oneOf")) {
                return error(
                        at,
                        "@oneOf takes texts in quotes, at the end of a field",
                        "write it as in urgency : String = \"page\" @oneOf(\"page\", \"warn\")");
            }
            if (word.equals("@")) {
                return error(
                        at,
                        "@" + text.word(at + 1) + " is not allowed in declare " + name,
                        "leave it out; a fact lasts as long as a rule concludes it");
            }
            return error(
                    at,
                    "unexpected " + Text.quoted(word, 60) + " in declare " + name,
                    word.equals("extends") ? "repeat the fields of the other fact" : FORM);
        }

        private FactField field(Matcher field) throws RuleProblems {
            String called = field.group(1);
            if (!FIELD_NAME.matcher(called).matches() || TAKEN_BY_FIELDS.contains(called)) {
                throw error(
                        field.start(),
                        "a field cannot be called " + Text.quoted(called, 60),
                        "begin with a small letter, and use no word of Java or DRL");
            }
            Class<?> type = type(field.group(2), field.start(2));
            boolean ofTexts = field.group(3) != null;
            String texts = String.join(",", Collections.nCopies(type.getTypeParameters().length, "String"));
            if (ofTexts
                    && (texts.isEmpty() || !field.group(3).replaceAll("\\s", "").equals("<" + texts + ">"))) {
                throw error(
                        field.start(3),
                        "a field cannot be a " + field.group(2) + field.group(3),
                        "allowed are List<String>, Set<String> and Map<String, String>, or these without <…>");
            }
            return new FactField(
                    called, type, ofTexts, field.group(4) == null ? null : literal(type, field.start(4), field.end(4)));
        }

        private Class<?> type(String written, int at) throws RuleProblems {
            Class<?> ofModel = FactTypes.modelClass(written);
            if (FactTypes.type(written) != null
                    || ofModel != null && ofModel.isEnum() && Modifier.isPublic(ofModel.getModifiers())) {
                return ofModel;
            }
            return FIELD_TYPES.stream()
                    .filter(type -> type.getSimpleName().equals(written)
                            || type.getName().equals(written))
                    .findFirst()
                    .orElseThrow(() -> error(
                            at,
                            "a field cannot be of the type " + Text.quoted(written, 60),
                            FactTypes.hint(
                                            written,
                                            FIELD_TYPES.stream()
                                                    .map(Class::getSimpleName)
                                                    .toList())
                                    + ", and Tocsin's facts and enumerations, such as Metric and Severity"));
        }

        private Object literal(Class<?> type, int from, int to) throws RuleProblems {
            String written = text.text().substring(from, to);
            Matcher quoted = TEXT.matcher(written);
            if (type == String.class && quoted.matches()) {
                return quoted.group(1).replaceAll("\\\\(.)", "$1");
            } else if (type == boolean.class && written.matches("true|false")) {
                return Boolean.valueOf(written);
            } else if (type == int.class && written.matches("-?\\d{1,9}")) {
                return Integer.valueOf(written);
            } else if (type == long.class && written.matches("-?\\d{1,18}L?")) {
                return Long.valueOf(written.replace("L", ""));
            } else if (type == double.class && written.matches("-?\\d{1,18}(\\.\\d{1,18})?")) {
                return Double.valueOf(written);
            }
            throw error(
                    from,
                    Text.cut(written, 60) + " is no default for a field of the type " + type.getSimpleName(),
                    "a String, boolean, int, long or double can have a plain value, as in weight : int = 1");
        }

        private RuleProblems error(int at, String what, String hint) {
            return new RuleProblems(List.of(text.problem(at, what, hint)));
        }
    }
}
