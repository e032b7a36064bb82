package io.tocsin.evaluate.why;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParseResult;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ast.expr.Expression;
import io.tocsin.evaluate.parse.ConstraintReader;
import io.tocsin.evaluate.parse.ConstraintTree.Test;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.DrlText.Section;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The text of a compiled constraint. {@link ConstraintReader} finds the sides of its comparison, and each is an expression of Java. */
final class ConstraintText {
    private static final Set<String> OPERATORS =
            Set.of("==", "!=", "<", "<=", ">", ">=", "contains", "memberOf", "matches", "in");
    private static final Pattern NAME = Pattern.compile("(?<![\\w$]|\\.\\s{0,9})[A-Za-z_$][\\w$]*+(?!\\s*+\\()");

    /** A constraint that is one comparison and nothing else. */
    record Comparison(Expression left, String operator, Expression right) {}

    private final DrlText text;
    private final List<String> names;

    /** Null until it is needed, as most constraints are never shown. */
    private volatile Optional<Comparison> comparison;

    ConstraintText(String compiled) {
        this.text = new DrlText("", compiled);
        this.names = NAME.matcher(text.code()).results().map(MatchResult::group).toList();
    }

    /** What may be a field or a variable, in the order written; no calls, and no fields of fields. */
    List<String> names() {
        return names;
    }

    /** Whether a word is one of its names, members, calls or strings. */
    boolean mentions(String word) {
        return text.find(word, 0, text.text().length()) >= 0 || text.text().contains('"' + word + '"');
    }

    Optional<Comparison> comparison() {
        if (comparison == null) {
            comparison = read();
        }
        return comparison;
    }

    private Optional<Comparison> read() {
        if (ConstraintReader.read(text, new Section(0, text.text().length())) instanceof Test test
                && OPERATORS.contains(test.operator())
                && test.right().size() == 1
                && test.left().start() == 0) {
            return operand(test.left())
                    .flatMap(left -> operand(test.right().getFirst())
                            .map(right -> new Comparison(left, test.operator(), right)));
        }
        return Optional.empty();
    }

    private Optional<Expression> operand(Section place) {
        // without the checks of a language level, which take longer to load than the parser
        ParseResult<Expression> parsed =
                new JavaParser(new ParserConfiguration().setLanguageLevel(null)).parseExpression(text.compact(place));
        return parsed.getResult().filter(_ -> parsed.isSuccessful());
    }
}
