package io.tocsin.monitor.evidence;

import io.tocsin.evaluate.RuleFault;
import io.tocsin.evaluate.VaryingLabel;
import io.tocsin.evaluate.tables.SpellingCheck.Misspelling;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Finding;
import io.tocsin.model.Incident;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.Command;
import io.tocsin.tracking.ActiveFinding;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Findings of Tocsin itself about its rules and members. They become alerts like the findings of rules. */
public final class InternalFindings {
    /** A rule failed and is quarantined. The subject is the rule's name. */
    public static final String QUARANTINED = "rule_quarantined";

    /** The rules on disk are invalid; the previous ones stay in force. */
    public static final String REJECTED = "rules_rejected";

    /** A label takes a new value in each reading and distinguishes no series any more. */
    public static final String LABEL_VARIES = "label_varies";

    /** A window or total leaves series out, as a limit is reached. The subject describes it. */
    public static final String WINDOW_LIMIT = "window_limit";

    /** Readings with a long time to live are not stored any more, as a limit is reached. The subject says which. */
    public static final String READING_LIMIT = "reading_limit";

    /** Nodes have names that differ in letter case only. */
    public static final String SIMILAR_NODES = "similar_nodes";

    /** Names in a table or rule file match nothing, but would in another letter case or as a rate. The subject is the file. */
    public static final String ROW_SPELLING = "row_spelling";

    /** Alerts of other systems name a machine in a way that leads to no node for certain. The subject is that name. */
    public static final String DOUBTFUL_NODE = "doubtful_node";

    /** Labels {@code behind} name no node, or lead in a circle. The subject is that name, or a node of the circle. */
    public static final String BEHIND_LABEL = "behind_label";

    /** The same for the labels {@code depends_on}. */
    public static final String DEPENDS_ON_LABEL = "depends_on_label";

    /** A member keeps running with a problem of its own, such as an account file with mistakes. */
    public static final String MEMBER_PROBLEM = "member_problem";

    /** A person keeps recovery actions from a node. The subject is the node. */
    public static final String RECOVERY_OFF = "recovery_off";

    /** The guard has released pages that were held back without a reason. The subject is the cluster. */
    public static final String PAGE_HELD_BACK = "page_held_back";

    /** The clock of one node is wrong. The subject is the node. */
    public static final String CLOCK_NODE = "node_clock";

    /** Several nodes and Tocsin disagree about the time. The subject is the cluster. */
    public static final String CLOCK_SEVERAL = "clocks_differ";

    public static final Set<String> CLOCK_TYPES = Set.of(CLOCK_NODE, CLOCK_SEVERAL);

    private static final Set<String> TYPES = Set.of(
            QUARANTINED,
            REJECTED,
            LABEL_VARIES,
            WINDOW_LIMIT,
            READING_LIMIT,
            SIMILAR_NODES,
            ROW_SPELLING,
            DOUBTFUL_NODE,
            BEHIND_LABEL,
            DEPENDS_ON_LABEL,
            MEMBER_PROBLEM,
            RECOVERY_OFF,
            PAGE_HELD_BACK);
    public static final RuleRef TELEMETRY = new RuleRef("Tocsin checks telemetry", "(built in)", 0);

    private InternalFindings() {}

    static ActiveFinding quarantined(RuleRef rule, String reason, List<String> dependents) {
        String others = dependents.isEmpty()
                ? ""
                : "; so are the rules that need its facts: "
                        + Rules.some(dependents.stream()
                                .map(other -> '"' + other + '"')
                                .toList());
        Finding finding = Finding.ofCluster(QUARANTINED, "-")
                .subject(rule.name())
                .critical("rule \"" + rule.name() + "\" (" + rule.place() + ") failed and is quarantined: "
                        + Text.clean(Text.cut(reason, 300)) + others)
                .context("rule", rule.name())
                .context("place", rule.place());
        return new ActiveFinding(finding, rule, List.of(), 0);
    }

    public static boolean isInternal(Alert alert) {
        return TYPES.contains(alert.alertType()) || CLOCK_TYPES.contains(alert.alertType());
    }

    /** Null if the rules are in force. */
    public static ActiveFinding rejected(Command.RulesVerdict verdict) {
        if (verdict.problem() == null) {
            return null;
        }
        RuleRef place = new RuleRef("rules in the folder", verdict.file(), verdict.line());
        Finding finding = Finding.ofCluster(REJECTED, "-")
                .subject("rules")
                .warning(Text.clean(Text.cut(verdict.problem(), 600)))
                .context("place", place.place());
        return new ActiveFinding(finding, place, List.of(), 0);
    }

