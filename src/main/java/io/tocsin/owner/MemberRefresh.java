package io.tocsin.owner;

import io.tocsin.membership.Ownership;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;

/**
 * Has members read again what one of them has stored. Each member also reads it now and then, in case it was not reached.
 */
final class MemberRefresh {
    private static final long REPEAT_MS = 10_000;

    /** How long a change waits for members that do not answer. */
    static final Duration PATIENCE = Duration.ofMillis(1500);

    private final Vertx vertx;
    private final Ownership ownership;
    private final String address;
    private final Runnable read;
    private final DeliveryOptions toMembers;

    /**
     * For one kind of data.
     *
     * @param address the bus address of this request, without the name of the member
     * @param read reads the data, which puts it in force on this member; blocks
     * @param patience how long {@link #others} waits for a member
     */
    MemberRefresh(Vertx vertx, Ownership ownership, String address, Runnable read, Duration patience) {
        this.vertx = vertx;
        this.ownership = ownership;
        this.address = address;
        this.read = read;
        this.toMembers = new DeliveryOptions().setSendTimeout(patience.toMillis());
    }

    /**
     * Answers other members from now on, and repeats the refresh while there are any. Also refreshes when ownership changes,
     * since {@link #others} does not reach members that do not take part.
     */
    void start() {
        Context context = vertx.getOrCreateContext();
        ownership.onChange(() -> context.runOnContext(changed -> here()));
        if (ownership.self() != null) {
            vertx.eventBus()
                    .consumer(address + ownership.self(), message -> ClusterRouter.reply(message, here().map("")));
        }
        vertx.setPeriodic(REPEAT_MS, any -> {
            if (ownership.hasOthers()) {
                here();
            }
        });
    }

    /** Refreshes this member. */
    Future<Void> here() {
        return blocking(read);
    }

    /**
     * Puts a change in force once it is stored: here, and on all members that answer.
     *
     * @param putInForce does so on this member if the store cannot be read again; blocks
     */
    Future<Void> everywhere(CompletionStage<Void> stored, Runnable putInForce) {
        return Future.fromCompletionStage(stored, vertx.getOrCreateContext())
                .compose(done -> here().recover(unreadable -> blocking(putInForce)))
                .compose(inForce -> others());
    }

    private Future<Void> blocking(Runnable work) {
        return vertx.executeBlocking(Executors.callable(work, null));
    }

    /** Refreshes all other members that answer; never fails. */
    Future<Void> others() {
        return Future.join(ownership.members().stream()
                        .filter(member -> ownership.self() != null && !member.equals(ownership.self()))
                        .map(member -> vertx.eventBus().request(address + member, "", toMembers))
                        .toList())
                .<Void>mapEmpty()
                .otherwiseEmpty();
    }
}
