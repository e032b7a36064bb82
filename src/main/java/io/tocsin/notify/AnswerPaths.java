package io.tocsin.notify;

import io.tocsin.tracking.Notification;
import java.util.Optional;

/** Gives the paths below Tocsin's address at which a person responds to a message without a log-in. */
@FunctionalInterface
public interface AnswerPaths {
    /** For messages without such links. */
    AnswerPaths NONE = notification -> Optional.empty();

    /** The path for a message about one alert; empty for none. */
    Optional<String> path(Notification notification);

    /** The path for a message about several alerts; empty for none. */
    default Optional<String> path(NamedAlerts named) {
        return Optional.empty();
    }

    /** Signs the buttons that need no address of Tocsin; empty if nobody may respond without a log-in. */
    default Optional<AckTokens> ackTokens() {
        return Optional.empty();
    }
}