    static ActiveFinding varies(VaryingLabel label) {
        String nodes = String.join(" and ", new TreeSet<>(label.nodes()));
        Finding finding = Finding.ofCluster(LABEL_VARIES, label.kind() + "/" + label.label())
                .warning("label " + label.label() + " of " + label.kind() + (nodes.isEmpty() ? "" : " on " + nodes)
                        + " takes a new value in each reading ("
                        + label.values() + " so far), so it distinguishes no series now; add it to"
                        + " telemetry.info_labels, or remove it at the sender")
                .context("readings", label.kind())
                .context("label", label.label())
                .context("nodes", List.copyOf(new TreeSet<>(label.nodes())))
                .context("values", label.values());
        return new ActiveFinding(finding, TELEMETRY, List.of(), 0);
    }

    /** The label that an alert of {@link #varies} is about. */
    public static VaryingLabel label(Alert alert) {
        Map<String, Object> context = alert.symptom().context();
        return new VaryingLabel(
                Rules.text(context, "readings"),
                Rules.text(context, "label"),
                context.get("nodes") instanceof List<?> nodes
                        ? nodes.stream().map(Object::toString).collect(Collectors.toSet())
                        : Set.of(),
                (int) Rules.num(context, "values"));
    }

    public static ActiveFinding windowLimit(String subject, String message) {
        Finding finding = Finding.ofCluster(WINDOW_LIMIT, subject).warning(message);
        return new ActiveFinding(finding, TELEMETRY, List.of(), 0);
    }

    /** A finding of the type {@link #READING_LIMIT}, from its subject and its message. */
    public static ActiveFinding readingLimit(Map.Entry<String, String> limit) {
        Finding finding = Finding.ofCluster(READING_LIMIT, limit.getKey())
                .warning(Text.clean(Text.cut(limit.getValue(), 600)))
                // a series that ends makes room, which the next one takes
                .quietFor("5m");
        return new ActiveFinding(finding, TELEMETRY, List.of(), 0);
    }

    public static ActiveFinding similar(Set<String> nodes) {
        String names = String.join(", ", nodes);
        Finding finding = Finding.ofCluster(
                        SIMILAR_NODES, nodes.iterator().next().toLowerCase(Locale.ROOT))
                .warning("nodes " + names + " differ in letter case only: if they are one machine, its readings are"
                        + " split; let all senders use one name, then forget the other node")
                .context("nodes", List.copyOf(nodes));
        return new ActiveFinding(finding, TELEMETRY, List.of(), 0);
    }

    /** The finding about the misspelled rows or rules of one file. */
    public static ActiveFinding misspelled(List<Misspelling> rows) {
        Map<String, String> known = new TreeMap<>();
        rows.stream().limit(20).forEach(row -> known.put(row.name(), row.known()));
        String first = rows.stream()
                .limit(3)
                .map(row -> row.file() + ":" + row.line() + ": " + row.what())
                .collect(Collectors.joining("; "));
        String more = rows.size() > 3 ? "; and " + (rows.size() - 3) + " more" : "";
        String table = rows.getFirst().file();
        // a title ends at the first colon that follows a few words, which would be that of the second row
        String title = rows.size() > 1 ? rows.size() + " names in " + table + " match nothing: " : "";
        return misspelled(table, Text.clean(title + first) + more, known);
    }

    private static ActiveFinding misspelled(String table, String message, Map<String, String> known) {
        Finding finding = Finding.ofCluster(ROW_SPELLING, table)
                .warning(message)
                // the name as it is written may exist too, and report a little later
                .holdFor("2m")
                .context("spellings", known)
                .runbook("docs/runbooks/built-in/row_spelling.md");
        return new ActiveFinding(
                finding, new RuleRef("Tocsin checks the names in rules", "(built in)", 0), List.of(), 0);
    }

    /** The finding under a stored alert of the type {@link #ROW_SPELLING}. */
    public static ActiveFinding misspelled(Alert alert) {
        return misspelled(alert.subject(), alert.message(), spellings(alert));
    }

    /** What such an alert has found: the known spellings by the names in its rows. */
    public static Map<String, String> spellings(Alert alert) {
        Map<String, String> known = new TreeMap<>();
        if (alert.symptom().context().get("spellings") instanceof Map<?, ?> stored) {
            stored.forEach((name, spelling) -> known.put(name.toString(), spelling.toString()));
        }
        return known;
    }

