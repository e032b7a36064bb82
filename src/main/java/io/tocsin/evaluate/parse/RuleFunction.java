package io.tocsin.evaluate.parse;

import io.tocsin.display.RuleInfo;
import io.tocsin.model.RuleRef;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A function of a rule file, such as {@code function double memoryLimit() { return 85; }}.
 *
 * @param text the text of the whole file; offsets refer to it
 * @param section from {@code function} to the bracket that closes its body
 * @param name empty if the signature cannot be read
 * @param type the type that it returns; empty if none is written
 * @param parameters where the bracket before its parameters stands; -1 if the signature cannot be read
 */
public record RuleFunction(DrlText text, DrlText.Section section, String name, String type, int parameters) {
    private static final Pattern SIGNATURE = Pattern.compile("function\\s++([^(){};]*?)([\\w$]++)\\s*+\\(");
    private static final Pattern LITERAL = Pattern.compile(
            "\\(\\s*+\\)\\s*+\\{\\s*+return\\s*+(\"(?:[^\"\\\\]|\\\\.)*+\"|-?[\\w.+-]++)\\s*+;\\s*+};?");
    private static final Pattern WHOLE = Pattern.compile("-?(?:0|[1-9]\\d{0,17})[lL]?");
    private static final Pattern DECIMAL = Pattern.compile("-?(?:0|[1-9]\\d*)(?:\\.\\d+)?(?:[eE][+-]?\\d+)?[dD]?");

    /** The functions of a file, also those with errors. */
    public static List<RuleFunction> in(DrlText file) {
        return file.functions().stream().map(section -> of(file, section)).toList();
    }

    static RuleFunction of(DrlText text, DrlText.Section section) {
        Matcher signature = SIGNATURE.matcher(text.code()).region(section.start(), section.end());
        return signature.lookingAt()
                ? new RuleFunction(
                        text, section, signature.group(2), signature.group(1).strip(), signature.end() - 1)
                : new RuleFunction(text, section, "", "", -1);
    }

    /** As written. */
    public String written() {
        return text.text().substring(section.start(), section.end());
    }

    /** As written, with the type arguments of the type that it returns blank. */
    public String withRawType() {
        String written = written();
        String code = text.code().subSequence(section.start(), parameters).toString();
        int open = code.indexOf('<');
        int close = code.lastIndexOf('>') + 1;
        return open < 0 || close <= open
                ? written
                : written.substring(0, open)
                        + written.substring(open, close).replaceAll("[^\n]", " ")
                        + written.substring(close);
    }

    /** The name, file and line of this function. */
    public RuleRef ref() {
        return new RuleRef(name, text.file(), text.line(section.start()));
    }

    /** The function in the form of a rule, indented as in its file. */
    public RuleInfo info() {
        int indent = section.start() - text.offset(ref().line(), 1);
        return new RuleInfo(ref(), RuleFile.family(text.file()), "", " ".repeat(indent) + written());
    }

    /** {@code function "memoryLimit"}. */
    public String title() {
        return "function \"" + name + "\"";
    }

    /** If it has no parameters and returns a number or a text as such, a literal of the type that it returns; else null. */
    String constant() {
        if (parameters < 0) {
            return null;
        }
        Matcher literal = LITERAL.matcher(text.uncommented()).region(parameters, section.end());
        if (!literal.matches()) {
            return null;
        }
        String value = literal.group(1);
        String digits = value.replace("_", "");
        return switch (type) {
            case "String" -> value.startsWith("\"") ? value : null;
            case "int" -> WHOLE.matcher(digits).matches() ? digits : null;
            case "long" -> WHOLE.matcher(digits).matches() ? digits.replaceFirst("[lL]?$", "L") : null;
            case "double" -> DECIMAL.matcher(digits).matches() ? decimal(Double.parseDouble(digits)) : null;
            default -> null;
        };
    }

    private static String decimal(double value) {
        return Double.isFinite(value) ? Double.toString(value) : null;
    }
}
