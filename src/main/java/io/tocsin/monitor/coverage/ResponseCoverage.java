package io.tocsin.monitor.coverage;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import io.tocsin.model.Source;
import io.tocsin.silence.AccountScope;
import io.tocsin.tracking.OutageResponse;
import io.tocsin.tracking.ShownAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides whether a response covers another alert than its own, as a pure function. Nobody can take on what they were not shown, except
 * for the rest of the same wave. The first row that fits applies:
 *
 * <pre>
 * the alert                                                       is
 * --------------------------------------------------------------  -----------
 * was shown, at its severity or a higher one                      covered
 * is about a server that was shown as dead                        covered
 * says that a server is dead which was shown as answering         not covered
 * is more severe, or of a worse kind, than all that were shown    not covered
 * is about a server that an earlier wave has brought under it     covered
 * begins in another wave                                          not covered
 * would reach somebody whom none of the shown alerts reaches      not covered
 * is one for which the author's account may not respond           not covered
 * is any other one                                                covered
 * </pre>
 *
 * A response to a group of likely causes and consequences has no wave, so it covers only what was shown.
 */
public final class ResponseCoverage {
    /** The type under which a server is shown that does not answer. */
    public static final String DEAD = "node_failure";

    /** The type under which a server is shown that answers, but sends no data. */
    public static final String SILENT = "node_silent";

    /** The data of a server that dies may be missed this long before its checks fail. */
    private static final Duration ONE_DEATH = Duration.ofSeconds(90);

    private ResponseCoverage() {}

    /**
     * An alert that a response may cover.
     *
     * @param node the node that it is about; null for none
     * @param wave the beginning of the wave that it belongs to, as in {@link OutageResponse#wave}; null for none
     * @param routing gives whom it would reach
     * @param labels gives its labels as the matchers of an account see them, once for each of its sources that disagree
     */
    public record Candidate(
            ShownAlert alert,
            String node,
            Instant wave,
            Supplier<OutageResponse.Routing> routing,
            Supplier<List<Map<String, String>>> labels) {
        /** An alert that belongs to no wave. */
        public static Candidate alone(Alert alert) {
            return new Candidate(ShownAlert.of(alert), null, null, () -> null, List::of);
        }
    }

    /** Whether the author of a response has taken an alert on. */
    public static boolean covers(OutageResponse response, Candidate one) {
        Set<ShownAlert> shown = response.shown();
        if (shown != null) {
            if (wasShown(shown, one.alert)
                    || one.node != null && wasShown(shown, server(DEAD, one.node, one.alert.severity()))) {
                return true;
            }
            if (isWorse(one, shown)) {
                return false;
            }
        }
        return one.node != null && response.nodes().contains(one.node)
                || one.wave != null
                        && one.wave.equals(response.wave())
                        && response.routings().stream().anyMatch(known -> known.includes(one.routing.get()))
                        && allows(response.matchers(), one.labels.get());
    }

    /** Whether a server was shown as lost, in either way. */
    public static boolean lists(Set<ShownAlert> shown, String node) {
        return node != null
                && Stream.of(DEAD, SILENT).anyMatch(type -> wasShown(shown, server(type, node, Severity.INFO)));
    }

    /**
     * Whether two alerts about one server say that it has first stopped reporting, and has died only after an instant. An outage counts a
     * silent server some seconds before its own alert fires, so that alert may be later than the instant too.
     */
    public static boolean hasDiedSince(Instant at, Alert silence, Alert death) {
        return silence.alertType().equals(SILENT)
                && death.alertType().equals(DEAD)
                && death.since().isAfter(at)
                && silence.firedAt() != null
                && silence.firedAt().plus(ONE_DEATH).isBefore(death.since());
    }

    private static boolean wasShown(Set<ShownAlert> shown, ShownAlert alert) {
        return alert.orWorse().anyMatch(shown::contains);
    }

    private static boolean isWorse(Candidate one, Set<ShownAlert> shown) {
        boolean dead = one.alert.type().equals(DEAD);
        return dead && one.node != null && wasShown(shown, server(SILENT, one.node, Severity.INFO))
                || shown.stream()
                        .noneMatch(other -> other.severity().compareTo(one.alert.severity()) >= 0
                                && (!dead || other.type().equals(DEAD)));
    }

    /**
     * A lost server as a message shows it.
     *
     * @param type {@link #DEAD} or {@link #SILENT}
     */
    public static ShownAlert server(String type, String node, Severity severity) {
        return new ShownAlert(type, Source.name(node, null), severity);
    }

    /** Whether an account with some lists of matchers may respond for something with some sets of labels. */
    public static boolean allows(List<List<LabelMatcher>> matchers, List<Map<String, String>> labels) {
        return matchers.isEmpty() || labels.stream().anyMatch(AccountScope.of("", matchers)::allows);
    }
}
