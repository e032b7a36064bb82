package io.tocsin.model;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Helpers for rules, without state and defined for every argument; {@code import static io.tocsin.model.Rules.*}. */
public final class Rules {
    private static final Pattern DOWN =
            Pattern.compile("(?i)(instance|target|node|host|server|exporter)[_ -]?(down|missing|unreachable)$");
    private static final Pattern NODE_JOB = Pattern.compile("(?<![a-z])node(s|exporter)?(?![a-z])");
    private static final Pattern PORT = Pattern.compile(":(\\d+)$");

    private static final int MOST_EXPRESSIONS = 1000;

    /** Compiled expressions by their text. */
    private static final Map<String, BoundedRegex> EXPRESSIONS = new ConcurrentHashMap<>();

    private static final List<String> VERSION_LABELS =
            List.of("release", "short_version", "redis_version", "rabbitmq_version", "server_version", "version");

    private static final Set<String> PAGE_FAILURES = Set.of("status", "timeout", "connection", "content");

    private Rules() {}

    /** A duration in seconds. */
    public static Duration seconds(long seconds) {
        return Duration.ofSeconds(seconds);
    }

    /** A duration in minutes. */
    public static Duration minutes(long minutes) {
        return Duration.ofMinutes(minutes);
    }

    /** A duration in hours. */
    public static Duration hours(long hours) {
        return Duration.ofHours(hours);
    }

    /**
     * Whether an hour is within a part of the day, which may span midnight: {@code within(hour, 22, 6)} is the night.
     *
     * @param hour the current hour, 0 to 23
     * @param from the first hour of the part
     * @param to the hour at which it ends; the same as {@code from} for the whole day
     */
    public static boolean within(int hour, int from, int to) {
        return from < to ? hour >= from && hour < to : hour >= from || hour < to;
    }

    /** The number under a name of a free-form map; NaN if there is none, so that a comparison is false. */
    public static double num(Map<String, Object> map, String name) {
        return map != null && map.get(name) instanceof Number number ? number.doubleValue() : Double.NaN;
    }

    /** The text under a name of a free-form map; empty if there is none. */
    public static String text(Map<String, Object> map, String name) {
        Object value = map == null ? null : map.get(name);
        return value == null ? "" : value.toString();
    }

    /** The value, or another one if it is null. */
    public static <T> T given(T value, T otherwise) {
        return value == null ? otherwise : value;
    }

