package io.tocsin.evaluate.parse;

import io.tocsin.model.Alert;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Dependency;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.LostNode;
import io.tocsin.model.Metric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.NamedMetrics;
import io.tocsin.model.NodeListedAsUnhealthy;
import io.tocsin.model.Outage;
import io.tocsin.model.OverdueEvent;
import io.tocsin.model.PerformanceAnalysis;
import io.tocsin.model.RecentEvent;
import io.tocsin.model.Recurrence;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.SilentNodes;
import io.tocsin.model.Source;
import io.tocsin.model.Text;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.TimeOfDay;
import io.tocsin.model.Topology;
import io.tocsin.model.Total;
import io.tocsin.model.Trend;
import io.tocsin.model.Window;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The fact types that the left side of a rule can match, and their fields. */
public final class FactTypes {
    private static final SortedMap<String, Class<?>> TYPES = new TreeMap<>();
    private static final Map<Class<?>, SortedSet<String>> FIELDS = new ConcurrentHashMap<>();

    static {
        for (Class<?> type : List.of(
                ComponentHealth.class,
                HealthCheck.class,
                ThroughputMetric.class,
                LatencyMetric.class,
                ResourceUsage.class,
                Metric.class,
                MetricAlert.class,
                PerformanceAnalysis.class,
                ExternalAlert.class,
                ClusterHealth.class,
                NodeListedAsUnhealthy.class,
                Source.class,
                SilentNodes.class,
                Outage.class,
                LostNode.class,
                Dependency.class,
                Topology.class,
                Trend.class,
                Window.class,
                Total.class,
                Alert.class,
                Recurrence.class,
                RecentEvent.class,
                OverdueEvent.class,
                NamedMetrics.class,
                TimeOfDay.class)) {
            TYPES.put(type.getSimpleName(), type);
        }
    }

    private FactTypes() {}

    /** The fact type of this simple name; null if there is none. */
    public static Class<?> type(String name) {
        return TYPES.get(name);
    }

    /** The simple names of all fact types. */
    public static Set<String> names() {
        return Collections.unmodifiableSet(TYPES.keySet());
    }

    /** The fields of a fact type, which are its methods without parameters. */
    public static SortedSet<String> fields(Class<?> type) {
        return FIELDS.computeIfAbsent(type, FactTypes::readFields);
    }

    private static SortedSet<String> readFields(Class<?> type) {
        SortedSet<String> fields = new TreeSet<>();
        for (Method method : type.getMethods()) {
            if (method.getParameterCount() == 0
                    && !Modifier.isStatic(method.getModifiers())
                    && method.getReturnType() != void.class
                    && method.getReturnType() != type
                    && method.getDeclaringClass() != Object.class
                    && !List.of("hashCode", "toString", "clone", "getClass").contains(method.getName())) {
                fields.add(method.getName());
            }
        }
        return Collections.unmodifiableSortedSet(fields);
    }

    /** The type of a field of a fact type; null if there is no such field. */
    public static Class<?> fieldType(Class<?> fact, String field) {
        try {
            Class<?> type = fact.getMethod(field).getReturnType();
            return type == void.class ? null : type;
        } catch (NoSuchMethodException none) {
            return null;
        }
    }

    /** A class of {@code io.tocsin.model} by its simple name; null if there is none. */
    public static Class<?> modelClass(String name) {
        return load("io.tocsin.model." + name);
    }

    /** A class by its full name; null if there is none. */
    public static Class<?> load(String name) {
        try {
            return Class.forName(name, false, FactTypes.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError none) {
            return null;
        }
    }

    /** The names of the constants of an enum. */
    public static TreeSet<String> constants(Class<?> type) {
        return Arrays.stream(type.getEnumConstants())
                .map(constant -> ((Enum<?>) constant).name())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The hint for an unknown word: {@code did you mean x? There are x, y}, or only the list if no word is near. */
    public static String hint(String found, Collection<String> known) {
        String all = String.join(", ", known);
        return nearest(found, known)
                .map(word -> "did you mean " + word + "? There are " + all)
                .orElse("there are " + all);
    }

    /** The known word that was probably meant: at most a third of its letters differ, or two. */
    public static Optional<String> nearest(String found, Collection<String> known) {
        return Text.nearest(found, known, Math.max(2, found.length() / 3));
    }
}
