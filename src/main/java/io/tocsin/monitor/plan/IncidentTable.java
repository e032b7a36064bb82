package io.tocsin.monitor.plan;

import io.tocsin.display.EffectsText;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Suppression;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Which consequences receivers are told of with an alert, and which incident of a receiver belongs to it.
 *
 * <p>A cause that fires after its consequence was notified takes over the incident and the messages of the consequence, so that
 * people are not notified again. It takes over neither if a person has acknowledged or silenced the consequence, or if the cause is
 * more severe. The incident passes only if all receivers that keep it are notified of the cause. Messages pass only within
 * {@link Incident#ONE_OUTAGE}, and not to a cause that escalates at once.
 */
public final class IncidentTable {
    /** After so long, receivers are told of the consequences that a cause has had since. */
    static final Duration GROWTH_DELAY = Duration.ofSeconds(30);

    /** A cause that is about more than the node of its consequence is news unless it fires within this time. */
    private static final Duration AT_ONCE = Duration.ofMinutes(1);

    private static final int NAMED = 10;

    /** Of a longer chain, a message names the beginning and the end. */
    private static final int EFFECTS = 6;

    private final Function<String, Set<String>> consequences;
    private final Function<StoredAlert, List<Alert>> effects;
    private final Function<String, StoredAlert> open;
    private final Consumer<StoredAlert> store;

    /** When receivers are to be told of further consequences, by the id of the cause. */
    private final Map<String, Instant> growing = new HashMap<>();

    /**
     * The causes that have fired in this step, or wait for a pending cause of their own since they fired, by the id of a
     * consequence whose incident they may take over.
     */
    private final Map<String, String> fired = new LinkedHashMap<>();

    /**
     * For the alerts of one cluster.
     *
     * @param consequences the ids of the alerts that rules hold to be consequences of an alert
     * @param effects gives the alerts that probably fail with one, in the order of their chain
     * @param open an open alert by its id; null if there is none
     * @param store replaces an open alert and has it stored
     */
    public IncidentTable(
            Function<String, Set<String>> consequences,
            Function<StoredAlert, List<Alert>> effects,
            Function<String, StoredAlert> open,
            Consumer<StoredAlert> store) {
        this.consequences = consequences;
        this.effects = effects;
        this.open = open;
        this.store = store;
    }

    /** An alert has become the consequence of another one. */
    public void join(StoredAlert consequence, String causeId, Instant now) {
        StoredAlert cause = open.apply(causeId);
        if (cause == null || consequence == null) {
            return;
        }
        // the first message of a cause that fires now names the consequence already
        if (!isNew(cause, now)) {
            grew(causeId, now);
        } else {
            fired.put(consequence.alert().id(), causeId);
        }
    }

    /** An alert that people know stands for a further one. */
    public void grew(String alertId, Instant now) {
        growing.putIfAbsent(alertId, now.plus(GROWTH_DELAY));
    }

    /**
     * Gives the causes that have fired the incidents and messages of their consequences. Call it at the end of a step, when the rules have
     * said who is notified of a cause and whether it is a consequence itself.
     *
     * @param notified which receivers that keep incidents are notified of an alert
     * @param mayPassOn whether the incident of a consequence still wakes people
     * @param incidentReceivers the names of the receivers that keep incidents
     */
    public void passOn(
            Function<Alert, Set<String>> notified,
            Predicate<StoredAlert> mayPassOn,
            Set<String> incidentReceivers,
            Instant now) {
        fired.forEach((consequenceId, directCauseId) -> {
            StoredAlert consequence = open.apply(consequenceId);
            StoredAlert cause = topOfChain(open.apply(directCauseId), above -> isNew(above, now));
            if (consequence == null
                    || cause == null
                    || !isConsequence(consequence.alert(), directCauseId)
                    || !mayTakeOver(cause.alert(), consequence)) {
                return;
            }
            String causeId = cause.alert().id();
            Alert alert = consequence.alert();
            Incident ofCause = Incident.of(cause.alert());
            Incident own = Incident.of(alert);
            Set<String> heard = new HashSet<>(consequence.tracking().heard());
            heard.retainAll(incidentReceivers);
            if (causeId.equals(ofCause.id())
                    && own.id() != null
                    && mayPassOn.test(consequence)
                    && notified.apply(cause.alert()).containsAll(heard)) {
                ofCause = ofCause.withId(own.id());
                own = own.withId(null).with(own.link().sharingIncident(false));
            }
            Duration recent = Objects.equals(alert.node(), cause.alert().node()) ? Incident.ONE_OUTAGE : AT_ONCE;
            if (cause.alert().level() == 0
                    && ofCause.continues().size() < NAMED
                    && alert.firedAt().plus(recent).isAfter(now)) {
                ofCause = ofCause.continuing(consequenceId);
                own = own.continuedBy(causeId);
            }
            if (!own.equals(Incident.of(alert))) {
                store.accept(cause.with(cause.alert().in(ofCause)));
                store.accept(consequence.with(alert.in(own)));
            }
        });
        fired.values().removeIf(causeId -> !waits(open.apply(causeId)));
    }

    /**
     * The cause that is notified in place of one, which may be null. For example, a server was notified, and now its switch and the router
     * in front of that fire together.
     */
    private StoredAlert topOfChain(StoredAlert cause, Predicate<StoredAlert> counts) {
        Set<String> seen = new HashSet<>();
        StoredAlert top = cause;
        while (top != null && seen.add(top.alert().id())) {
            Suppression by = top.alert().suppression();
            StoredAlert above = by != null && by.kind() == Suppression.Kind.CONSEQUENCE ? open.apply(by.id()) : null;
            top = above != null && counts.test(above) ? above : top;
        }
        return top;
    }

    private static boolean isNew(StoredAlert cause, Instant now) {
        return cause.tracking().heard().isEmpty() && !cause.alert().firedAt().isBefore(now);
    }

    private static boolean waits(StoredAlert cause) {
        Suppression suppression = cause == null ? null : cause.alert().suppression();
        return suppression != null && suppression.kind() == Suppression.Kind.POSSIBLE_CONSEQUENCE;
    }

    private static boolean mayTakeOver(Alert cause, StoredAlert consequence) {
        return AlertPhase.of(cause).mayNotifyChanges()
                // receivers are not notified of a cause that was acknowledged while it waited
                && cause.state() == AlertState.FIRING
                && !consequence.tracking().heard().isEmpty()
                && consequence.alert().state() == AlertState.FIRING
                && consequence.alert().severity() == cause.severity();
    }

    /** The same alert with the names of its present consequences. */
    public StoredAlert withConsequences(StoredAlert life) {
        Alert alert = life.alert();
        List<Alert> likely = alert.open() ? effects.apply(life) : List.of();
        List<Alert> certain = presentConsequences(alert);
        return likely.isEmpty()
                        && certain.isEmpty()
                        && (!alert.open() || Incident.of(alert).effects().isEmpty())
                ? life
                : life.with(naming(alert, likely, certain));
    }

    /**
     * A cause with the names of its consequences, the likely ones first.
     *
     * @param likely in the order of their chain
     */
    public static Alert naming(Alert cause, List<Alert> likely, List<Alert> certain) {
        List<Alert> named = new ArrayList<>(likely);
        boolean tooMany = named.size() > EFFECTS;
        if (tooMany) {
            named.subList(EFFECTS / 2, named.size() - EFFECTS / 2).clear();
        }
        List<String> said =
                named.stream().map(one -> EffectsText.of(one, cause)).toList();
        certain.stream().limit(tooMany ? 0 : NAMED - named.size()).forEach(named::add);
        int more = likely.size() + certain.size() - named.size();
        return cause.in(Incident.of(cause)
                .withConsequences(named.stream().map(Incident::name).toList(), more, said));
    }

    private List<Alert> presentConsequences(Alert cause) {
        Set<String> ids = cause.open() ? consequences.apply(cause.id()) : Set.of();
        if (ids.isEmpty()) {
            return List.of(); // nearly always
        }
        return ids.stream()
                .map(open)
                .filter(Objects::nonNull)
                .map(StoredAlert::alert)
                .filter(one -> isConsequence(one, cause.id()))
                .sorted(Comparator.comparing(Alert::since).thenComparing(Alert::id))
                .toList();
    }

    private static boolean isConsequence(Alert alert, String causeId) {
        Suppression suppression = alert.suppression();
        return suppression != null
                && suppression.kind() == Suppression.Kind.CONSEQUENCE
                && suppression.id().equals(causeId);
    }

    /** When {@link #due} has to be called next; null if nothing is due. */
    public Instant nextDue() {
        return growing.isEmpty()
                ? null
                : growing.values().stream().min(Comparator.naturalOrder()).orElseThrow();
    }

    /** The causes of which receivers are to be told further consequences now. */
    public List<StoredAlert> due(Instant now) {
        if (growing.isEmpty()) {
            return List.of();
        }
        List<String> due = new ArrayList<>();
        growing.forEach((id, at) -> {
            if (!at.isAfter(now)) {
                due.add(id);
            }
        });
        due.forEach(growing::remove);
        return due.stream()
                .sorted()
                .map(open)
                .filter(Objects::nonNull)
                .filter(cause -> cause.alert().state() == AlertState.FIRING
                        && cause.phase().mayNotifyChanges()
                        && !(presentConsequences(cause.alert()).isEmpty()
                                && effects.apply(cause).isEmpty()))
                .toList();
    }
}
