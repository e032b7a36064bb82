package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.exceptions.MarkedLimits;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Statistics;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.Total;
import io.tocsin.model.Window;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.drools.base.base.ValueResolver;
import org.drools.core.common.DefaultFactHandle;
import org.drools.core.impl.InternalRuleBase;
import org.drools.core.reteoo.AlphaNode;
import org.drools.core.reteoo.ObjectSink;
import org.drools.core.reteoo.ObjectTypeNode;
import org.drools.modelcompiler.constraints.LambdaConstraint;
import org.kie.api.KieBase;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.rule.FactHandle;

/**
 * Spares the engine readings, windows and totals that cannot change a match: neither the new fact nor the one before it passes the
 * constraints that some pattern puts on it alone, or the limit of a row. For most readings that is most of the work. The
 * constraints come from the compiled network, not from the text of the rules. One filter serves all sessions of a rule base, on any
 * thread.
 *
 * <p>The system property {@value #SWITCH} set to {@code false} turns the filter off: sessions conclude the same and take up
 * about half as many readings a second. It is there for an upgrade of Drools that ships before this class fits the new network.
 */
public final class AlphaFilter {
    static final String SWITCH = "tocsin.alphaFilter";

    /** The field that tells series of one type apart, beside the node; constraints on it alone are tested once for a value. */
    private record SeriesField(String name, Function<Object, Object> value) {}

    private static final Map<Class<?>, SeriesField> SERIES_FIELDS = Map.of(
            Metric.class, new SeriesField("name", reading -> ((Metric) reading).name()),
            ResourceUsage.class, new SeriesField("resourceType", reading -> ((ResourceUsage) reading).resourceType()),
            ComponentHealth.class, new SeriesField("component", reading -> ((ComponentHealth) reading).component()),
            HealthCheck.class, new SeriesField("checkName", reading -> ((HealthCheck) reading).checkName()),
            LatencyMetric.class, new SeriesField("operation", reading -> ((LatencyMetric) reading).operation()),
            ThroughputMetric.class, new SeriesField("operation", reading -> ((ThroughputMetric) reading).operation()),
            MetricAlert.class, new SeriesField("metricName", reading -> ((MetricAlert) reading).metricName()),
            Window.class, new SeriesField("metric", window -> ((Window) window).metric()),
            Total.class, new SeriesField("metric", total -> ((Total) total).metric()));

    private static final SeriesField NO_FIELD = new SeriesField("", reading -> Reading.class);

    private static final String LITERAL = "\\s*+(?:\"[^\"\\\\]*\"|[A-Z]\\w*(?:\\.[A-Z]\\w*)+)\\s*+";

    /** Matches {@code name == "a"}, {@code name in ("a", "b")} and {@code name.endsWith("_up")}. */
    private static final Pattern WITH_LITERALS = Pattern.compile(
            "(\\w++)(?:\\s*+==%1$s|\\s++in\\s*+\\(%1$s(?:,%1$s)*+\\)|\\.endsWith\\(%1$s\\))".formatted(LITERAL));

    /** Values remembered for a type. Beyond it they are looked up anew, so that ever new names do not fill the heap. */
    private static final int MAX_VALUES = 100_000;

    /** After so many uses, a probe is replaced: a reference in an old object takes the garbage collector more time to track. */
    private static final int PROBE_USES = 1024;

    /**
     * What each reading of a series is tested against.
     *
     * @param nodes the first constraint on each way into the network that depends on more than the series
     * @param always whether a way has no such constraint, so that the engine needs every reading
     */
    record AlphaTests(AlphaNode[] nodes, boolean always) {}

    private static final AlphaTests ALWAYS = new AlphaTests(new AlphaNode[0], true);

    /** Null if the filter is off. */
    private final List<ObjectTypeNode> types;

    private final Map<Class<?>, Map<Object, AlphaTests>> tests = new ConcurrentHashMap<>();
    private final Map<AlphaNode, Optional<String>> comparedFields = new ConcurrentHashMap<>();

    /** A filter for all sessions of a rule base, whose rules must not change any more. */
    public AlphaFilter(KieBase rules) {
        boolean on = !"false".equals(System.getProperty(SWITCH));
        this.types = on ? ((InternalRuleBase) rules).getRete().getObjectTypeNodes() : null;
    }

    /**
     * The readings, windows and totals of one session, which must be of this filter's rule base.
     *
     * @param rows by metric, whether a row of the session's limit tables may match a fact
     * @param limits gives the exceptions under which the engine will test a fact; null if no limit differs from the written one
     */
    public InSession in(
            KieSession session,
            Map<String, Predicate<Object>> rows,
            Function<FilteredFact, MarkedLimits.Lookup> limits) {
        return new InSession(session, rows, limits);
    }

    /** Passes facts on to one session as far as they can change a match. Belongs to the session's thread. */
    public final class InSession {
        private final KieSession session;
        private final ValueResolver resolver;
        private final Map<String, Predicate<Object>> rows;
        private final Function<FilteredFact, MarkedLimits.Lookup> limits;
        private DefaultFactHandle probe = new DefaultFactHandle();
        private int probed;
        private int edition = 1;

        private InSession(
                KieSession session,
                Map<String, Predicate<Object>> rows,
                Function<FilteredFact, MarkedLimits.Lookup> limits) {
            this.rows = rows;
            this.limits = limits;
            this.session = session;
            this.resolver = types == null ? null : (ValueResolver) session;
        }