    /** An alert of another system names a machine in a way that may mean several nodes, or one of another name. */
    public static ActiveFinding doubtful(String name, Set<String> nodes) {
        Finding finding = Finding.ofCluster(DOUBTFUL_NODE, name)
                .info("the name " + name + " may mean " + String.join(" or ", nodes)
                        + ": if it does, write collect.mapping.names: {" + name + ": "
                        + nodes.iterator().next() + "}")
                .context("nodes", List.copyOf(nodes))
                .runbook("docs/runbooks/built-in/doubtful_node.md");
        return new ActiveFinding(finding, TELEMETRY, List.of(), 0);
    }

    /** A finding of the type {@link #BEHIND_LABEL} or {@link #DEPENDS_ON_LABEL}, from its subject and its message. */
    public static ActiveFinding wrongLabel(String type, Map.Entry<String, String> mistake) {
        Finding finding = Finding.ofCluster(type, mistake.getKey())
                .info(Text.clean(Text.cut(mistake.getValue(), 600)))
                .runbook(type.equals(BEHIND_LABEL) ? "docs/runbooks/behind.md" : "docs/runbooks/likely.md");
        return new ActiveFinding(finding, TELEMETRY, List.of(), 0);
    }

    /** The finding while some alerts are open that the guard has released; null if there are none. */
    public static ActiveFinding pageHeldBack(String cluster, List<Alert> released) {
        if (released.isEmpty()) {
            return null;
        }
        String others = released.size() == 1 ? "" : " and " + Text.counted(released.size() - 1, "other alert");
        Finding finding = Finding.ofCluster(PAGE_HELD_BACK, cluster)
                .warning("Tocsin held back " + Text.clean(Text.cut(Incident.name(released.get(0)), 200)) + others
                        + " without a reason; this is a bug, so please report it with the output of ./tocsin why "
                        + released.get(0).id())
                .runbook("docs/runbooks/built-in/page_held_back.md");
        return new ActiveFinding(
                finding, new RuleRef("Tocsin checks the pages that it holds back", "(built in)", 0), List.of(), 0);
    }

    public static AlertKey recoveryOffKey(String cluster, String node) {
        return new AlertKey(
                cluster, RECOVERY_OFF, Finding.of(RECOVERY_OFF, node).subject());
    }

    public static ActiveFinding recoveryOff(String node, String message) {
        return new ActiveFinding(
                Finding.of(RECOVERY_OFF, node).info(message).runbook("docs/runbooks/built-in/recovery_off.md"),
                new RuleRef("recovery actions are stopped", "(built in)", 0),
                List.of(),
                0);
    }

    /** Null if the problem is over. */
    public static ActiveFinding memberProblem(Command.MemberProblem report) {
        if (report.problem() == null) {
            return null;
        }
        Finding finding = Finding.ofCluster(MEMBER_PROBLEM, "-")
                .subject(report.subject())
                .severity(
                        report.critical() ? Severity.CRITICAL : Severity.WARNING,
                        Text.clean(Text.cut(report.subject() + ": " + report.problem(), 600)));
        return new ActiveFinding(finding, new RuleRef("a member reports its problems", "(built in)", 0), List.of(), 0);
    }

    /** Stands in for the alert about a failed query server if no rule raises that. */
    public static ActiveFinding failedQueryServer(ExternalAlert alert) {
        Finding finding = Finding.ofCluster(MEMBER_PROBLEM, "-")
                .subject("query server " + alert.labels().get("server"))
                .critical(Text.clean(Text.cut(alert.message(), 500)) + "; no rule raises " + alert.alertType()
                        + ", so add absence/query.drl to the rules")
                .runbook("docs/runbooks/query.md");
        return new ActiveFinding(finding, TELEMETRY, List.of(), 0);
    }

    /** Whether a member reports what an alert is about, and repeats the report as long as it is true. */
    public static boolean isReported(Alert alert) {
        return alert.alertType().equals(REJECTED) || alert.alertType().equals(MEMBER_PROBLEM);
    }

    /** The finding under a stored alert that {@link #isReported}. */
    static ActiveFinding reported(Alert alert) {
        Finding finding = Finding.ofCluster(alert.alertType(), "-")
                .subject(alert.subject())
                .severity(alert.severity(), alert.message())
                .context(alert.symptom().context());
        return new ActiveFinding(finding, alert.symptom().rules().get(0), List.of(), 0);
    }

    /** The fault of a rule that keeps {@link io.tocsin.monitor.settle.SettleLoop} from ending. */
    public static RuleFault endless(String rule) {
        return RuleFault.unsettled(rule, "keeps reversing its own conclusion and never settles");
    }
}
