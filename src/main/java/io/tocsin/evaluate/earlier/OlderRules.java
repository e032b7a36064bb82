package io.tocsin.evaluate.earlier;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.evaluate.parse.RuleMarks;
import io.tocsin.evaluate.routes.DefaultNames;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Finding;
import io.tocsin.model.Source;
import io.tocsin.model.Trend;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Supplies what earlier releases had in Java to the rule files of those releases, edited or not: the annotations of the default rules,
 * and the rule that makes one message of one disk. No other class knows a rule by its title. The lists here describe what was released,
 * so a new default rule is never added to them.
 *
 * <p>A folder may mix releases, as {@code rules update} keeps edited files. So each rule is looked at by itself, and an annotation that
 * it has always wins: {@code @fallback(false)} takes that mark from a rule with a default title.
 */
public final class OlderRules {
    /** The name under which {@link #DISK_CAUSE} is compiled. */
    public static final String FILE = "(older rules)";

    /** As {@code rules/cause/disk.drl}, in the form that the compiler gets. */
    public static final String DISK_CAUSE = """
            package rules;
            import io.tocsin.model.*;
            rule "a disk that fills is a consequence of its usage"
            when
                $a : Alert(alertType == "disk_full", node != null, $disk : subject)
                $cause : Alert(alertType == "disk_usage", node != null, subject == $disk)
            then
                insertLogical(new Consequence($a.id(), $cause.id()));
            end
            """;

    private static final String DISK_TITLE = "a disk that fills is a consequence of its usage";
    private static final String DISK_FULL = "disk_full";
    private static final String DISK_FILE = "cause/disk.drl";
    private static final RuleMarks DISK_MARKS = RuleMarks.of(Map.of(
            RuleMarks.NOTIFY_AFFECTED, "",
            RuleMarks.NOT_WITHIN_PROMETHEUS, "",
            RuleMarks.SILENCE_NEEDS_SUBJECT, "",
            RuleMarks.WAIT_AFTER_CAUSE, "5m"));

    /** How older rules begin the message of {@code disk_full}, whatever the mount. */
    private static final String UNNAMED = "disk";

    /** The rules that were released without {@code @fallback}. */
    private static final Set<String> FALLBACKS = Set.of(
            "critical goes to PagerDuty",
            "warning and critical go to Slack",
            "critical and nobody answers for 5 minutes",
            "critical and nobody answers for 15 minutes",
            "critical and still nobody answers",
            "warning and nobody answers for 15 minutes",
            "lost quorum goes straight to the top",
            "lost quorum and nobody answers for 5 minutes");

    /** Before the rota and the key {@code alerts} had rules of their own, the rules for these receivers routed to them too. */
    private static final Map<String, List<String>> CARRIED =
            Map.of("slack", DefaultNames.FORMERLY_SLACK, "pagerduty", DefaultNames.FORMERLY_PAGERDUTY);

    /** The titles that the import from Alertmanager wrote without {@code @inhibition}. */
    private static final Pattern INHIBITION = Pattern.compile("inhibition \\d++ of Alertmanager");

    /**
     * A cause rule that was released without {@code @not_within_prometheus}.
     *
     * @param early whether it was also released without {@code @notify_affected}
     */
    private record Released(String file, String title, boolean early) {}

    private static final List<Released> CAUSES = List.of(
            early("cause/component.drl", "a failed probe is a consequence of the state of its component"),
            later("cause/component.drl", "a component behind a lost proxy is a consequence of its loss"),
            early("cause/instance_down.drl", "silence of a machine is a consequence of what Prometheus says of it"),
            early(
                    "cause/instance_down.drl",
                    "what else is missed of a machine is a consequence of what Prometheus says of it"),
            early("cause/instance_down.drl", "a failed scrape is a consequence of what Prometheus says of the target"),
            early("cause/node_failure.drl", "alerts about a failed node are consequences of its failure"),
            early("cause/node_failure.drl", "failed checks of a node without a connection have one cause"),
            early("cause/node_failure.drl", "missed check-ins of a node without a connection have the same cause"),
            early("cause/node_silent.drl", "alerts about a silent node are consequences of its silence"),
            early("cause/nodes_silent.drl", "silent nodes with a common label have a common cause"),
            early("cause/nodes_unreachable.drl", "nodes that cannot be reached together have a common cause"),
            early("cause/nodes_unreachable.drl", "a cluster that an observer cannot reach has the same cause"),
            early("cause/nodes_unreachable.drl", "silent nodes in a place that cannot be reached have the same cause"),
            later("cause/nodes_unreachable.drl", "checks through a lost proxy or exporter have a common cause"),
            early("cause/quorum_lost.drl", "failures of nodes are consequences of a lost quorum"),
            early("cause/quorum_lost.drl", "a place that cannot be reached is a consequence of a lost quorum"),
            later("cause/service_down.drl", "alerts about a service that is down are consequences of that"),
            later("cause/service_down.drl", "the failed unit of a service that is down is a consequence of that"),
            later("cause/service_down.drl", "a replica without its primary is a consequence of the primary being down"),
            later("cause/service_down.drl", "silence of a node is a consequence of its only service being down"),
            later("container/causes.drl", "a kill on the machine is a consequence of the kill in a container"),
            later("container/causes.drl", "a failing health check is a consequence of its container restarting"),
            later("exesdb/outage.drl", "missing ExESDB members are consequences of the outage of their cluster"),
            later("exesdb/outage.drl", "an unhealthy ExESDB store is a consequence of a lost quorum"),
            later("exesdb/outage.drl", "silent nodes are a consequence of a silent ExESDB cluster"),
            later(
                    "exesdb/outage.drl",
                    "the silence and the components of an ExESDB member are consequences of its failure"),
            later("haproxy/backend.drl", "failed servers are consequences of their backend without servers"),
            later("linux/links.drl", "a lost link is a consequence of its degraded bond"),
            later("windows/commit.drl", "a high commit charge is a consequence of full memory"));

