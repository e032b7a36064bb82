package io.tocsin.evaluate.rules;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.KeepingText;
import io.tocsin.evaluate.parse.RuleFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of a rule without its numbers. Two rules of one shape differ in limits, durations and counts, and in how messages
 * state them; never in the facts they match, the severity or the receivers. Comments, annotations, attributes and the name of the rule do not count.
 */
public final class RuleShape {
    private static final Pattern TOKEN = Pattern.compile("//[^\\n]*+|/\\*(?s:.*?)\\*/"
            + "|(?<text>\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"|'[^'\\\\]*+(?:\\\\.[^'\\\\]*+)*+')"
            + "|(?<number>(?:\\d[\\d_]*+(?:\\.\\d++)?|\\.\\d++)(?:[eE][+-]?\\d++)?[lLfFdD]?(?!\\w))"
            + "|[\\p{L}_$][\\p{L}\\p{N}_$]*+|\\S");
    private static final Pattern DURATION = Pattern.compile("(?:\\d+(?:\\.\\d+)?(?:ms|[smhd]))+");

    /** A number that stands alone, unlike the 1 of n1 and the 95 of p95. */
    private static final Pattern NUMBER_IN_TEXT =
            Pattern.compile("(?<![\\p{L}\\p{N}_.:/@-])\\d+(?:\\.\\d+)?(?:ms|[smhd])?(?![\\p{L}\\p{N}_:/@-])");

    private static final String ANY_NUMBER = "#";

    private RuleShape() {}

    /** The shape; equal for two rules that differ in numbers only. */
    public static String of(RuleInfo rule) {
        // the name of a row holds all its columns but the numbers
        return RuleFolder.isTable(rule.ref().file()) ? rule.ref().name() : of(rule.text(), false);
    }

    /** The same with the numbers; equal for two rules that differ in comments, layout, annotations, attributes and name only. */
    public static String withNumbers(RuleInfo rule) {
        return RuleFolder.isTable(rule.ref().file()) ? rule.text() : of(rule.text(), true);
    }

    private static String of(String written, boolean numbers) {
        String drl = KeepingText.comparable(written);
        List<String> tokens = new ArrayList<>();
        DrlText text = new DrlText("", drl);
        int when = Math.max(0, text.find("when", 0, drl.length()));
        // the names and attributes of the rules that it builds on do not count either
        List<DrlText.Section> heads = text.rules().stream()
                .map(rule -> new DrlText.Section(rule.start(), text.find("when", rule.start(), rule.end())))
                .toList();
        Matcher token = TOKEN.matcher(text.without(heads)).region(when, drl.length());
        while (token.find()) {
            boolean comment = token.group().startsWith("//") || token.group().startsWith("/*");
            if (!numbers && token.group("text") != null) {
                tokens.add(literal(token.group()));
            } else if (!numbers && token.group("number") != null) {
                removeSign(tokens);
                tokens.add(ANY_NUMBER);
            } else if (!comment) {
                tokens.add(token.group());
            }
        }
        return String.join(" ", tokens);
    }

    /** A literal with numbers left out if it is a duration or a message, which has several words; else it is a name. */
    private static String literal(String quoted) {
        if (DURATION.matcher(quoted.substring(1, quoted.length() - 1)).matches()) {
            return ANY_NUMBER;
        }
        return quoted.indexOf(' ') < 0 ? quoted : NUMBER_IN_TEXT.matcher(quoted).replaceAll(ANY_NUMBER);
    }

    /** Removes a minus that is the sign of the next number. */
    private static void removeSign(List<String> tokens) {
        int last = tokens.size() - 1;
        if (last > 0
                && tokens.get(last).equals("-")
                && !tokens.get(last - 1).matches("[#)\\]]|.*[\\p{L}\\p{N}_$\"']")) {
            tokens.remove(last);
        }
    }
}
