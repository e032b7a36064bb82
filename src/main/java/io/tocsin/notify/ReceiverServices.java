package io.tocsin.notify;

import io.tocsin.connect.Connector;
import io.tocsin.oncall.Recipients;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What a receiver is made with, besides its settings.
 *
 * @param connector reaches its service
 * @param now the time
 * @param fence checked before anything is sent
 * @param progress of the notifications of an alert that the receiver accepted, by the alert's id, newest first; see {@link
 *     DeliveryResult#progress}
 * @param answerPaths path below Tocsin's address at which a person answers a notification without a log-in; empty for none
 * @param onCall the people and rotas in force
 */
public record ReceiverServices(
        Connector connector,
        Supplier<Instant> now,
        FencingCheck fence,
        Function<String, CompletionStage<List<Map<String, String>>>> progress,
        AnswerPaths answerPaths,
        Supplier<Recipients> onCall) {

    /** For a process without other members, and a receiver without recorded progress. */
    public static ReceiverServices of(Connector connector, Supplier<Instant> now) {
        return new ReceiverServices(
                connector,
                now,
                FencingCheck.ALWAYS,
                alertId -> CompletableFuture.completedStage(List.of()),
                AnswerPaths.NONE,
                () -> new Recipients(Set.of()));
    }

    /** The same with links to answer notifications. */
    public ReceiverServices answeredAt(AnswerPaths paths) {
        return new ReceiverServices(connector, now, fence, progress, paths, onCall);
    }

    /** The same with people and rotas. */
    public ReceiverServices withOnCall(Supplier<Recipients> present) {
        return new ReceiverServices(connector, now, fence, progress, answerPaths, present);
    }

    /**
     * The links in the messages of a receiver.
     *
     * @param base address of Tocsin's page; null for none
     */
    public MessageLinks links(String base) {
        return new MessageLinks(base, answerPaths);
    }
}
