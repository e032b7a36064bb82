package io.tocsin.silence;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Finding;
import io.tocsin.model.PageAlert;
import io.tocsin.model.SentLabels;
import io.tocsin.model.Suppression;
import io.tocsin.silence.SilenceLayers.Compiled;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * All silences and maintenance windows at one time; immutable. Finds what suppresses an alert by the label values that
 * their matchers require, so that an alert is compared with few of them.
 */
public final class SilenceIndex {
    /** Suppresses nothing. */
    public static final SilenceIndex NONE = new SilenceIndex(SilenceLayers.EMPTY, List.of());

    /** The type of the alert that silences on nodes do not match. */
    public static final String QUORUM_LOST = "quorum_lost";

    /** A value that no matcher names. */
    private static final String ANY_OTHER = "\u0001";

    private static final Comparator<Suppression> BY_ID = Comparator.comparing(Suppression::id);

    private final SilenceLayers silences;
    private final List<Window> windows;
    private final MatcherIndex<Window> windowIndex;

    /** A maintenance window with its compiled matchers. */
    private record Window(MaintenanceSettings settings, MatcherSet matchers) {
        /** The suppression at an instant; null if it is not in force. */
        private Suppression at(Instant now) {
            MaintenanceSettings.Occurrence one = settings.at(now);
            return one == null
                    ? null
                    : new Suppression(
                            Suppression.Kind.MAINTENANCE,
                            settings.name(),
                            null,
                            settings.comment(),
                            one.from(),
                            one.to());
        }
    }

    private SilenceIndex(SilenceLayers silences, List<Window> windows) {
        this.silences = silences;
        this.windows = windows;
        this.windowIndex = new MatcherIndex<>(windows, Window::matchers);
    }

    /** An index of silences alone. */
    public static SilenceIndex of(Collection<Silence> silences) {
        return NONE.with(silences, List.of());
    }

    /** An index of silences and maintenance windows. */
    public static SilenceIndex of(Collection<Silence> silences, Collection<MaintenanceSettings> windows) {
        return of(silences).withWindows(windows);
    }

    /** The same with changed silences; see {@link SilenceLayers#with}. */
    public SilenceIndex with(Collection<Silence> added, Collection<String> removed) {
        return new SilenceIndex(silences.with(added, removed), windows);
    }

    /**
     * The same with those silences of a later index that were stored before one of these has ended, by an instant. It is this very index if
     * there are none.
     */
    public SilenceIndex prolongedBy(SilenceIndex later, Instant at) {
        Instant lastEnd = silences.stream()
                .map(one -> one.silence().endsAt())
                .filter(end -> !end.isAfter(at))
                .max(Comparator.naturalOrder())
                .orElse(null);
        List<Silence> inTime = lastEnd == null
                ? List.of()
                : later.silences().stream()
                        .filter(one -> one.updatedAt().isBefore(lastEnd)
                                && one.endsAt().isAfter(lastEnd))
                        .filter(one -> silences.get(one.id()) == null
                                || !silences.get(one.id()).silence().equals(one))
                        .toList();
        return inTime.isEmpty() ? this : with(inTime, List.of());
    }

    /** The same with other maintenance windows. */
    public SilenceIndex withWindows(Collection<MaintenanceSettings> others) {
        return new SilenceIndex(
                silences,
                others.stream()
                        .map(window -> new Window(window, MatcherSet.of(window.matchers())))
                        .toList());
    }

    /** Its silences, in no particular order. */
    public List<Silence> silences() {
        return silences.stream().map(Compiled::silence).toList();
    }

    /** Its maintenance windows. */
    public List<MaintenanceSettings> windows() {
        return windows.stream().map(Window::settings).toList();
    }

    /** The ids of the silences that are over at an instant. */
    List<String> endedBy(Instant now) {
        return silences.stream()
                .map(Compiled::silence)
                .filter(silence -> !silence.endsAt().isAfter(now))
                .map(Silence::id)
                .toList();
    }

