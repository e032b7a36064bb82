package io.tocsin.notify;

import io.tocsin.connect.Connector;
import io.tocsin.oncall.Recipients;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Creates values of this package with defaults for what most tests leave open. */
public final class NotifyFixtures {
    private NotifyFixtures() {}

    /** Without links to answer notifications. */
    public static ReceiverServices receiverServices(
            Connector connector,
            Supplier<Instant> now,
            FencingCheck fence,
            Function<String, CompletionStage<List<Map<String, String>>>> progress) {
        return new ReceiverServices(connector, now, fence, progress, AnswerPaths.NONE, () -> new Recipients(Set.of()));
    }
}
