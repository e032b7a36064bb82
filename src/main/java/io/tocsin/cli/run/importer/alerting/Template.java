package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.run.importer.promql.Untranslatable;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A label or an annotation of an alerting rule, in the part of Go's templates that such texts commonly use. Its text is one line. */
record Template(List<Part> parts) {
    private static final int LONGEST = 4000;
    private static final int DEEPEST = 5;

    private static final Pattern LABEL =
            Pattern.compile("(?:\\$labels|\\.Labels)\\.(\\w++)|index (?:\\$labels|\\.Labels) \"(\\w++)\"");
    private static final Pattern VALUE =
            Pattern.compile("(?:\\$value|\\.Value)(?: ?\\| ?(.++))?|(\\w++(?: \"[^\"]++\")?) (?:\\$value|\\.Value)");
    private static final Pattern PRINTF = Pattern.compile("printf \"%\\d?(?:\\.\\d{0,2})?[fgv]\"");

    private static final Map<String, Format> FORMATS = Map.of(
            "humanize", Format.NUMBER,
            "humanize1024", Format.NUMBER,
            "humanizePercentage", Format.PERCENT,
            "humanizeDuration", Format.DURATION);

    sealed interface Part {}

    record Literal(String text) implements Part {}

    record Label(String name) implements Part {}

    record Value(Format format) implements Part {}

    /** All labels of the series. */
    record Labels() implements Part {}

    /** One of two texts, by whether the series has a label. */
    record Choice(String label, Template then, Template otherwise) implements Part {}

    /** How a value is shown, with the helper that does it. */
    enum Format {
        NUMBER("fig"),
        PERCENT("asPercent"),
        DURATION("asDuration");

        final String helper;

        Format(String helper) {
            this.helper = helper;
        }
    }

    /**
     * Reads a text.
     *
     * @param external the external labels of Prometheus
     * @param present says whether each series has a label, or null if that depends on the series
     */
    static Template of(String text, Map<String, String> external, Function<String, Boolean> present) {
        if (text.length() > LONGEST) {
            throw new Untranslatable("it has more than " + LONGEST + " characters");
        }
        Reader reader = new Reader(text.strip().replaceAll("\\s++", " "), external, present);
        Template whole = reader.until(null, 0);
        if (reader.ending != null) {
            throw new Untranslatable("it has {{ " + reader.ending + " }} without if or with");
        }
        return whole;
    }

    /** Some texts with another between them. */
    static Template joined(List<Template> texts, String separator) {
        List<Part> parts = new ArrayList<>();
        for (Template text : texts) {
            add(parts, new Literal(parts.isEmpty() ? "" : separator));
            text.parts.forEach(part -> add(parts, part));
        }
        return new Template(parts);
    }

    private static void add(List<Part> parts, Part part) {
        if (!(part instanceof Literal(String text))) {
            parts.add(part);
        } else if (!parts.isEmpty() && parts.getLast() instanceof Literal(String before)) {
            parts.set(parts.size() - 1, new Literal(before + text));
        } else if (!text.isEmpty()) {
            parts.add(part);
        }
    }

    /** Its text if that is the same for all series; else null. */
    String literal() {
        return parts.isEmpty()
                ? ""
                : parts.size() == 1 && parts.getFirst() instanceof Literal(String text) ? text : null;
    }

    boolean showsValue() {
        return parts.stream()
                .anyMatch(part -> part instanceof Value
                        || part instanceof Choice choice
                                && (choice.then.showsValue() || choice.otherwise.showsValue()));
    }

    /** The expression in DRL that gives the text. */
    String drl(Function<String, Term> label, Term value, Term labels) {
        return parts.isEmpty()
                ? "\"\""
                : parts.stream()
                        .map(part -> switch (part) {
                            case Literal(String text) -> Term.quoted(text).in(null);
                            case Label(String name) -> label.apply(name).in(null);
                            case Value(Format format) -> format.helper + "(" + value.in(null) + ")";
                            case Labels _ -> labels.in(null);
                            case Choice choice ->
                                "(%s.isEmpty() ? %s : %s)"
                                        .formatted(
                                                label.apply(choice.label).in(null),
                                                choice.otherwise.drl(label, value, labels),
                                                choice.then.drl(label, value, labels));
                        })
                        .collect(Collectors.joining(" + "));
    }

    private static final class Reader {
        private final String text;
        private final Map<String, String> external;
        private final Function<String, Boolean> present;
        private int at;

        /** The action at which the last call has stopped; null at the end of the text. */
        private String ending;

        Reader(String text, Map<String, String> external, Function<String, Boolean> present) {
            this.text = text;
            this.external = external;
            this.present = present;
        }

        /** @param dot the label that {@code .} stands for; null outside {@code with} */
        Template until(String dot, int depth) {
            List<Part> parts = new ArrayList<>();
            for (int open = text.indexOf("{{", at); open >= 0; open = text.indexOf("{{", at)) {
                int close = text.indexOf("}}", open);
                if (close < 0 || depth > DEEPEST) {
                    throw new Untranslatable("it has a {{ that is not closed, or is nested too deep");
                }
                String before = text.substring(at, open);
                String action = text.substring(open + 2, close);
                add(parts, new Literal(Text.clean(action.startsWith("- ") ? before.stripTrailing() : before)));
                at = close + (action.endsWith(" -") && text.startsWith(" ", close + 2) ? 3 : 2);
                action = action.replaceFirst("^- ", "").replaceFirst(" -$", "").strip();
                if (action.equals("end") || action.equals("else")) {
                    ending = action;
                    return new Template(parts);
                }
                action(action, dot, depth).forEach(part -> add(parts, part));
            }
            add(parts, new Literal(Text.clean(text.substring(at))));
            at = text.length();
            ending = null;
            return new Template(parts);
        }

        private List<Part> action(String action, String dot, int depth) {
            String[] words = action.split(" ", 2);
            if (words.length == 2 && List.of("if", "with").contains(words[0]) && label(words[1]) != null) {
                return choice(label(words[1]), words[0].equals("with"), dot, depth);
            }
            if (label(action) != null || action.equals(".") && dot != null) {
                return List.of(new Label(action.equals(".") ? dot : label(action)));
            }
            if (action.equals("$labels") || action.equals(".Labels")) {
                return List.of(new Labels());
            }
            if (action.matches("\\$externalLabels\\.\\w++")) {
                return List.of(new Literal(external.getOrDefault(action.substring(action.indexOf('.') + 1), "")));
            }
            Matcher value = VALUE.matcher(action);
            if (value.matches()) {
                String function = value.group(1) == null ? value.group(2) : value.group(1);
                Format format =
                        function == null || PRINTF.matcher(function).matches() ? Format.NUMBER : FORMATS.get(function);
                if (format != null) {
                    return List.of(new Value(format));
                }
            }
            throw new Untranslatable("it has the template {{ " + Text.clean(Text.cut(action, 80)) + " }}");
        }

        private List<Part> choice(String label, boolean setsDot, String dot, int depth) {
            Template then = until(setsDot ? label : dot, depth + 1);
            Template otherwise = "else".equals(ending) ? until(dot, depth + 1) : new Template(List.of());
            if (!"end".equals(ending)) {
                throw new Untranslatable("it has an if or a with without {{ end }}");
            }
            Boolean known = present.apply(label);
            return known == null ? List.of(new Choice(label, then, otherwise)) : (known ? then : otherwise).parts;
        }

        /** Null if the text names none. */
        private static String label(String operand) {
            Matcher label = LABEL.matcher(operand);
            return !label.matches() ? null : label.group(1) == null ? label.group(2) : label.group(1);
        }
    }
}