    /** Whether there are no silences and no maintenance windows. */
    public boolean isEmpty() {
        return silences.isEmpty() && windows.isEmpty();
    }

    /**
     * What suppresses an alert at an instant: of several causes the one that lasts longest. Null if nothing does. If the sources
     * of its node disagree, each of its label sets has to be matched, and the result is the cause that ends first among these.
     */
    public Suppression find(Alert alert, Instant now) {
        return isEmpty() ? null : firstToEnd(perLabelSet(alert, now));
    }

    /**
     * The same for an alert that is given by its label sets.
     *
     * @param sets each gives the value of a label, or the empty one
     */
    public Suppression find(List<UnaryOperator<String>> sets, Instant now) {
        return firstToEnd(
                sets.stream().map(set -> matching(set, any -> true, now)).toList());
    }

    /**
     * Until when the alert of a finding would be suppressed if it fired now; null if it would not.
     *
     * @param ofNode the label sets of its node, whose values count where it has none of its own; empty if there are none
     */
    public Instant wouldSuppressUntil(String cluster, Finding finding, List<Map<String, String>> ofNode, Instant now) {
        List<Map<String, String>> sets = ofNode.isEmpty() ? List.of(Map.of()) : ofNode;
        Suppression found = isEmpty()
                ? null
                : find(sets.stream().map(set -> labels(cluster, finding, set)).toList(), now);
        return found == null ? null : found.until();
    }

    private static UnaryOperator<String> labels(String cluster, Finding finding, Map<String, String> ofNode) {
        return SentLabels.ofOwnAlert(name -> finding.labels()
                .getOrDefault(
                        name,
                        switch (name) {
                            case "alertname" -> finding.alertType();
                            case "cluster" -> cluster;
                            case "node" -> Objects.requireNonNullElse(finding.node(), "");
                            case "subject" -> finding.subject();
                            case "severity", LabelMatcher.SEVERITY ->
                                finding.severity().wire();
                            default -> ofNode.getOrDefault(name, "");
                        }));
    }

    private static Suppression firstToEnd(List<List<Suppression>> perLabelSet) {
        Suppression first = null;
        for (List<Suppression> ofSet : perLabelSet) {
            Suppression longest = null;
            for (Suppression one : ofSet) {
                if (longest == null || one.until().isAfter(longest.until())) {
                    longest = one;
                }
            }
            if (longest == null) {
                return null;
            }
            first = first == null || longest.until().isBefore(first.until()) ? longest : first;
        }
        return first;
    }

    /** The ids of all silences and maintenance windows that suppress an alert at an instant. */
    public Set<String> ids(Alert alert, Instant now) {
        Set<String> ids = new HashSet<>();
        all(alert, now).forEach(one -> ids.add(one.id()));
        return ids;
    }

    /** Whether the silence or maintenance window with an id is in force at an instant, whatever it matches. */
    public boolean isInForce(String id, Instant now) {
        Compiled found = silences.get(id);
        return found != null && found.silence().active(now)
                || windows.stream().anyMatch(window -> window.settings.name().equals(id) && window.at(now) != null);
    }

    /** The silence behind a suppression, which may be null, if an account with matchers has created it; otherwise null. */
    public Silence ofLimitedAccount(Suppression suppression) {
        Compiled found = suppression == null || suppression.kind() != Suppression.Kind.SILENCE
                ? null
                : silences.get(suppression.id());
        return found == null || found.silence().accountMatchers().isEmpty() ? null : found.silence();
    }

    /**
     * The silences that name an alert by its subject or its id, and are not over at an instant. They may not have begun, and their other
     * matchers may ask for labels that the alert lacks.
     *
     * @param alertId null if the key has no open alert
     */
    public List<Silence> naming(AlertKey key, String alertId, Instant now) {
        Map<String, String> labels = Map.of("alertname", key.alertType(), "cluster", key.cluster());
        return silences.stream()
                .filter(one -> one.matchers().names("subject", key.subject())
                        || alertId != null && one.matchers().names(LabelMatcher.ALERT_ID, alertId))
                .filter(one ->
                        one.silence().endsAt().isAfter(now) && one.matchers().accept(labels))
                .map(Compiled::silence)
                .toList();
    }

