package io.tocsin.model;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The result of one health check of a node.
 *
 * @param head common fields
 * @param checkName the check, such as {@code persistence_check}
 * @param result the result
 * @param durationMs duration in milliseconds; null if unknown
 * @param details free form
 * @param error the error; null if there was none
 */
public record HealthCheck(
        Head head, String checkName, CheckResult result, Double durationMs, Map<String, Object> details, String error)
        implements Reading {
    /** Its name on the wire. */
    public static final String TYPE = "health_check";

    /** Prefix of the names of checks that report the health of a receiver of notifications. */
    public static final String RECEIVER = "receiver:";

    /** Prefix of the names of checks that are monitoring plugins, whose results are about anything. */
    public static final String PLUGIN = "plugin:";

    /** The name in {@code details} under which a check says how severe its failure is, see {@link #severity}. */
    public static final String SEVERITY = "severity";

    /**
     * The name in {@code details} under which a failing check says with {@code true} that it has found out nothing, as a plugin that cannot
     * be started or does not end. Such a result can open an alert, but does not lower the severity of an open one.
     */
    public static final String INCONCLUSIVE = "inconclusive";

    /**
     * The name in {@code details} under which a failing check says that it is about how people are reached: {@code method}, {@code
     * person} or {@code service}. Nobody is called about an alert that has it in its context.
     */
    public static final String CONTACT = "contact_failure";

    /** The name in {@code details} under which a check says that the node itself has answered, see {@link #answeredByNode}. */
    public static final String ANSWERED_BY_NODE = "answered_by_node";

    /** The name in {@code details} under which a check says that it has heard nothing from its node, see {@link #connection}. */
    public static final String CONNECTION = "node_connection";

    /** The name in {@code details} under which a check names the host that it runs on, see {@link #observer}. */
    public static final String OBSERVER = "observer";

    /** The name in {@code details} under which a probe names the component that it checks. */
    public static final String COMPONENT = "component";

    /** The name in {@code details} under which a check says that a name did not resolve, see {@link #unresolved}. */
    public static final String UNRESOLVED = "name_unresolved";

    /** The name in {@code details} under which the check of a scrape says that its pages go unread, see {@link #pagesSkipped}. */
    public static final String PAGES_SKIPPED = "pages_skipped";

    /** The name in {@code details} under which a check says how many seconds of its time to live are only due to an overload of Tocsin. */
    public static final String OVERLOAD_MARGIN = "overload_margin_seconds";

    /** The label with the exporter that has probed a node from outside, as blackbox_exporter does. Its metrics have it too. */
    public static final String PROBED_BY = "probed_by";

    private static final Pattern AROUND_ADDRESS = Pattern.compile("^\\w+://|[/?].*");

    public HealthCheck {
        details = details == null ? Map.of() : Values.copy(details);
        head = head.keyed(TYPE, checkName);
    }

    /**
     * Whether a check of this name observes its node; the check of a receiver says nothing about the member that
     * delivers to it, nor a plugin that warns of a full disk about the node being up.
     */
    public static boolean observes(String checkName) {
        return !checkName.startsWith(RECEIVER) && !checkName.startsWith(PLUGIN);
    }

    /** The node that it observes; null if it observes none. */
    public String observed() {
        return observes(checkName) ? node() : null;
    }

    /** Whether the node that it observes has answered, which proves that it is up; also if only by refusing the connection. */
    public boolean answeredByNode() {
        Connection connection = connection();
        return observed() != null
                && (connection == null
                        ? Boolean.TRUE.equals(details.get(ANSWERED_BY_NODE))
                        : connection == Connection.ACCEPTED || connection == Connection.REFUSED);
    }

    /** How far it got if it has heard nothing from its node; null if it has, or does not say it. */
    public Connection connection() {
        return result == CheckResult.PASS ? null : connection(details);
    }

    /** What free-form details say under {@link #CONNECTION}; null if they do not say it. */
    private static Connection connection(Map<String, Object> details) {
        Object word = details.get(CONNECTION);
        for (Connection one : word == null ? new Connection[0] : Connection.values()) {
            if (one.wire().equals(word)) {
                return one;
            }
        }
        return null;
    }

    /** Whether it has failed because the name of its {@link #address} did not resolve; never if a proxy looks that name up. */
    public boolean unresolved() {
        return result != CheckResult.PASS
                && Boolean.TRUE.equals(details.get(UNRESOLVED))
                && !details.containsKey("proxy");
    }

    /** Whether its target answers, but an overloaded Tocsin has skipped so many of its pages that their readings expire. */
    public boolean pagesSkipped() {
        return Boolean.TRUE.equals(details.get(PAGES_SKIPPED));
    }

    /** What it reaches its node through, as {@code exporter blackbox:9115} or {@code proxy squid:3128}; null if directly. */
    public String via() {
        if (labels().containsKey(PROBED_BY)) {
            return "exporter " + labels().get(PROBED_BY);
        }
        return details.get("proxy") instanceof String proxy ? "proxy " + proxy : null;
    }

    /** The host that it runs on, which observes the node from outside; null if it does not say it. */
    public String observer() {
        return details.get(OBSERVER) instanceof String host ? host : null;
    }

    /**
     * What its node shares the network with: the first of its labels {@code switch}, {@code rack}, {@code zone} and {@code
     * datacenter}, as {@code switch sw1}; null without any.
     */
    public String place() {
        for (String label : List.of("switch", "rack", "zone", "datacenter")) {
            if (labels().containsKey(label)) {
                return label + " " + labels().get(label);
            }
        }
        return null;
    }

    /** What it connects to, {@code 10.0.0.5:9100}; its name if it does not say it. */
    public String address() {
        if (details.get("url") instanceof String url) {
            return AROUND_ADDRESS.matcher(url).replaceAll("");
        }
        return details.get("host") instanceof String host ? host + ":" + details.get("port") : checkName;
    }

    /** How severe the check itself says that its failure is; null if it has passed or does not say it. */
    public Severity severity() {
        Object word = result == CheckResult.PASS ? null : details.get(SEVERITY);
        for (Severity severity : Severity.values()) {
            if (severity.wire().equals(word)) {
                return severity;
            }
        }
        return null;
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public HealthCheck with(Head head) {
        return new HealthCheck(head, checkName, result, durationMs, details, error);
    }

    @Override
    public String subject() {
        return SeriesNames.of(node(), checkName, head.seriesLabels());
    }

    @Override
    public String metric() {
        return "check_duration";
    }

    @Override
    public double figure() {
        return durationMs == null ? Double.NaN : durationMs;
    }
}