        /** Inserts a new fact, or the newest one into a new session. */
        public void insert(FilteredFact fact) {
            fact.detach();
            update(fact);
        }

        /** Inserts, updates or deletes a fact so that the engine has the newest one, unless that cannot change a match. */
        public void update(FilteredFact fact) {
            Object newest = fact.forEngine();
            if (newest == null) {
                delete(fact);
            } else if (fact.handle == null) {
                String metric = newest instanceof Reading reading ? reading.metric() : ((Statistics) newest).metric();
                fact.rows = metric == null ? null : rows.get(metric);
                fact.tests = testsOf(newest, resolver);
                fact.idleUnder = passes(fact) ? 0 : edition;
                fact.handle = session.insert(newest);
            } else {
                boolean wasIdle = fact.idleUnder == edition;
                fact.idleUnder = passes(fact) ? 0 : edition;
                if (!wasIdle || fact.idleUnder == 0) {
                    session.update(fact.handle, newest);
                }
            }
        }

        /** Passes on the next update of every fact, as the engine may judge the one that it holds by other limits than the filter did. */
        public void limitsChanged() {
            edition++;
        }

        /** Deletes a fact, if the engine has it. */
        public void delete(FilteredFact fact) {
            if (fact.handle != null) {
                session.delete(fact.handle);
                fact.detach();
            }
        }

        private boolean passes(FilteredFact fact) {
            if (fact.tests.always) {
                return true;
            }
            MarkedLimits.Lookup exceptions =
                    fact.tests.nodes.length == 0 && fact.rows == null ? null : limits.apply(fact);
            return exceptions == null ? passesAny(fact) : MarkedLimits.under(exceptions, () -> passesAny(fact));
        }

        private boolean passesAny(FilteredFact fact) {
            if (++probed == PROBE_USES) {
                probe = new DefaultFactHandle();
                probed = 0;
            }
            probe.setObject(fact.forEngine());
            try {
                for (AlphaNode node : fact.tests.nodes) {
                    if (passes(node)) {
                        return true;
                    }
                }
                return fact.rows != null && fact.rows.test(fact.forEngine());
            } catch (RuntimeException | StackOverflowError fault) {
                // the engine runs into it again and names the rule
                return true;
            }
        }

        private boolean passes(AlphaNode node) {
            if (!node.getConstraint().isAllowed(probe, resolver)) {
                return false;
            }
            for (ObjectSink sink : node.getObjectSinkPropagator().getSinks()) {
                if (!(sink instanceof AlphaNode next) || passes(next)) {
                    return true;
                }
            }
            return false;
        }
    }

    AlphaTests testsOf(Object fact, ValueResolver session) {
        if (types == null) {
            return ALWAYS;
        }
        SeriesField field = SERIES_FIELDS.getOrDefault(fact.getClass(), NO_FIELD);
        Map<Object, AlphaTests> ofType = tests.computeIfAbsent(fact.getClass(), type -> new ConcurrentHashMap<>());
        Object value = field.value.apply(fact);
        AlphaTests found = ofType.get(value);
        if (found == null) {
            found = find(fact, field, session);
            if (ofType.size() >= MAX_VALUES) {
                ofType.clear();
            }
            ofType.put(value, found);
        }
        return found;
    }

    private AlphaTests find(Object fact, SeriesField field, ValueResolver session) {
        FactHandle handle = new DefaultFactHandle(0, fact);
        List<AlphaNode> nodes = new ArrayList<>();
        for (ObjectTypeNode type : types) {
            // only the rules of limit tables match facts of several types, and their rows say which ones they need
            boolean ofTables = type.getObjectType().isAssignableFrom(Reading.class)
                    || type.getObjectType().isAssignableFrom(Statistics.class);
            if (!ofTables
                    && type.getObjectType().isAssignableFrom(fact.getClass())
                    && !collect(type.getObjectSinkPropagator().getSinks(), handle, field, session, nodes)) {
                return ALWAYS;
            }
        }
        return new AlphaTests(nodes.toArray(AlphaNode[]::new), false);
    }

    /** Adds the tests behind some nodes; false if there is a way without any. */
    private boolean collect(
            ObjectSink[] sinks, FactHandle fact, SeriesField field, ValueResolver session, List<AlphaNode> nodes) {
        for (ObjectSink sink : sinks) {
            if (!(sink instanceof AlphaNode alpha)) {
                return false;
            }
            boolean ofSeries = comparedFields
                    .computeIfAbsent(alpha, AlphaFilter::comparedField)
                    .equals(Optional.of(field.name));
            if (!ofSeries) {
                nodes.add(alpha);
            } else if (alpha.getConstraint().isAllowed(fact, session)
                    && !collect(alpha.getObjectSinkPropagator().getSinks(), fact, field, session, nodes)) {
                return false;
            }
        }
        return true;
    }

    /** The field that a constraint compares with strings or constants; empty if it does anything else. */
    private static Optional<String> comparedField(AlphaNode alpha) {
        if (!(alpha.getConstraint() instanceof LambdaConstraint lambda) || lambda.getPredicateInformation() == null) {
            return Optional.empty();
        }
        Matcher comparison = WITH_LITERALS.matcher(
                String.valueOf(lambda.getPredicateInformation().getStringConstraint()));
        return comparison.matches() ? Optional.of(comparison.group(1)) : Optional.empty();
    }
}