    /** All silences and maintenance windows that suppress an alert at an instant. */
    public List<Suppression> all(Alert alert, Instant now) {
        if (isEmpty()) {
            return List.of();
        }
        List<List<Suppression>> perLabelSet = perLabelSet(alert, now);
        return perLabelSet.contains(List.<Suppression>of())
                ? List.of()
                : perLabelSet.stream().flatMap(List::stream).distinct().toList();
    }

    private List<List<Suppression>> perLabelSet(Alert alert, Instant now) {
        List<List<Suppression>> found = new ArrayList<>(1);
        for (Alert one : alert.perLabelSet()) {
            found.add(matching(name -> MatcherSet.label(one, name), matchers -> areMeantFor(matchers, one), now));
        }
        return found;
    }

    /** Whether matchers that fit an alert count. Nobody knows the subject or id of a colleague's page before it is sent. */
    private static boolean areMeantFor(MatcherSet matchers, Alert alert) {
        return PageAlert.is(alert)
                ? matchers.names("subject", alert.subject()) || matchers.names(LabelMatcher.ALERT_ID, alert.id())
                : !isOnNodesOfQuorum(matchers, alert);
    }

    /** Whether matchers fit a lost quorum only by the labels of its nodes, and name neither its type nor its subject. */
    private static boolean isOnNodesOfQuorum(MatcherSet matchers, Alert alert) {
        return !alert.nodeLabels().isEmpty()
                && alert.alertType().equals(QUORUM_LOST)
                && !matchers.matches(alert.labelled(alert.ownLabels(), List.of()))
                && matchers.matches(name -> Set.of("alertname", "subject").contains(SentLabels.plain(name))
                        ? ANY_OTHER
                        : MatcherSet.label(alert, name));
    }

    private List<Suppression> matching(UnaryOperator<String> labels, Predicate<MatcherSet> counts, Instant now) {
        List<Suppression> found = new ArrayList<>(2);
        for (Compiled one : silences.candidates(labels)) {
            if (one.silence().active(now) && one.matchers().matches(labels) && counts.test(one.matchers())) {
                found.add(suppression(one.silence()));
            }
        }
        // of silences that end together, the same one is named on all members, however they are indexed there
        found.sort(BY_ID);
        for (Window window : windowIndex.candidates(labels)) {
            Suppression active = window.at(now);
            if (active != null && window.matchers.matches(labels) && counts.test(window.matchers)) {
                found.add(active);
            }
        }
        return found;
    }

    private static Suppression suppression(Silence silence) {
        return new Suppression(
                Suppression.Kind.SILENCE,
                silence.id(),
                silence.createdBy(),
                silence.comment(),
                silence.startsAt(),
                silence.endsAt());
    }

    /** Whether a silence that is not over, or a window, can match an alert with some labels, but not with others instead. */
    public boolean matchesOnly(Map<String, String> labels, Map<String, String> others, Instant now) {
        return Stream.concat(
                        silences.stream()
                                .filter(one -> one.silence().endsAt().isAfter(now))
                                .map(Compiled::matchers),
                        windows.stream().map(Window::matchers))
                .anyMatch(matchers -> matchers.accept(labels) && !matchers.accept(others));
    }

    /** With how many silences and windows an alert is compared. */
    int candidates(Alert alert) {
        UnaryOperator<String> labels = name -> MatcherSet.label(alert, name);
        return silences.candidates(labels).size()
                + windowIndex.candidates(labels).size();
    }

    /** How many silences were indexed by the change that made this index. */
    int lastIndexed() {
        return silences.lastIndexed();
    }

    /** The next instant after another at which a silence or a maintenance begins; null if none does. */
    public Instant nextStart(Instant after) {
        Instant next = silences.nextStart(after);
        for (Window window : windows) {
            Instant start = window.settings.nextStart(after);
            next = next == null || start != null && start.isBefore(next) ? start : next;
        }
        return next;
    }
}
