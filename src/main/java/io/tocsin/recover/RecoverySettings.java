package io.tocsin.recover;

import io.tocsin.platform.secret.Secret;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * One entry of {@code recovery}: an action that rules can have tried when an alert fires.
 *
 * @param name the name that rules use
 * @param target what is run
 * @param text what it does, in the past, for people: {@code restarted store}
 * @param nodes the nodes that it applies to, with {@code *} and {@code ?}; empty for every alert
 * @param timeout its time limit
 * @param dryRun whether it is only noted
 */
public record RecoverySettings(
        String name, Target target, String text, List<String> nodes, Duration timeout, boolean dryRun) {
    public RecoverySettings {
        nodes = List.copyOf(nodes);
    }

    /** What an action runs. */
    public sealed interface Target {
        /** The program or the host, for people; arguments and paths may contain secrets. */
        String shown();
    }

    /** A command with fixed arguments, run without a shell. */
    public record Command(List<String> words) implements Target {
        public Command {
            words = List.copyOf(words);
        }

        @Override
        public String shown() {
            return words.get(0);
        }
    }

    /** A POST request; the address and every header are secrets. */
    public record Webhook(Secret url, Map<String, Secret> headers) implements Target {
        public Webhook {
            headers = Map.copyOf(headers);
        }

        @Override
        public String shown() {
            return URI.create(url.reveal()).getHost();
        }
    }
}