    private static final Map<String, Released> BY_TITLE =
            CAUSES.stream().collect(Collectors.toMap(Released::title, one -> one));

    private final Map<String, RuleInfo> rules;

    /** For the rules of a folder, by name. */
    public OlderRules(Map<String, RuleInfo> rules) {
        this.rules = rules;
    }

    private static Released early(String file, String title) {
        return new Released(file, title, true);
    }

    private static Released later(String file, String title) {
        return new Released(file, title, false);
    }

    /** The marks of the rules that have any, written or supplied, by name. Only for rules without errors. */
    public Map<String, RuleMarks> marks() {
        Map<String, RuleMarks> marks = new HashMap<>(Map.of(DISK_TITLE, DISK_MARKS));
        rules.forEach((name, rule) -> marks.put(name, RuleMarks.of(annotations(rule))));
        marks.values().removeIf(RuleMarks.NONE::equals);
        return marks;
    }

    /** The names that a route to one name stands for. They are more if its rule is a fallback from before {@code @optional}. */
    public static List<String> routedBy(RuleMarks marks, String name) {
        List<String> carried = marks.fallback() && !marks.optional() ? CARRIED.get(name) : null;
        return carried == null ? List.of(name) : carried;
    }

    /** The two marks of a rule that say how it routes, which even a rule with errors has. */
    public static RuleMarks routingMarks(RuleInfo rule) {
        Map<String, String> all = new HashMap<>(RuleAttributes.annotations(rule));
        if (FALLBACKS.contains(rule.ref().name())) {
            all.putIfAbsent(RuleMarks.FALLBACK, "");
        }
        return new RuleMarks(
                RuleMarks.isSet(all, RuleMarks.FALLBACK),
                RuleMarks.isSet(all, RuleMarks.OPTIONAL),
                RuleMarks.NONE.link(),
                null);
    }

    private Map<String, String> annotations(RuleInfo rule) {
        String title = rule.ref().name();
        Map<String, String> all = new HashMap<>(RuleAttributes.annotations(rule));
        if (FALLBACKS.contains(title)) {
            all.putIfAbsent(RuleMarks.FALLBACK, "");
        }
        if (INHIBITION.matcher(title).matches()) {
            all.putIfAbsent(RuleMarks.INHIBITION, "");
        }
        if (BY_TITLE.containsKey(title) && BY_TITLE.get(title).early) {
            all.putIfAbsent(RuleMarks.NOTIFY_AFFECTED, "");
        }
        if (RuleMarks.isSet(all, RuleMarks.NOTIFY_AFFECTED) && (BY_TITLE.containsKey(title) || isRetitled(rule))) {
            all.putIfAbsent(RuleMarks.NOT_WITHIN_PROMETHEUS, "");
        }
        return all;
    }

    /**
     * Whether a rule is taken for an older default cause rule under a new title: it stands in the file of one whose title is gone. A rule
     * that a user has added beside the default rules is none, and neither is any in a file that has today's annotation.
     */
    private boolean isRetitled(RuleInfo rule) {
        String file = rule.ref().file();
        return CAUSES.stream().anyMatch(one -> one.file.equals(file) && !rules.containsKey(one.title))
                && rules.values().stream().noneMatch(one -> one.ref().file().equals(file) && isOfToday(one));
    }

    private static boolean isOfToday(RuleInfo rule) {
        return RuleAttributes.annotations(rule).containsKey(RuleMarks.NOT_WITHIN_PROMETHEUS);
    }

    /**
     * Whether the folder is from before the disk cause was a file. It is not if most of its default cause rules have today's annotation:
     * then the user has deleted the file. A single file that was copied from a newer release does not decide.
     *
     * @param files the names of its files
     * @param alertTypes those that its rules raise
     * @param factTypes those that its rules read
     */
    public boolean lacksDiskCause(List<String> files, Set<String> alertTypes, Set<Class<?>> factTypes) {
        // an alert that another system sends may have any type
        boolean mayFill = alertTypes.contains(DISK_FULL) || factTypes.contains(ExternalAlert.class);
        if (!mayFill || rules.containsKey(DISK_TITLE) || files.contains(DISK_FILE)) {
            return false;
        }
        List<RuleInfo> defaults = BY_TITLE.keySet().stream()
                .filter(rules::containsKey)
                .map(rules::get)
                .toList();
        long current = defaults.stream().filter(OlderRules::isOfToday).count();
        return 2 * current <= defaults.size();
    }

    /**
     * The same finding with the mount in its message, if it is a {@code disk_full} that says "disk at 91 %", as older rules do.
     *
     * @param facts those that its rule has matched
     */
    public static Finding withMount(Finding finding, Supplier<List<Object>> facts) {
        if (finding.alertType().equals(DISK_FULL) && finding.message().startsWith(UNNAMED + " at ")) {
            for (Object fact : facts.get()) {
                if (fact instanceof Trend trend) {
                    String rest = finding.message().substring(UNNAMED.length());
                    return finding.severity(finding.severity(), mount(trend) + rest);
                }
            }
        }
        return finding;
    }

    /** The subject of a disk is its node, and its mount after a slash if it has one. */
    private static String mount(Trend trend) {
        String node = Source.name(trend.node(), null) + "/";
        return trend.subject().startsWith(node) ? trend.subject().substring(node.length()) : UNNAMED;
    }
}