    /** An instant to the second, such as {@code 2026-03-01T12:00:00Z}; {@code never} for null. */
    public static String time(Instant instant) {
        return instant == null
                ? "never"
                : instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /**
     * How long a health check may fail before it is an alert: 30 seconds; if it hears nothing, its time to live, after which its
     * node is known to be silent or not.
     */
    public static Duration patience(HealthCheck check) {
        Duration ttl = check.head().ttl();
        return check.connection() == null || ttl == null ? Duration.ofSeconds(30) : ttl;
    }

    /** The time of an instant within the last day, {@code 08:53 UTC}; {@code never} for null. */
    public static String clock(Instant instant) {
        return instant == null ? "never" : instant.toString().substring(11, 16) + " UTC";
    }

    /**
     * The time until a value reaches a maximum at its present slope.
     *
     * @param ceiling the maximum, in the value's unit
     * @param value the present value
     * @param slopePerMinute its growth a minute
     * @return whole minutes, 0 if it is reached already, NaN if the value does not grow, so that a comparison is false
     */
    public static double minutesUntil(double ceiling, double value, double slopePerMinute) {
        return slopePerMinute > 0 ? Math.ceil(Math.max(0, ceiling - value) / slopePerMinute) : Double.NaN;
    }

    /**
     * The nodes of collected facts, sorted, without duplicates. An alert about a {@linkplain FailedNode failed node} that has reported
     * again is left out, here and in all helpers that count nodes.
     *
     * @param facts collections of readings, sources, alerts, declared facts with a field {@code node}, or names of nodes
     */
    public static List<String> nodesOf(Collection<?>... facts) {
        List<String> nodes = new ArrayList<>();
        for (Collection<?> part : facts) {
            for (Object fact : part instanceof CollectedFacts
                    ? CollectedFacts.countsOf(part).nodes()
                    : part) {
                String node = node(fact);
                if (node != null) {
                    nodes.add(node);
                }
            }
        }
        // cheap, as the nodes of a collected list are sorted already; a sorted stream finds duplicates without a set
        return nodes.stream().sorted().distinct().toList();
    }

    /** The nodes that collected {@link ClusterHealth} facts list as unhealthy, sorted, without duplicates. */
    public static List<String> unhealthyIn(Collection<?> reports) {
        return listedIn(reports, ClusterHealth::unhealthyNodes);
    }

    /** The nodes that collected {@link ClusterHealth} facts list as degraded, sorted, without duplicates. */
    public static List<String> degradedIn(Collection<?> reports) {
        return listedIn(reports, ClusterHealth::degradedNodes);
    }

    private static List<String> listedIn(Collection<?> reports, Function<ClusterHealth, List<String>> list) {
        return nodesOf(reports.stream()
                .filter(ClusterHealth.class::isInstance)
                .flatMap(report -> list.apply((ClusterHealth) report).stream())
                .toList());
    }

    /** The names of collected health checks, sorted, without duplicates. */
    public static List<String> checksOf(Collection<?> facts) {
        Set<String> checks = new TreeSet<>();
        for (Object fact : facts) {
            if (fact instanceof HealthCheck check) {
                checks.add(check.checkName());
            }
        }
        return List.copyOf(checks);
    }

    /** The {@code nodes} that any of the collected facts is about, sorted, without duplicates. */
    public static List<String> among(Collection<?> nodes, Collection<?>... facts) {
        List<String> named = nodesOf(facts);
        Set<?> known = named.isEmpty() ? Set.of() : new HashSet<>(nodes);
        return named.stream().filter(known::contains).toList();
    }

    /**
     * Whether fewer nodes than a quorum are left.
     *
     * @param nodes all nodes there should be
     * @param quorum how many of them must be up
     * @param down collections of facts about nodes that are down; nodes outside {@code nodes} are ignored
     */
    public static boolean lacksQuorum(Collection<?> nodes, int quorum, Collection<?>... down) {
        return nodes.size() - among(nodes, down).size() < quorum;
    }

    /** Whether the collected facts are about more than half of {@code nodes}. */
    public static boolean isMost(Collection<?> nodes, Collection<?>... facts) {
        return among(nodes, facts).size() * 2 > nodes.size();
    }

    /** The nodes to which collected health checks find no connection while none passes or is answered, sorted, without duplicates. */
    public static List<String> unreachable(Collection<?> checks) {
        return CollectedFacts.countsOf(checks).unreachable();
    }

    /** Whether collected health checks find no connection to {@code fewest} nodes or more, and to more than half of their nodes. */
    public static boolean losesMost(Collection<?> checks, int fewest) {
        return CollectedFacts.countsOf(checks).losesMost(fewest);
    }

    /** Whether all collected health checks that find no connection have the same {@link HealthCheck#place}, and have one. */
    public static boolean lostInOnePlace(Collection<?> checks) {
        return CollectedFacts.countsOf(checks).lostInOnePlace();
    }

    /** The host names that collected health checks cannot resolve, sorted, without duplicates. */
    public static List<String> unresolvedNames(Collection<?> checks) {
        return CollectedFacts.countsOf(checks).unresolvedNames();
    }

    /**
     * Whether name resolution fails for collected health checks: at least two of their host names do not resolve, and more than
     * three quarters of them. A few may still resolve from a cache or from {@code /etc/hosts}.
     */
    public static boolean losesNames(Collection<?> checks) {
        return CollectedFacts.countsOf(checks).losesNames();
    }

    /** What the probe of a component has found, after a colon: {@code ": connection refused"}; empty if no probe says it. */
    public static String probeError(ComponentHealth component) {
        Object error = component.details().get("error");
        return error == null || !component.details().containsKey("check") ? "" : ": " + error;
    }

    /** What to call a probed component: its node if it is the whole {@code site}, as {@code add} names a front page. */
    public static String probed(ComponentHealth component) {
        return component.component().equals("site") && component.node() != null
                ? component.node()
                : component.component();
    }

    /** That a component is unhealthy, and why. Of a probed page: {@code shop is down: status 502 from https://shop.example.org}. */
    public static String saysUnhealthy(ComponentHealth component) {
        if (component.cluster().equals("tocsin") && component.details().get("members_left") instanceof Number left) {
            return "this member of Tocsin is lost; " + (left.intValue() == 1 ? "one is" : left.intValue() + " are")
                    + " left, and alerting goes on";
        }
        if (pageFailure(component).isEmpty()) {
            return component.component() + " is unhealthy" + probeError(component);
        }
        String status = text(component.details(), "status");
        String url = text(component.details(), "url");
        String error = text(component.details(), "error");
        // the reason comes first, as a locked phone cuts the line
        String reason = error.startsWith(url + ": ")
                ? error.substring(url.length() + 2).replace(", expected a response", "") + " at " + url
                : error;
        return probed(component) + " is down: " + (status.isEmpty() ? reason : "status " + status + " from " + url);
    }

    /** The default runbook for a component. For a probed page, it is the section about its kind of failure. */
    public static String runbookOf(ComponentHealth component) {
        String failure = pageFailure(component);
        return failure.isEmpty() ? "docs/runbooks/component.md" : "docs/runbooks/site.md#" + failure;
    }

    private static String pageFailure(ComponentHealth component) {
        String failure = text(component.details(), "failure");
        return component.details().containsKey("url") && PAGE_FAILURES.contains(failure) ? failure : "";
    }

    /** How a probe has been, for the end of a message: {@code " failed 20 of its last 60 checks: connection refused"}. */
    public static String failedChecks(Window results, HealthCheck newest) {
        String reason = given(newest.error(), text(newest.details(), "last_error"));
        return " failed " + results.failures() + " of its last " + results.count() + " checks"
                + (reason.isEmpty() ? "" : ": " + reason);
    }

    /** Up to three names, and how many more there are: {@code n1 and n2}, {@code n1, n2, n3 and 4 more}. */
    public static String some(List<String> names) {
        int listed = Math.min(3, names.size() - 1);
        if (listed <= 0) {
            return String.join("", names);
        }
        int more = names.size() - listed;
        return String.join(", ", names.subList(0, listed)) + " and " + (more == 1 ? names.get(listed) : more + " more");
    }

    /**
     * Whether the name of an alert of another system says that it cannot scrape a target: it ends in one of {@code Instance},
     * {@code Target}, {@code Node}, {@code Host}, {@code Server} and {@code Exporter}, and one of {@code Down}, {@code Missing} and
     * {@code Unreachable}, in any letter case.
     */
    public static boolean saysDown(String alertType) {
        return DOWN.matcher(alertType).find();
    }

    /**
     * Whether an alert {@link #saysDown} of the exporter of a machine: its job has the word {@code node} in its name, or its instance has no
     * port or that of node_exporter or windows_exporter.
     */
    public static boolean saysMachineDown(String alertType, Map<String, String> labels) {
        return saysDown(alertType)
                && (NODE_JOB.matcher(labels.getOrDefault("job", "")).find()
                        || Set.of("", "9100", "9182").contains(port(labels)));
    }

    /** The port in the label {@code instance}; empty without one. */
    public static String port(Map<String, String> labels) {
        Matcher port = PORT.matcher(labels.getOrDefault("instance", ""));
        return port.find() ? port.group(1) : "";
    }

    /**
     * Whether two sets of labels agree in {@code job}, {@code instance} and {@code target}, so that they are about the same
     * instance of a service. Compare the nodes too, because an {@code instance} that only repeats the node is left out.
     */
    public static boolean sameTarget(Map<String, String> labels, Map<String, String> other) {
        return Objects.equals(labels.get("instance"), other.get("instance"))
                && Objects.equals(labels.get("job"), other.get("job"))
                && Objects.equals(labels.get("target"), other.get("target"));
    }

    /**
     * The version in the labels of a metric such as {@code node_uname_info}: the first of {@code release}, {@code short_version},
     * {@code redis_version}, {@code rabbitmq_version}, {@code server_version} and {@code version} that it has; empty if it has none.
     */
    public static String version(Reading info) {
        for (String name : VERSION_LABELS) {
            String version = info == null ? null : info.labels().get(name);
            if (version != null) {
                return version;
            }
        }
        return "";
    }

    /** Whether a reading has another {@link #version} than a former one of the same target, at most half an hour earlier. */
    public static boolean hasNewVersion(Reading info, Reading former) {
        return !version(info).isEmpty()
                && !version(former).isEmpty()
                && !version(info).equals(version(former))
                && sameTarget(info.labels(), former.labels())
                && info.receivedAt().isAfter(former.receivedAt())
                && !info.receivedAt().isAfter(former.receivedAt().plus(minutes(30)));
    }

    /** Whether two alerts began within {@link Incident#ONE_OUTAGE} of one another. */
    public static boolean beganTogether(Instant since, Instant other) {
        return Duration.between(since, other).abs().compareTo(Incident.ONE_OUTAGE) <= 0;
    }

    /**
     * A label of an alert as matchers see it: {@code alertname}, {@code cluster}, {@code node}, {@code subject} and
     * {@code severity} are its fields where it has no such label. {@code sent.severity} and the like are the labels as another
     * system sent them. Empty if it has none.
     */
    public static String label(Alert alert, String name) {
        String own = alert.labels().get(name);
        if (own != null) {
            return own;
        }
        return switch (name) {
            case "alertname" -> alert.alertType();
            case "cluster" -> alert.cluster();
            case "node" -> alert.node() == null ? "" : alert.node();
            case "subject" -> alert.subject();
            case "severity" -> alert.severity().wire();
            default -> name.startsWith(SentLabels.PREFIX) ? SentLabels.label(alert, SentLabels.plain(name)) : "";
        };
    }

    /** Whether an alert is one that another monitoring system has sent, such as Prometheus or Grafana. */
    public static boolean wasSent(Alert alert) {
        return alert.symptom().sent() != null;
    }

    /**
     * Whether an RE2 expression matches all of a text, as in a matcher. Unlike {@code matches}, it takes time in proportion to the
     * text whatever the expression is. False if the text is null.
     *
     * @throws IllegalArgumentException if the expression is invalid or too large, which takes the rule out of force
     */
    public static boolean matchesRe2(String text, String expression) {
        BoundedRegex compiled = EXPRESSIONS.get(expression);
        if (compiled == null) {
            compiled = BoundedRegex.compile(expression);
            if (EXPRESSIONS.size() >= MOST_EXPRESSIONS) {
                EXPRESSIONS.clear();
            }
            EXPRESSIONS.put(expression, compiled);
        }
        return text != null && compiled.matches(text);
    }

    /** A label of a reading; {@code cluster} and {@code node} are its fields where it has no such label. Empty if it has none. */
    public static String label(Reading reading, String name) {
        String own = reading.labels().get(name);
        if (own != null) {
            return own;
        }
        return switch (name) {
            case "cluster" -> given(reading.cluster(), "");
            case "node" -> given(reading.node(), "");
            default -> "";
        };
    }

    /**
     * A label of a window or total; empty if it has none. {@code node} is its field where it has no such label, and a window also
     * has the {@code cluster}, {@code check} and {@code operation} of its series, as in {@code where}.
     */
    public static String label(Statistics windowOrTotal, String name) {
        String own = windowOrTotal.labels().get(name);
        if (own != null) {
            return own;
        }
        if (name.equals("node")) {
            return given(windowOrTotal.node(), "");
        }
        return windowOrTotal instanceof Window ? SeriesNames.field(windowOrTotal.key(), name) : "";
    }

    /** A label of an event; {@code node} is its field where it has no such label. Empty if it has none. */
    public static String label(TimedEvent event, String name) {
        return event.labels().getOrDefault(name, name.equals("node") ? given(event.node(), "") : "");
    }

    /** A label of a node or check; {@code node} is its field where it has no such label. Empty if it has none. */
    public static String label(Source source, String name) {
        return source.labels().getOrDefault(name, name.equals("node") ? given(source.node(), "") : "");
    }

    /** A label of a reading, window, total or group as Prometheus has it. It differs for {@code instance}, {@code node} and {@code cluster}. */
    public static String promLabel(Object series, String name) {
        return PrometheusLabels.label(series, name);
    }

    /** The group of a reading, window or total by some of its labels, as with {@code by} and {@code on} in PromQL. */
    public static LabelGroup by(Object series, String... names) {
        return PrometheusLabels.by(series, List.of(names));
    }

    /** Its group by its node and all other labels than these, as with {@code without} and {@code ignoring} in PromQL. */
    public static LabelGroup without(Object series, String... names) {
        return PrometheusLabels.without(series, List.of(names));
    }

    /** Whether two series have the same labels, apart from those that name the replica of a Prometheus. Compare the nodes too. */
    public static boolean sameLabels(Map<String, String> labels, Map<String, String> other) {
        return PrometheusLabels.areSame(labels, other);
    }

    /** The {@code up} of Prometheus: 1 or 0 for the check of a scrape, by Tocsin or a Prometheus, and NaN for any other check. */
    public static double up(HealthCheck check) {
        boolean ofScrape =
                check.checkName().equals("scrape") || check.checkName().equals(label(check, "job"));
        return !ofScrape ? Double.NaN : check.result() == CheckResult.PASS ? 1 : 0;
    }

    /** When a reading was observed, in seconds since 1970; NaN for one that a rule has concluded. */
    public static double timeOf(Reading reading) {
        return reading.receivedAt() == null
                ? Double.NaN
                : reading.head().order().toEpochMilli() / 1000.0;
    }

    /**
     * One number divided by another, with decimals also for whole numbers.
     *
     * @return NaN if the divisor is zero or a number is null, so that no limit is crossed, whether upper or lower
     */
    public static double ratio(Number dividend, Number divisor) {
        return dividend == null || divisor == null || divisor.doubleValue() == 0
                ? Double.NaN
                : dividend.doubleValue() / divisor.doubleValue();
    }

    /** One number divided by another as in PromQL: infinite if only the divisor is zero, and NaN if both are. */
    public static double divide(double dividend, double divisor) {
        return dividend / divisor;
    }

    /** Whether labels include all of another set, which may be empty. */
    public static boolean hasLabels(Map<String, String> labels, Map<String, String> some) {
        return labels.entrySet().containsAll(some.entrySet());
    }

    /** Whether two sets of labels have the same value for each name that both have. */
    public static boolean labelsAgree(Map<String, String> labels, Map<String, String> other) {
        return labels.entrySet().stream()
                .allMatch(label -> label.getValue().equals(other.getOrDefault(label.getKey(), label.getValue())));
    }

    /** Labels in the order of their names, without the given ones and without those that are empty. */
    public static Map<String, String> labelsExcept(Map<String, String> labels, String... names) {
        Map<String, String> left = new TreeMap<>(labels);
        for (String name : names) {
            left.remove(name);
        }
        left.values().removeIf(String::isEmpty);
        return left;
    }

    /**
     * The part of its node that a reading is about, by its labels: {@code /var}; the other text if it has none. A disk is called by its
     * mount or device, and its other labels follow: {@code /var (team=db)}.
     */
    public static String part(Reading reading, String otherwise) {
        Map<String, String> labels = reading.head().seriesLabels();
        if (reading instanceof ResourceUsage usage && usage.resourceType() == ResourceType.DISK) {
            Map<String, String> others = new TreeMap<>(labels);
            return DiskName.label(labels).map(others::remove).orElse(otherwise) + whichSeries(others, reading.node());
        }
        return labels.isEmpty() ? otherwise : String.join(", ", new TreeMap<>(labels).values());
    }

    /**
     * The labels that tell a reading from others of its name, for the end of a message: {@code " (queue=mail)"}; empty if there
     * are none, and cut at 200 characters. {@code job} and {@code instance} are among them only if no node says where the reading comes from.
     */
    public static String whichSeries(Reading reading) {
        return whichSeries(reading.head().seriesLabels(), reading.node());
    }

    /** The same for the series of a window, or the group of a total. */
    public static String whichSeries(Statistics windowOrTotal) {
        return whichSeries(windowOrTotal.labels(), windowOrTotal.node());
    }

    /** The same for a group of series. */
    public static String whichSeries(LabelGroup group) {
        return whichSeries(group.labels(), group.node());
    }

    private static String whichSeries(Map<String, String> all, String node) {
        Map<String, String> labels = new TreeMap<>(all);
        if (node != null) {
            labels.keySet().removeAll(Set.of("job", "instance"));
        }
        String listed = Text.labels(labels);
        return labels.isEmpty() ? "" : " (" + Text.clean(Text.cut(listed.substring(1, listed.length() - 1), 200)) + ")";
    }

    /** A value with at most two decimals. */
    public static String fig(double value) {
        return Text.number(value);
    }

    /** A number of bytes as people say it, in steps of 1,024: {@code 1.5 GiB}. */
    public static String asSize(double bytes) {
        return Quantities.size(bytes, false);
    }

    /** A number of bytes in steps of 1,000: {@code 1.61 GB}. */
    public static String asDecimalSize(double bytes) {
        return Quantities.size(bytes, true);
    }

    /** A number of seconds as people say it, in at most two units: {@code 250 ms} or {@code 2 hours 5 minutes}. */
    public static String asDuration(double seconds) {
        return Quantities.duration(seconds);
    }

    /** A share in percent: {@code 93 %} for 0.93. */
    public static String asPercent(double share) {
        return Text.number(share * 100) + " %";
    }

    /**
     * The health of a cluster from its unhealthy and degraded nodes.
     *
     * @param cluster the monitored cluster
     * @param nodes all nodes it should have
     * @param quorum how many must be up; 0 if not configured, then the quorum is always available
     * @param unhealthy nodes that are down or silent; nodes outside {@code nodes} are ignored
     * @param degraded nodes that are degraded; those that are unhealthy too count as unhealthy
     */
    public static ClusterHealth clusterHealth(
            String cluster, Collection<?> nodes, int quorum, Collection<?> unhealthy, Collection<?> degraded) {
        return clusterHealth(cluster, nodes.size(), quorum, among(nodes, unhealthy), among(nodes, degraded));
    }

    /**
     * The health of a cluster without configuration: its nodes are those that have reported, and the quorum is always
     * available. Names no cluster; the session that concludes it sets its own.
     *
     * @param nodes number of nodes that have reported
     * @param unhealthy nodes that are down or silent
     * @param degraded nodes that are degraded; those that are unhealthy too count as unhealthy
     */
    public static ClusterHealth clusterHealth(long nodes, Collection<?> unhealthy, Collection<?> degraded) {
        return clusterHealth(null, nodes, 0, unhealthy, degraded);
    }

    private static ClusterHealth clusterHealth(
            String cluster, long nodes, int quorum, Collection<?> unhealthy, Collection<?> degraded) {
        List<String> down = nodesOf(unhealthy);
        List<String> poor = new ArrayList<>(nodesOf(degraded));
        poor.removeAll(new HashSet<>(down));
        long healthy = Math.max(0, nodes - down.size() - poor.size());
        boolean lost = quorum > 0 && nodes - down.size() < quorum;
        boolean failed = lost || down.size() * 2L > nodes;
        return new ClusterHealth(
                new Head(cluster, null, null, null, Map.of(), null, true, null),
                failed
                        ? HealthStatus.UNHEALTHY
                        : down.isEmpty() && poor.isEmpty() ? HealthStatus.HEALTHY : HealthStatus.DEGRADED,
                (int) healthy,
                (int) nodes,
                List.copyOf(poor),
                down,
                lost ? QuorumStatus.LOST : QuorumStatus.AVAILABLE,
                Origin.DERIVED);
    }

    static String node(Object fact) {
        if (fact instanceof String name) {
            return name;
        }
        if (fact instanceof Telemetry telemetry) {
            return telemetry.node();
        }
        if (fact instanceof Source source) {
            return source.node();
        }
        if (fact instanceof Alert alert) {
            return FailedNode.hasReportedAgain(alert) ? null : alert.node();
        }
        return fact instanceof DeclaredFact declared ? DeclaredFact.nodeOf(declared) : null;
    }
}
