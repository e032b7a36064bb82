package io.tocsin.evaluate.why;

import com.github.javaparser.ast.expr.ArrayAccessExpr;
import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.BooleanLiteralExpr;
import com.github.javaparser.ast.expr.DoubleLiteralExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.IntegerLiteralExpr;
import com.github.javaparser.ast.expr.LongLiteralExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.NullLiteralExpr;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import com.github.javaparser.ast.expr.ThisExpr;
import com.github.javaparser.ast.expr.UnaryExpr;
import io.tocsin.evaluate.engine.LabelNumbers;
import io.tocsin.evaluate.exceptions.MarkedLimits;
import io.tocsin.evaluate.parse.LabelComparisons;
import io.tocsin.model.Rules;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the operands of a constraint for one fact. One that it does not understand has no value. */
final class OperandEvaluator {
    private static final int MAX_VALUES = 8;

    /** The public methods of the types that constraints use, by name: reflection searches and copies them for each call. */
    private static final ClassValue<Map<String, List<Method>>> METHODS = new ClassValue<>() {
        @Override
        protected Map<String, List<Method>> computeValue(Class<?> type) {
            return Stream.of(type.getMethods()).collect(Collectors.groupingBy(Method::getName));
        }
    };

    /** The types of the model that constraints name, such as enumerations. */
    private static final Map<String, Class<?>> MODEL_TYPES = new ConcurrentHashMap<>();

    /** The values of both sides of a comparison; either may be null. */
    record Sides(Object left, String operator, Object right) {}

    private final Object fact;
    private final Map<String, Object> bindings;

    OperandEvaluator(Object fact, Map<String, Object> bindings) {
        this.fact = fact;
        this.bindings = bindings;
    }

    /** Something in an expression that is not understood. */
    private static final class NotUnderstoodException extends RuntimeException {
        private static final long serialVersionUID = 1;

        NotUnderstoodException(String what) {
            super(what, null, false, false);
        }
    }

