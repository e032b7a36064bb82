package io.tocsin.model;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One alert, from its first finding to its end. Each change gives a new value with the next revision; rules see the
 * latest one as a fact.
 *
 * @param id unique, see {@link AlertKey#id}
 * @param key cluster, type and subject
 * @param node the node it is about; null for a cluster
 * @param labels names for grouping and routing
 * @param symptom what is wrong, with the present figures; for a resolved alert what was wrong last
 * @param state its state
 * @param stale whether no reading that supports it is fresh
 * @param degraded whether it was published while the store was unavailable and is not in the history yet
 * @param level the escalation level, 0 at first
 * @param levelSince when that level was reached
 * @param nextEscalationAt when the next level is due; null if none is
 * @param since when its finding first held; for an alert of another system, its {@code startsAt} if that is earlier
 * @param firedAt when it fired; null while pending
 * @param ack its acknowledgement; null if there is none or it has expired
 * @param resolution how it ended; null while open
 * @param updatedAt when this revision was created
 * @param revision 1 for the first
 * @param ruleHash the rule set of its reasons
 * @param firedMessage its message when it fired; null while pending or if unknown
 * @param firedValue the value that was wrong when it fired; null if there was none or it is unknown
 * @param suppression why receivers are not notified of it; null if they are, and while it is pending
 * @param incident how it belongs to other alerts; null if it does not
 * @param nodeLabels the labels that it has from its nodes, as {@code LabelSets}. If their sources disagree, {@code labels} has one
 *     value at most, and routes and silences are compared with {@linkplain #perLabelSet each set}
 */
public record Alert(
        String id,
        AlertKey key,
        String node,
        Map<String, String> labels,
        Symptom symptom,
        AlertState state,
        boolean stale,
        boolean degraded,
        int level,
        Instant levelSince,
        Instant nextEscalationAt,
        Instant since,
        Instant firedAt,
        Ack ack,
        Resolution resolution,
        Instant updatedAt,
        long revision,
        String ruleHash,
        String firedMessage,
        Double firedValue,
        Suppression suppression,
        Incident incident,
        List<Map<String, String>> nodeLabels) {
    /** The entries of the context in which rules list the nodes of an alert about several. */
    private static final List<String> NODE_LISTS = List.of("nodes", "unhealthy_nodes", "degraded_nodes");

    public Alert {
        labels = Map.copyOf(labels);
        nodeLabels = List.copyOf(nodeLabels);
    }

    /** The monitored cluster. */
    public String cluster() {
        return key.cluster();
    }

    /** The type of the alert, such as {@code memory_usage}. */
    public String alertType() {
        return key.alertType();
    }

    /** The subject of the alert. */
    public String subject() {
        return key.subject();
    }

    /** Its present severity. */
    public Severity severity() {
        return symptom.severity();
    }

    /** One line for people. */
    public String message() {
        return symptom.message();
    }

    /** Whether it has fired, and has a severity or a higher one, or would have it without an exception. */
    public boolean hasFiredAs(Severity least) {
        return state != AlertState.PENDING
                && (severity().compareTo(least) >= 0
                        || ExceptionMarks.ruleSeverity(this).compareTo(least) >= 0);
    }

    /** Whether the rule of a title is among its reasons, or one that Tocsin has made of that rule to keep it open. */
    public boolean isRaisedBy(String title) {
        return symptom.rules().stream()
                .anyMatch(rule -> rule.name().equals(title) || rule.name().startsWith(title + " ("));
    }

    /** Whether its finding has this value in a label; null and an empty text stand for a missing one. */
    public boolean hasOwnLabel(String name, String value) {
        return ownLabels().getOrDefault(name, "").equals(value == null ? "" : value);
    }

    /** Whether a finding about a declared fact would have its subject. */
    public boolean hasSubjectOf(DeclaredFact fact) {
        return subject().equals(AlertKey.subject(Text.valid(DeclaredFact.subjectOf(fact))));
    }

    /** Whether a fact has its subject, or its node and labels as far as both have them; see {@link FactScope}. */
    public boolean agreesWith(Object fact) {
        return FactScope.agree(this, fact);
    }

    /** False if a subject differs from its own only in labels, and so is another series of the same metric. */
    public boolean isNoSiblingOf(String other) {
        return subject().equals(other)
                || !SeriesNames.withoutLabels(subject()).equals(SeriesNames.withoutLabels(other));
    }

    /** Whether it is acknowledged. */
    public boolean acknowledged() {
        return ack != null;
    }

    /** Whether it is a {@link Change}, and so no problem: a rule has marked it, and no exception has raised its severity. */
    public boolean change() {
        return severity() == Severity.INFO && Change.isMarked(symptom);
    }

    /** The acknowledgements that the teams which it affects have given for themselves. */
    public TeamAcks teamAcks() {
        return incident == null ? TeamAcks.NONE : incident.teamAcks();
    }

    /** Whether its own route calls nobody, because the teams that it affects have acknowledged it. */
    public boolean escalationPaused() {
        return teamAcks().pauseEscalation();
    }

    /** The same, marked as published while the store was unavailable. */
    public Alert asDegraded() {
        return with(key, node, symptom, true, nextEscalationAt, suppression, incident);
    }

    /** The same under another key; keeps its id. */
    public Alert under(AlertKey other) {
        return with(other, node, symptom, degraded, nextEscalationAt, suppression, incident);
    }

    /** The same under another key and about another node; keeps its id. */
    public Alert under(AlertKey other, String otherNode) {
        return with(other, otherNode, symptom, degraded, nextEscalationAt, suppression, incident);
    }

    /** The same with another due time of its next level, which is displayed but is no change of the alert. */
    public Alert planned(Instant next) {
        return with(key, node, symptom, degraded, next, suppression, incident);
    }

    /** The same with other figures of the same problem, which are displayed but are no change of the alert. */
    public Alert saying(Symptom present) {
        return with(key, node, present, degraded, nextEscalationAt, suppression, incident);
    }

    /**
     * The same, with nothing that happened later than an instant. An acknowledgement lasts as long from then on as it was
     * given for.
     */
    public Alert notAfter(Instant latest) {
        Ack given = ack == null || !ack.at().isAfter(latest) ? ack : ack.movedTo(latest);
        return new Alert(
                id,
                key,
                node,
                labels,
                symptom,
                state,
                stale,
                degraded,
                level,
                earlier(levelSince, latest),
                nextEscalationAt,
                earlier(since, latest),
                earlier(firedAt, latest),
                given,
                resolution,
                earlier(updatedAt, latest),
                revision,
                ruleHash,
                firedMessage,
                firedValue,
                suppression,
                incident,
                nodeLabels);
    }

    /** The same with its next level planned from a later instant on, or an earlier one if the duration is negative. */
    public Alert escalatingLater(Duration by) {
        return by.isZero() || levelSince == null
                ? this
                : new Alert(
                        id,
                        key,
                        node,
                        labels,
                        symptom,
                        state,
                        stale,
                        degraded,
                        level,
                        levelSince.plus(by),
                        nextEscalationAt,
                        since,
                        firedAt,
                        ack,
                        resolution,
                        updatedAt,
                        revision,
                        ruleHash,
                        firedMessage,
                        firedValue,
                        suppression,
                        incident,
                        nodeLabels);
    }

    /** The same as rules see it that decide on the escalation of its team; see {@code AffectedTeam}. */
    public Alert atLevel(int other) {
        return with(state, other, ack);
    }

    /** The same as a team sees it that has acknowledged it for itself; see {@code AffectedTeam}. */
    public Alert acknowledged(Ack given) {
        return with(AlertState.ACKNOWLEDGED, level, given);
    }

    private Alert with(AlertState state, int level, Ack ack) {
        return new Alert(
                id,
                key,
                node,
                labels,
                symptom,
                state,
                stale,
                degraded,
                level,
                levelSince,
                nextEscalationAt,
                since,
                firedAt,
                ack,
                resolution,
                updatedAt,
                revision,
                ruleHash,
                firedMessage,
                firedValue,
                suppression,
                incident,
                nodeLabels);
    }

    private static Instant earlier(Instant at, Instant latest) {
        return at != null && at.isAfter(latest) ? latest : at;
    }

    private Alert with(
            AlertKey key,
            String node,
            Symptom symptom,
            boolean degraded,
            Instant nextEscalationAt,
            Suppression suppression,
            Incident incident) {
        return new Alert(
                id,
                key,
                node,
                labels,
                symptom,
                state,
                stale,
                degraded,
                level,
                levelSince,
                nextEscalationAt,
                since,
                firedAt,
                ack,
                resolution,
                updatedAt,
                revision,
                ruleHash,
                firedMessage,
                firedValue,
                suppression,
                incident,
                nodeLabels);
    }

    /** The same with other labels, of which some are from its nodes. */
    public Alert labelled(Map<String, String> all, List<Map<String, String>> ofNodes) {
        return new Alert(
                id,
                key,
                node,
                all,
                symptom,
                state,
                stale,
                degraded,
                level,
                levelSince,
                nextEscalationAt,
                since,
                firedAt,
                ack,
                resolution,
                updatedAt,
                revision,
                ruleHash,
                firedMessage,
                firedValue,
                suppression,
                incident,
                ofNodes);
    }

    /** Its labels without those from its nodes. */
    public Map<String, String> ownLabels() {
        if (nodeLabels.isEmpty()) {
            return labels;
        }
        Map<String, String> own = new HashMap<>(labels);
        own.keySet().removeAll(nodeLabels.get(0).keySet());
        return own;
    }

    /** The alert once for each set of {@link #nodeLabels}, with that set among its labels; only itself if its sources agree. */
    public List<Alert> perLabelSet() {
        if (nodeLabels.isEmpty() || nodeLabels.size() == 1 && Rules.hasLabels(labels, nodeLabels.get(0))) {
            return List.of(this);
        }
        List<Alert> each = new ArrayList<>(nodeLabels.size());
        for (Map<String, String> set : nodeLabels) {
            Map<String, String> all = new HashMap<>(labels);
            all.putAll(set);
            each.add(labelled(all, List.of(set)));
        }
        return each;
    }

    /** The nodes that its context lists as {@code nodes}, {@code unhealthy_nodes} or {@code degraded_nodes}; empty if it lists none. */
    public List<String> namedNodes() {
        for (String name : NODE_LISTS) {
            if (symptom.context().get(name) instanceof List<?> nodes) {
                return nodes.stream().map(String::valueOf).toList();
            }
        }
        return List.of();
    }

    /** The same, suppressed in another way. */
    public Alert suppressed(Suppression other) {
        return with(key, node, symptom, degraded, nextEscalationAt, other, incident);
    }

    /** The same in another relation to other alerts. */
    public Alert in(Incident other) {
        return with(key, node, symptom, degraded, nextEscalationAt, suppression, other);
    }

    /** The name of its incident at receivers that keep incidents; null if that of its cause covers it. */
    public String incidentId() {
        return incident == null ? id : incident.id();
    }

    /** Whether it is not resolved. */
    public boolean open() {
        return state != AlertState.RESOLVED;
    }

    /** Whether it has ended although nothing has shown that its problem is over. */
    public boolean hasEndedUnconfirmed() {
        return resolution != null && resolution.basis() != Resolution.Basis.RECOVERY;
    }
}
