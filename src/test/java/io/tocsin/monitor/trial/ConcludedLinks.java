package io.tocsin.monitor.trial;

import io.tocsin.display.EffectsText;
import io.tocsin.evaluate.parse.CauseLink;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.alert.CauseChain;
import io.tocsin.monitor.causes.CauseLinks;
import io.tocsin.monitor.causes.InhibitionExpiry;
import io.tocsin.monitor.causes.LikelyLinks;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.monitor.paging.AlertFacts.Certainty;
import io.tocsin.monitor.paging.AlertFacts.Link;
import io.tocsin.monitor.paging.AlertFacts.State;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The causes of the alerts of one monitor, and what these mean for an alert's state. */
final class ConcludedLinks {
    private static final Duration TWO_PROBES = Duration.ofSeconds(30);
    private static final Duration NEXT_READING = Duration.ofSeconds(15);

    private final ClusterMonitor monitor;
    private final CauseLinks certain;
    private final LikelyLinks likely;

    ConcludedLinks(ClusterMonitor monitor) {
        this.monitor = monitor;
        certain = new CauseLinks(monitor.session(), this::life, new InhibitionExpiry(monitor.evidence()));
        likely = new LikelyLinks(
                monitor.session(),
                this::life,
                certain,
                null,
                null,
                monitor.evidence().passes());
    }

    private StoredAlert life(String id) {
        return monitor.registry().life(id);
    }

    /** The certain causes of an alert, the most severe and oldest first, and then its likely ones. */
    List<Link> of(StoredAlert life) {
        List<Link> links = new ArrayList<>();
        Map<String, CauseLink> named = certain.causes(life.alert().id());
        Suppression held = life.alert().suppression();
        named.keySet().stream()
                .map(this::life)
                .filter(Objects::nonNull)
                .map(StoredAlert::alert)
                .sorted(Comparator.comparing(
                                (Alert cause) -> held == null || !cause.id().equals(held.id()))
                        .thenComparing(Alert::severity, Comparator.reverseOrder())
                        .thenComparing(Alert::since)
                        .thenComparing(Alert::id))
                .forEach(cause -> links.add(link(
                        life.alert(),
                        cause,
                        SeveralNodes.isAboutSeveral(cause) ? Certainty.WAVE : Certainty.CERTAIN,
                        Objects.requireNonNullElse(named.get(cause.id()).waitAfterCause(), Duration.ZERO))));
        Duration recovery = drain(life);
        likely.blamed(life).forEach(cause -> links.add(link(life.alert(), cause.alert(), Certainty.LIKELY, recovery)));
        return links;
    }

    Duration drain(StoredAlert life) {
        return EffectsText.isAboutAProbe(life.alert())
                ? TWO_PROBES
                : Objects.requireNonNullElse(likely.waitAfterCause(life), NEXT_READING);
    }

    private Link link(Alert alert, Alert cause, Certainty certainty, Duration recovery) {
        boolean awaited = !cause.stale()
                && cause.severity().compareTo(alert.severity()) >= 0
                && monitor.suppressions().silence(cause, monitor.now()) == null;
        return new Link(
                cause.key().toString(), certainty, cause.symptom().quietFor().plus(recovery), awaited);
    }

    State state(StoredAlert life) {
        if (life.alert().state() == AlertState.PENDING) {
            return State.PENDING;
        }
        if (life.tracking().isNormal()) {
            return State.CALM;
        }
        boolean waitsForReading = chain(life).stream()
                .filter(one -> Suppression.isConsequence(one.alert()))
                .anyMatch(one -> one.alert().suppression().awaitsReading()
                        || life(one.alert().suppression().id()) == null
                        || life(one.alert().suppression().id()).tracking().isNormal());
        return waitsForReading ? State.UNCONFIRMED : State.FAILING;
    }

    /** Whether a silence, a silenced cause, or a cause that notifies no affected team holds an alert back. */
    boolean isMuted(StoredAlert life) {
        return chain(life).stream().map(StoredAlert::alert).anyMatch(one -> {
            Suppression by = one.suppression();
            return by != null
                    && (by.kind() == Suppression.Kind.SILENCE
                            || by.kind() == Suppression.Kind.MAINTENANCE
                            || Suppression.isConsequence(one) && isHiddenForEverybody(one));
        });
    }

    private boolean isHiddenForEverybody(Alert alert) {
        return certain.causes(alert.id()).entrySet().stream()
                .filter(link -> !link.getValue().notifiesAffected())
                .map(link -> life(link.getKey()))
                .filter(cause -> cause != null && cause.alert().state() != AlertState.PENDING)
                .anyMatch(cause -> !cause.tracking().isNormal()
                        || cause.alert().id().equals(alert.suppression().id()));
    }

    private List<StoredAlert> chain(StoredAlert life) {
        return CauseChain.from(life, this::life).members();
    }
}