    /** Empty if a side is not understood. */
    Optional<Sides> sides(ConstraintText.Comparison comparison) {
        try {
            Object left = value(comparison.left());
            Object right = value(comparison.right());
            return Optional.of(
                    isOrder(comparison.operator()) && (left instanceof Number || right instanceof Number)
                            ? new Sides(asNumber(left), comparison.operator(), asNumber(right))
                            : new Sides(left, comparison.operator(), right));
        } catch (NotUnderstoodException | ArithmeticException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** Whether an operator is one of {@code < <= > >=}. */
    static boolean isOrder(String operator) {
        return operator.startsWith("<") || operator.startsWith(">");
    }

    /** A text stays as it is if the engine finds no number in it. */
    private static Object asNumber(Object value) {
        double number = LabelNumbers.labelAsOperand(value);
        return value instanceof String && Double.isFinite(number) ? number : value;
    }

    private Object value(Expression expression) {
        return switch (expression) {
            // a constraint may have a long number without its L
            case IntegerLiteralExpr number -> new LongLiteralExpr(number.getValue()).asNumber();
            case LongLiteralExpr number -> number.asNumber();
            case DoubleLiteralExpr number -> number.asDouble();
            case StringLiteralExpr text -> text.asString();
            case BooleanLiteralExpr flag -> flag.getValue();
            case NullLiteralExpr _ -> null;
            case ThisExpr _ -> fact;
            case NameExpr name -> named(name.getNameAsString());
            case EnclosedExpr brackets -> value(brackets.getInner());
            case FieldAccessExpr member -> field(value(member.getScope()), member.getNameAsString());
            case MethodCallExpr call -> result(call);
            case ArrayAccessExpr entry -> entry(value(entry.getName()), value(entry.getIndex()));
            case UnaryExpr unary -> unary(unary.getOperator(), value(unary.getExpression()));
            case BinaryExpr binary ->
                arithmetic(binary.getOperator(), value(binary.getLeft()), value(binary.getRight()));
            default -> throw new NotUnderstoodException(expression.getClass().getSimpleName());
        };
    }

    private Object result(MethodCallExpr call) {
        String name = call.getNameAsString();
        Object[] arguments = call.getArguments().stream().map(this::value).toArray();
        if (call.hasScope()) {
            return call(value(call.getScope().orElseThrow()), name, arguments);
        }
        return invoke(
                name.equals(LabelComparisons.AS_NUMBER) ? LabelNumbers.class : Rules.class, null, name, arguments);
    }

    private static Object entry(Object owner, Object key) {
        return owner instanceof Map<?, ?> map ? map.get(key) : null;
    }

    private static Object unary(UnaryExpr.Operator operator, Object operand) {
        if (operator == UnaryExpr.Operator.MINUS) {
            return arithmetic(BinaryExpr.Operator.MINUS, 0L, operand);
        }
        if (operator == UnaryExpr.Operator.LOGICAL_COMPLEMENT && operand instanceof Boolean value) {
            return !value;
        }
        throw new NotUnderstoodException(operator.asString());
    }

    private Object named(String name) {
        if (bindings.containsKey(name)) {
            return bindings.get(name);
        }
        if (isField(name)) {
            return field(fact, name);
        }
        return MODEL_TYPES.computeIfAbsent(name, OperandEvaluator::modelType);
    }

    private static Class<?> modelType(String name) {
        if (name.equals(MarkedLimits.class.getSimpleName())) {
            return MarkedLimits.class;
        }
        try {
            return Class.forName("io.tocsin.model." + name);
        } catch (ClassNotFoundException | NoClassDefFoundError other) {
            throw new NotUnderstoodException(name);
        }
    }

    /** Those of some names that are fields or variables, with their values. */
    Map<String, Object> values(List<String> names) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (int i = 0; i < names.size() && values.size() < MAX_VALUES; i++) {
            String name = names.get(i);
            if (bindings.containsKey(name)) {
                values.put(name, bindings.get(name));
            } else if (isField(name)) {
                try {
                    values.put(name, field(fact, name));
                } catch (NotUnderstoodException notShown) {
                    // the result of an aggregate may be of any type, such as an instant
                    continue;
                }
            }
        }
        return values;
    }

    private boolean isField(String name) {
        if (fact != null) {
            for (Method method : methods(fact.getClass(), name)) {
                if (method.getParameterCount() == 0 && method.getReturnType() != void.class) {
                    return true;
                }
            }
        }
        return false;
    }

    private static List<Method> methods(Class<?> type, String name) {
        return METHODS.get(type).getOrDefault(name, List.of());
    }

    private static Object arithmetic(BinaryExpr.Operator operator, Object left, Object right) {
        if (operator == BinaryExpr.Operator.PLUS && (left instanceof String || right instanceof String)) {
            return String.valueOf(left) + right;
        }
        if (!(left instanceof Number a) || !(right instanceof Number b)) {
            throw new NotUnderstoodException(left + " " + operator + " " + right);
        }
        if (isInteger(a) && isInteger(b)) {
            long x = a.longValue();
            long y = b.longValue();
            return switch (operator) {
                case PLUS -> x + y;
                case MINUS -> x - y;
                case MULTIPLY -> x * y;
                case DIVIDE -> x / y;
                case REMAINDER -> x % y;
                default -> throw new NotUnderstoodException(operator.asString());
            };
        }
        double x = a.doubleValue();
        double y = b.doubleValue();
        return switch (operator) {
            case PLUS -> x + y;
            case MINUS -> x - y;
            case MULTIPLY -> x * y;
            case DIVIDE -> x / y;
            case REMAINDER -> x % y;
            default -> throw new NotUnderstoodException(operator.asString());
        };
    }

    private static boolean isInteger(Number number) {
        return number instanceof Integer || number instanceof Long;
    }

    /** The component of a record, the constant of an enum, or the value of a method without parameters. */
    private static Object field(Object owner, String name) {
        if (owner == null) {
            throw new NotUnderstoodException(name + " of null");
        }
        if (owner instanceof Class<?> type && type.isEnum()) {
            for (Object constant : type.getEnumConstants()) {
                if (((Enum<?>) constant).name().equals(name)) {
                    return constant;
                }
            }
        }
        return call(owner, name, new Object[0]);
    }

    /** Calls a method that rules may call: of a fact, a number, a string or a collection. */
    private static Object call(Object owner, String name, Object[] arguments) {
        if (owner == MarkedLimits.class) {
            return invoke(MarkedLimits.class, null, name, arguments);
        }
        if (owner instanceof Collection) {
            return invoke(Collection.class, owner, name, arguments);
        }
        if (owner instanceof Map) {
            return invoke(Map.class, owner, name, arguments);
        }
        if (owner instanceof Number) {
            return invoke(Number.class, owner, name, arguments);
        }
        if (owner instanceof String
                || owner != null && owner.getClass().getName().startsWith("io.tocsin.model.")) {
            return invoke(owner.getClass(), owner, name, arguments);
        }
        throw new NotUnderstoodException(name);
    }

    private static Object invoke(Class<?> type, Object owner, String name, Object[] arguments) {
        for (Method method : methods(type, name)) {
            Object[] converted = convert(method, arguments);
            if (converted != null) {
                try {
                    return method.invoke(owner, converted);
                } catch (IllegalAccessException | InvocationTargetException | IllegalArgumentException thrown) {
                    throw new NotUnderstoodException(name);
                }
            }
        }
        throw new NotUnderstoodException(name);
    }

    /** The arguments as a method takes them; null if they do not fit. */
    private static Object[] convert(Method method, Object[] arguments) {
        if (method.getParameterCount() == 0) {
            return arguments.length == 0 ? arguments : null;
        }
        Class<?>[] types = method.getParameterTypes();
        int fixed = method.isVarArgs() ? types.length - 1 : types.length;
        if (arguments.length < fixed || !method.isVarArgs() && arguments.length > fixed) {
            return null;
        }
        Object[] converted = new Object[types.length];
        for (int i = 0; i < fixed; i++) {
            converted[i] = convert(types[i], arguments[i]);
            if (!types[i].isPrimitive() && converted[i] != null && !types[i].isInstance(converted[i])) {
                return null;
            }
        }
        if (method.isVarArgs()) {
            Class<?> type = types[fixed].getComponentType();
            Object rest = Array.newInstance(type, arguments.length - fixed);
            for (int i = fixed; i < arguments.length; i++) {
                if (arguments[i] != null && !type.isInstance(arguments[i])) {
                    return null;
                }
                Array.set(rest, i - fixed, arguments[i]);
            }
            converted[fixed] = rest;
        }
        return converted;
    }

    private static Object convert(Class<?> type, Object argument) {
        if (argument instanceof Number number) {
            if (type == double.class) {
                return number.doubleValue();
            }
            if (type == long.class) {
                return number.longValue();
            }
            if (type == int.class) {
                return number.intValue();
            }
        }
        return argument;
    }
}
