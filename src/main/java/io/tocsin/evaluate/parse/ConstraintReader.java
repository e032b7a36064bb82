package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.parse.ConstraintTree.All;
import io.tocsin.evaluate.parse.ConstraintTree.Any;
import io.tocsin.evaluate.parse.ConstraintTree.Test;
import io.tocsin.evaluate.parse.DrlText.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.AtomicExprDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.BindingDescr;
import org.drools.drl.ast.descr.ConnectiveType;
import org.drools.drl.ast.descr.ConstraintConnectiveDescr;
import org.drools.drl.ast.descr.RelationalExprDescr;
import org.drools.drl.parser.DrlExprParserFactory;
import org.kie.internal.builder.conf.LanguageLevelOption;

/**
 * Parses a constraint with the expression parser of Drools. Its operands come in the order written but without places, so this
 * class follows them through the code. Comments and the insides of strings are blank there, and cannot be taken for an operand.
 */
public final class ConstraintReader {
    private static final Pattern IN = Pattern.compile("\\s*+(not\\s++)?in\\s*+\\(\\s*+");

    /** The operator of the further values of an {@code in}, which Drools expands to one comparison for each. */
    private static final String NEXT_VALUE = ",";

    private final String code;
    private final int offset;
    private int position;
    private Section lastLeft;

    private ConstraintReader(String code, int offset) {
        this.code = code;
        this.offset = offset;
    }

    /** The tree of a constraint. One that cannot be divided is a single operand, and is left to the compiler. */
    public static ConstraintTree read(DrlText text, Section constraint) {
        Test whole = new Test(constraint, "", List.of(), false);
        String code = parserInput(text, constraint);
        try {
            BaseDescr tree = code.contains("?")
                    ? null
                    : DrlExprParserFactory.getDrlExprParser(LanguageLevelOption.DRL6)
                            .parse(code);
            return tree == null ? whole : new ConstraintReader(code, constraint.start()).read(tree);
        } catch (RuntimeException | StackOverflowError unusual) {
            return whole;
        }
    }

    /**
     * The parser drops the branches of {@code ?:}, and can lose the {@code !} before a group. So brackets with either are filled
     * with one name of the same length, which makes them an operand.
     */
    private static String parserInput(DrlText text, Section constraint) {
        StringBuilder input = new StringBuilder();
        char before = ' ';
        for (int i = constraint.start(); i < constraint.end(); i++) {
            char c = text.code().charAt(i);
            input.append(c == '\'' ? '"' : Character.isWhitespace(c) ? ' ' : c);
            if (c == '(' || c == '[') {
                Section inside = new Section(i + 1, text.closing(i, constraint.end()));
                if (before == '!' || text.code(inside).contains("?")) {
                    input.append("x".repeat(inside.end() - inside.start()));
                    i = inside.end() - 1;
                }
            }
            before = Character.isWhitespace(c) ? before : c;
        }
        return input.toString();
    }

    private ConstraintTree read(BaseDescr node) {
        if (node instanceof ConstraintConnectiveDescr group) {
            return group(group);
        }
        if (node instanceof RelationalExprDescr relation) {
            return relation(relation);
        }
        if (node instanceof BindingDescr binding) {
            // the binding of "$n : name in (…)" comes last, when its place has been passed
            if (comesNext(binding.getVariable())) {
                operand(binding);
            }
            return new All(List.of());
        }
        Section operand = operand(node);
        return new Test(operand, "", List.of(), isInBrackets(operand));
    }

    private ConstraintTree group(ConstraintConnectiveDescr group) {
        List<ConstraintTree> parts = new ArrayList<>();
        for (BaseDescr child : group.getDescrs()) {
            ConstraintTree part = read(child);
            if (part instanceof Test next && next.operator().equals(NEXT_VALUE)) {
                Test in = (Test) parts.remove(parts.size() - 1);
                List<Section> values = Stream.concat(in.right().stream(), next.right().stream())
                        .toList();
                parts.add(new Test(in.left(), in.operator(), values, in.nested()));
            } else if (!(child instanceof BindingDescr)) {
                parts.add(part);
            }
        }
        if (parts.size() == 1) {
            return parts.get(0);
        }
        ConnectiveType type = group.getConnective();
        return type == ConnectiveType.AND || type == ConnectiveType.INC_AND ? new All(parts) : new Any(parts);
    }

    private Test relation(RelationalExprDescr relation) {
        boolean borrowed = lastLeft != null && isOperatorNext(relation);
        Section left = borrowed ? lastLeft : operand(relation.getLeft());
        int afterLeft = position;
        Section right = operand(relation.getRight());
        lastLeft = left;
        String between = code.substring(afterLeft, right.start() - offset);
        return new Test(left, operator(relation, between), List.of(right), borrowed || isInBrackets(left));
    }

    private boolean isOperatorNext(RelationalExprDescr relation) {
        return comesNext(NEXT_VALUE) || comesNext(relation.isNegated() ? "not" : relation.getOperator());
    }

    private static String operator(RelationalExprDescr relation, String written) {
        Matcher in = IN.matcher(written);
        if (in.matches()) {
            return in.group(1) == null ? "in" : "not in";
        }
        if (written.strip().equals(NEXT_VALUE)) {
            return NEXT_VALUE;
        }
        List<String> parameters = relation.getParameters();
        return (relation.isNegated() ? "not " : "") + relation.getOperator() + (parameters == null ? "" : parameters);
    }

    private Section operand(BaseDescr node) {
        if (node instanceof AtomicExprDescr atom) {
            return advanceOver(atom.getExpression());
        }
        if (node instanceof BindingDescr binding) {
            advanceOver(binding.getVariable());
            return advanceOver(binding.getExpression());
        }
        // a condition as an operand, as in (value > 1) == fresh
        int start = position;
        read(node);
        return new Section(offset + start, offset + position);
    }

    private Section advanceOver(String operand) {
        for (int at = position; at < code.length(); at++) {
            if (standsAt(operand, at)) {
                position = at + operand.length();
                return new Section(offset + at, offset + position);
            }
        }
        throw new IllegalArgumentException("the parser has changed the operand " + operand);
    }

    private boolean comesNext(String token) {
        int at = position;
        while (at < code.length() && " ()&|^".indexOf(code.charAt(at)) >= 0) {
            at++;
        }
        return standsAt(token, at);
    }

    private boolean standsAt(String token, int at) {
        return code.startsWith(token, at) && !isInsideWord(at) && !isInsideWord(at + token.length());
    }

    private boolean isInsideWord(int at) {
        return at > 0
                && at < code.length()
                && Character.isJavaIdentifierPart(code.charAt(at - 1))
                && Character.isJavaIdentifierPart(code.charAt(at));
    }

    private boolean isInBrackets(Section operand) {
        return code.chars()
                        .limit(operand.start() - offset)
                        .map(c -> c == '(' ? 1 : c == ')' ? -1 : 0)
                        .sum()
                > 0;
    }
}
