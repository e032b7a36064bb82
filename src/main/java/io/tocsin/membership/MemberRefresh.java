package io.tocsin.membership;

import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.clock.TimerClock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Has members read again what one of them has stored. Each member also reads it now and then, in case it was not reached.
 */
public final class MemberRefresh {
    private static final Duration REPEAT = Duration.ofSeconds(10);

    /** In place of a key: all records. Older members send nothing else, and read all whatever they get. */
    public static final String ALL = "";

    /** How long a change waits for members that do not answer. */
    public static final Duration PATIENCE = Duration.ofMillis(1500);

    private final Vertx vertx;
    private final Ownership ownership;
    private final String address;
    private final Runnable read;
    private final Consumer<String> readOne;
    private final DeliveryOptions toMembers;

    /** Whether the last attempt to read all has failed. */
    private volatile boolean outdated;

    /**
     * For one kind of data.
     *
     * @param address the bus address of this request, without the name of the member
     * @param read reads the data, which puts it in force on this member; blocks
     * @param patience how long {@link #others} waits for a member
     */
    public MemberRefresh(Vertx vertx, Ownership ownership, String address, Runnable read, Duration patience) {
        this(vertx, ownership, address, read, key -> read.run(), patience);
    }

    /**
     * For data whose records can also be read one by one.
     *
     * @param readOne reads the record with a key, which puts it in force on this member; blocks
     */
    public MemberRefresh(
            Vertx vertx,
            Ownership ownership,
            String address,
            Runnable read,
            Consumer<String> readOne,
            Duration patience) {
        this.vertx = vertx;
        this.ownership = ownership;
        this.address = address;
        this.read = read;
        this.readOne = readOne;
        this.toMembers = new DeliveryOptions().setSendTimeout(patience.toMillis());
    }

    /**
     * Answers other members from now on, and repeats the refresh while there are any, or the last one has failed. Also
     * refreshes when ownership changes, since {@link #others} does not reach members that do not take part.
     *
     * @param timers repeat the refresh
     */
    public void start(TimerClock timers) {
        Context context = vertx.getOrCreateContext();
        ownership.onChange(() -> context.runOnContext(changed -> here()));
        if (ownership.self() != null) {
            vertx.eventBus()
                    .consumer(
                            address + ownership.self(),
                            message -> Refusals.reply(
                                    message,
                                    here(String.valueOf(message.body())).map("")));
        }
        timers.every(REPEAT, () -> {
            if (ownership.hasOthers() || outdated) {
                here();
            }
        });
    }

    /** Refreshes this member. */
    public Future<Void> here() {
        return here(ALL);
    }

    /** Refreshes the record with a key on this member. */
    public Future<Void> here(String key) {
        return key.equals(ALL)
                ? blocking(read).andThen(done -> outdated = done.failed())
                : blocking(() -> readOne.accept(key));
    }

    /**
     * Puts the record with a key in force once it is stored: here, and on all members that answer.
     *
     * @param putInForce does so on this member if the store cannot be read again; blocks
     */
    public Future<Void> everywhere(String key, Runnable putInForce) {
        return here(key).recover(unreadable -> blocking(putInForce)).compose(inForce -> others(key));
    }

    private Future<Void> blocking(Runnable work) {
        return vertx.executeBlocking(Executors.callable(work, null));
    }

    /** Refreshes all other members that answer; never fails. */
    public Future<Void> others() {
        return others(ALL);
    }

    private Future<Void> others(String key) {
        return Future.join(ownership.members().stream()
                        .filter(member -> ownership.self() != null && !member.equals(ownership.self()))
                        .map(member -> vertx.eventBus().request(address + member, key, toMembers))
                        .toList())
                .<Void>mapEmpty()
                .otherwiseEmpty();
    }
}
