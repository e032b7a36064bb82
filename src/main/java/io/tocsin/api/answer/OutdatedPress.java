package io.tocsin.api.answer;

import io.tocsin.api.answer.ButtonTokens.Token;
import io.tocsin.model.Alert;
import io.tocsin.model.Outage;
import io.tocsin.store.History;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.util.Optional;

/**
 * Decides from the history whether an alert is still what a message showed. A press may arrive hours late, and its person has seen no
 * page with the present state, so it must not stop an escalation that has begun for a newer reason.
 */
final class OutdatedPress {
    static final String CAME_BACK = "has ended and come back";

    private OutdatedPress() {}

    /** Why a press must not acknowledge an alert, such as {@code has got worse}; empty if it may. Blocks. */
    static Optional<String> why(Token token, String alertId, History history) {
        Alert alert = history.latestReturn(alertId).map(StoredAlert::alert).orElse(null);
        if (alert == null) {
            return Optional.of("is no longer stored");
        }
        if (!alert.open()) {
            return Optional.of("has resolved");
        }
        if (!alert.id().equals(alertId)
                || Outage.isAbout(alert) && token.message().isBefore(Outage.beganOf(alert))) {
            return Optional.of(CAME_BACK);
        }
        if (alert.severity().compareTo(token.message().severities().getOrDefault(alertId, alert.severity())) > 0) {
            return Optional.of("has got worse");
        }
        return history.transitions(alertId).stream()
                .filter(token::isBefore)
                .filter(Transition::handsOn)
                .findFirst()
                .map(change -> "was handed back or passed on: " + change.detail());
    }
}
