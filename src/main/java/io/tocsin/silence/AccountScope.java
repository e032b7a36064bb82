package io.tocsin.silence;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.SentLabels;
import io.tocsin.model.Text;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what an account with matchers, such as {@code team=web}, may change. Whoever carries out a command asks here about each
 * alert, node, silence and rota that it touches. Immutable.
 *
 * <p>A user of single sign-on has one list of matchers for each of their groups, and needs to satisfy one of these lists.
 */
public final class AccountScope {
    /** The scope of an account without matchers, and of a response to a message. It allows everything. */
    public static final AccountScope ALL = new AccountScope(null, List.of());

    private final String account;
    private final List<List<LabelMatcher>> alternatives;
    private final List<MatcherSet> compiled;

    private final Function<Alert, List<List<Map<String, String>>>> nodes;

    private AccountScope(String account, List<List<LabelMatcher>> alternatives) {
        this(account, alternatives, alert -> List.of());
    }

    private AccountScope(
            String account,
            List<List<LabelMatcher>> alternatives,
            Function<Alert, List<List<Map<String, String>>>> nodes) {
        this.nodes = nodes;
        this.account = account;
        this.alternatives = alternatives;
        this.compiled = alternatives.stream().map(MatcherSet::of).toList();
    }

    /**
     * The scope of an account.
     *
     * @param alternatives its lists of matchers; none for {@link #ALL}
     * @throws IllegalArgumentException if a list is empty or a matcher is invalid
     */
    public static AccountScope of(String account, List<List<LabelMatcher>> alternatives) {
        return alternatives.isEmpty() ? ALL : new AccountScope(account, joined(alternatives));
    }

    /** Joins {@code team=web} and {@code team=db} to {@code team=~web|db}, so that one silence can have them both. */
    private static List<List<LabelMatcher>> joined(List<List<LabelMatcher>> alternatives) {
        List<List<LabelMatcher>> distinct =
                alternatives.stream().map(List::copyOf).distinct().toList();
        List<LabelMatcher> all = distinct.stream().flatMap(List::stream).toList();
        boolean valuesOfOneLabel = distinct.size() > 1
                && distinct.stream().allMatch(one -> one.size() == 1)
                && all.stream()
                        .allMatch(
                                one -> one.equals(LabelMatcher.equal(all.get(0).name(), one.value())));
        if (!valuesOfOneLabel) {
            return distinct;
        }
        String values = all.stream()
                .map(one -> one.value().replaceAll("[\\\\.+*?()|\\[\\]{}^$]", "\\\\$0"))
                .collect(Collectors.joining("|"));
        return List.of(List.of(new LabelMatcher(all.get(0).name(), values, true, true)));
    }

    /**
     * Checks the matchers that an account or a group is given.
     *
     * @throws IllegalArgumentException if one is invalid, or no alert can satisfy them all
     */
    public static void check(List<LabelMatcher> matchers) {
        String label = MatcherSet.of(matchers).contradictoryLabel();
        if (label != null) {
            throw new IllegalArgumentException("no alert can satisfy all of " + text(matchers)
                    + "; for several values write one matcher, such as " + Text.clean(label) + "=~web|db");
        }
    }

    /**
     * The same scope, which allows an alert about several nodes only if it would for each of them. An outage of the teams web and db has
     * no label {@code team}, so it satisfies {@code team!=db} by itself.
     *
     * @param ofAlert gives the label sets of each node of an alert, with the label {@code node}
     */
    public AccountScope withNodes(Function<Alert, List<List<Map<String, String>>>> ofAlert) {
        return isLimited() ? new AccountScope(account, alternatives, ofAlert) : this;
    }

    /** Whether the account has matchers. */
    public boolean isLimited() {
        return !alternatives.isEmpty();
    }

    /** The name of the account; null unless it {@link #isLimited}. */
    public String account() {
        return account;
    }

    /** Its lists of matchers. */
    public List<List<LabelMatcher>> alternatives() {
        return alternatives;
    }

    /** Whether it may respond to an alert. An alert about a node that two teams share belongs to both. */
    public boolean allows(Alert alert) {
        return !isLimited()
                || compiled.stream().anyMatch(matchers -> matchers.matches(alert))
                        && (alert.node() != null
                                || nodes.apply(alert).stream()
                                        .allMatch(sets -> sets.stream().anyMatch(set -> allowsOnNode(alert, set))));
    }

    /** The alert's own labels take precedence, as they do in an alert about that node. */
    private boolean allowsOnNode(Alert alert, Map<String, String> ofNode) {
        Map<String, String> labels = new HashMap<>(MatcherSet.labels(alert));
        labels.putAll(ofNode);
        labels.putAll(alert.ownLabels());
        return allows(labels);
    }

    /** Whether an alert belongs to no other team too. */
    public boolean allowsWhole(Alert alert) {
        return alert.perLabelSet().stream().allMatch(this::allows);
    }

    /** Whether it may change what has these labels, such as a node or a job. */
    public boolean allows(Map<String, String> labels) {
        return !isLimited()
                || compiled.stream()
                        .anyMatch(
                                matchers -> matchers.matches(name -> labels.getOrDefault(SentLabels.plain(name), "")));
    }

    /**
     * Refuses something whose own labels do not show that it may be changed. A job on a node satisfies {@code team!=db} only if it has
     * a label {@code team}, because its alert would otherwise get that of the node, which is not known here.
     *
     * @param what is changed, for the message
     * @throws Refused unless it may be changed
     */
    public void requireOwnLabels(String what, Map<String, String> labels) {
        if (!allows(labels)) {
            throw refusal(what);
        }
        String node = labels.getOrDefault("node", "");
        Predicate<String> isKnown = name -> labels.containsKey(name) || MatcherSet.OWN.contains(name);
        List<List<LabelMatcher>> decided = alternatives.stream()
                .filter(own ->
                        own.stream().map(one -> SentLabels.plain(one.name())).allMatch(isKnown))
                .toList();
        if (isLimited()
                && !node.isEmpty()
                && (decided.isEmpty() || !new AccountScope(account, decided).allows(labels))) {
            throw new Refused(Text.clean(account + " may change only what matches " + this + ", and " + what
                    + " leaves such a label to its node " + node + "; give it that label in the configuration"));
        }
    }

    /** Whether it may end or replace a silence: its own, or one that can match nothing outside this scope. */
    public boolean allowsSilence(List<LabelMatcher> matchers, String createdBy) {
        return !isLimited()
                || account.equals(createdBy)
                || alternatives.stream().anyMatch(own -> imply(matchers, own));
    }

    private static boolean imply(List<LabelMatcher> matchers, List<LabelMatcher> others) {
        return matchers.containsAll(others) || MatcherSet.of(matchers).implies(MatcherSet.of(others));
    }

    /** Whether it may change the shifts of a rota with these people. Only its exact name counts, as a similar one grants no right. */
    public boolean allowsRota(Collection<String> people) {
        return !isLimited() || people.contains(account);
    }

    /**
     * The matchers that a new silence of the account gets beside its own; none unless it {@link #isLimited}.
     *
     * @throws Refused if the silence contradicts them, or leaves open which of several lists is meant
     */
    public List<LabelMatcher> forSilence(List<LabelMatcher> matchers) {
        if (!isLimited()) {
            return List.of();
        }
        List<List<LabelMatcher>> fitting = alternatives.stream()
                .filter(own -> MatcherSet.of(together(matchers, own)).contradictoryLabel() == null)
                .toList();
        if (fitting.isEmpty()) {
            throw refusal("a silence of " + text(matchers));
        }
        return fitting.stream()
                .filter(own -> fitting.size() == 1 || imply(matchers, own))
                .findFirst()
                .orElseThrow(() -> new Refused(
                        "matchers: " + account + " may silence " + this + "; add the matchers of one of these"));
    }

    /** The matchers of a silence, followed by those of the account. Each is there once. */
    public static List<LabelMatcher> together(List<LabelMatcher> matchers, List<LabelMatcher> ofAccount) {
        return Stream.concat(
                        matchers.stream().filter(one -> !ofAccount.contains(one)),
                        ofAccount.stream().distinct())
                .toList();
    }

    /**
     * Says why something may not be changed.
     *
     * @param what such as {@code node db-1}
     */
    public Refused refusal(String what) {
        return new Refused(
                Text.clean(account + " may change only what matches " + this + ", and " + what + " does not"));
    }

    /** The same for an alert. */
    public Refused refusal(Alert alert) {
        boolean shared = allows(alert);
        return refusal((shared ? "a part of alert " : "alert ") + alert.id() + " (" + alert.alertType() + " "
                + Text.cut(alert.subject(), 80) + ")");
    }

    /** The same for the silence of somebody else. */
    public Refused refusalOfSilence(String createdBy) {
        return refusal("the silence by " + createdBy);
    }

    /** Says why the shifts of a rota may not be changed. */
    public Refused refusalOfRota(String rota) {
        return new Refused(Text.clean(
                account + " is not on the rota " + rota + "; an account with matchers changes only its own rotas"));
    }

    /** The matchers for people: {@code team="web" env="prod" or team="db"}. */
    @Override
    public String toString() {
        return alternatives.stream().map(AccountScope::text).collect(Collectors.joining(" or "));
    }

    private static String text(List<LabelMatcher> matchers) {
        return Text.clean(
                Text.cut(matchers.stream().map(LabelMatcher::toString).collect(Collectors.joining(" ")), 200));
    }

    /** A change outside the scope. Its message is for the sender, who gets the status 403. */
    public static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Refused(String message) {
            super(message, null, false, false);
        }
    }
}
