package io.tocsin.client;

import io.tocsin.bus.Address;
import io.tocsin.bus.Failure;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Keeps an application on Tocsin's event bus. Thread-safe; no method waits for the network.
 *
 * <pre>{@code
 * TocsinClient tocsin = TocsinClient.builder("127.0.0.1:5701")
 *         .keyFile(Path.of("secrets/members.pem"))
 *         .onAlert(alert -> System.out.println(alert.getString("state") + " " + alert.getString("message")))
 *         .join();
 * }</pre>
 *
 * <p>The client joins as a lite member of Hazelcast, with a Vert.x instance of its own, which it replaces whenever the connection
 * is lost. So the application may start before Tocsin, and its own Vert.x need not be clustered. The client logs by {@link
 * System.Logger} under {@code io.tocsin.client}, and keeps the process alive until it is {@linkplain #close closed}.
 *
 * <p>It needs {@code io.vertx:vertx-hazelcast} 4.5 or 5, and {@code com.hazelcast:hazelcast} in Tocsin's minor version.
 */
public final class TocsinClient {
    private final KnownAlerts alerts;
    private final Reconnector reconnector;

    private TocsinClient(KnownAlerts alerts, Reconnector reconnector) {
        this.alerts = alerts;
        this.reconnector = reconnector;
    }

    /**
     * Begins the settings of a client.
     *
     * @param members all members of Tocsin, each as {@code host:port} or as {@code host} for port 5701. A name with several
     *     addresses stands for all of them, and is looked up again for each join
     * @throws IllegalArgumentException if there is none, or one has another form
     */
    public static Builder builder(String... members) {
        if (members.length == 0) {
            throw new IllegalArgumentException("members: found none; name at least one, such as 127.0.0.1:5701");
        }
        return new Builder(Stream.of(members).map(MemberProbe::parse).toList());
    }

    /**
     * Sends a request to an {@link Address}, such as a reading or an acknowledgement. It is not repeated. If you call this in a
     * verticle, the future completes on its context.
     *
     * @param <T> the type of the reply, {@link JsonObject} at all addresses of Tocsin
     * @return the body of the reply. Fails with a {@link ReplyException}: with Tocsin's reason and a code of {@link Failure}, after
     *     30 seconds without a reply, or with {@link Failure#BUSY} if the client is not joined or loses its connection meanwhile
     */
    public <T> Future<T> request(String address, Object body) {
        CompletableFuture<T> reply = reconnector.request(Objects.requireNonNull(address, "address"), body);
        Context caller = Vertx.currentContext();
        return caller == null ? Future.fromCompletionStage(reply) : Future.fromCompletionStage(reply, caller);
    }

    /**
     * Copies of the open alerts, pending ones included, in no order. They are the last that was known unless {@link #isUpToDate}.
     *
     * @throws IllegalStateException if there is no {@linkplain Builder#onAlert handler}, as the client follows no alerts then
     */
    public List<JsonObject> openAlerts() {
        if (alerts == null) {
            throw new IllegalStateException("this client follows no alerts; give it a handler with onAlert");
        }
        return alerts.open();
    }

    /**
     * Whether the client is joined and, if it follows alerts, its last comparison with Tocsin's open alerts has left none in doubt.
     * Handlers may still be at work on the result. A member that hangs is noticed after ten seconds.
     */
    public boolean isUpToDate() {
        return reconnector.isUpToDate();
    }

    /** Leaves the cluster for good, within seconds. Changes that still wait for a handler are discarded. Never fails. */
    public Future<Void> close() {
        return Future.fromCompletionStage(reconnector.close());
    }

    /**
     * The settings and handlers of a client. All handlers are called one at a time and in order: on the context of the verticle that
     * calls {@link #join}, or else on a thread of the client, where they may block. What a handler throws is logged.
     */
    public static final class Builder {
        private final List<MemberProbe.Place> members;
        private final List<Handlers.Subscription> subscriptions = new ArrayList<>();
        private final Map<String, Function<JsonObject, Future<?>>> receivers = new HashMap<>();
        private String clusterName = "tocsin";
        private String host;
        private int port;
        private int busPort;
        private Path keyFile;
        private Consumer<JsonObject> onAlert;
        private Runnable onJoin = () -> {};
        private Consumer<String> onLoss = reason -> {};

        private Builder(List<MemberProbe.Place> members) {
            this.members = members;
        }

        /** Sets the value of Tocsin's {@code hazelcast.cluster_name}; {@code tocsin} by default. */
        public Builder clusterName(String name) {
            clusterName = Objects.requireNonNull(name, "name");
            return this;
        }

        /**
         * Sets the key, a copy of the file that Tocsin's {@code hazelcast.key_file} names. With it, both ports of the application use
         * mutual TLS, and it never joins members that have no key. The file is read again for each join. By default there is none.
         */
        public Builder keyFile(Path file) {
            keyFile = Objects.requireNonNull(file, "file");
            return this;
        }

        /** Sets the address of this host at which the members reach it; by default the one from which it reaches them. */
        public Builder host(String address) {
            host = Objects.requireNonNull(address, "address");
            return this;
        }

        /** Sets the port at which Hazelcast listens, 1 to 65535; by default the first free one from 5710 on. */
        public Builder port(int number) {
            port = checkedPort("port", number);
            return this;
        }

        /** Sets the port at which the event bus listens, 1 to 65535; by default any free one. */
        public Builder busPort(int number) {
            busPort = checkedPort("busPort", number);
            return this;
        }

        private static int checkedPort(String name, int number) {
            if (number < 1 || number > 65_535) {
                throw new IllegalArgumentException(name + ": found " + number + "; allowed: 1 to 65535");
            }
            return number;
        }

        /**
         * Sets the handler of alerts. It gets each open alert after the first join, and then each change, pending and silenced alerts
         * included. Of changes that the client has missed it gets the result, also if that is the end of an alert, but nothing of an
         * alert that began and ended meanwhile. If Tocsin has no record of an alert any more, the handler gets its last document with
         * the state {@code resolved} and {@code unknown: true}.
         */
        public Builder onAlert(Consumer<JsonObject> handler) {
            onAlert = Objects.requireNonNull(handler, "handler");
            return this;
        }

        /**
         * Adds a handler for what Tocsin publishes at an {@link Address}. The client subscribes again after each join; what was
         * published in between is lost.
         *
         * @param <T> the type of the bodies: a {@code JsonArray} of readings, otherwise a {@link JsonObject}
         * @throws IllegalArgumentException if only Tocsin may listen at the address
         */
        @SuppressWarnings("unchecked")
        public <T> Builder subscribe(String address, Consumer<T> handler) {
            Objects.requireNonNull(handler, "handler");
            if (Address.isReserved(Objects.requireNonNull(address, "address"))) {
                throw new IllegalArgumentException("address: only Tocsin may listen at " + address
                        + "; subscribe to a published address, such as " + Address.ALERTS);
            }
            subscriptions.add(new Handlers.Subscription(address, body -> handler.accept((T) body)));
            return this;
        }

        /**
         * Makes the application the receiver that Tocsin's configuration names as {@code {type: bus, address: acme.tickets}}. A
         * notification is delivered once the handler's future succeeds; a {@code String} as its result is shown in the alert's
         * history. If the future fails, the handler throws or ten seconds pass, Tocsin sends it again with the same {@code id}.
         *
         * @throws IllegalArgumentException if the address is one of Tocsin's own, or has a handler already
         */
        public Builder receiver(String address, Function<JsonObject, Future<?>> handler) {
            Address.mistakeForReceiver(Objects.requireNonNull(address, "address"))
                    .ifPresent(mistake -> {
                        throw new IllegalArgumentException("address: " + mistake);
                    });
            if (receivers.putIfAbsent(address, Objects.requireNonNull(handler, "handler")) != null) {
                throw new IllegalArgumentException("address: " + address + " has a handler already; allowed: one");
            }
            return this;
        }

        /** Sets what is called after each join, once the handler of alerts has got what it had missed. */
        public Builder onJoin(Runnable handler) {
            onJoin = Objects.requireNonNull(handler, "handler");
            return this;
        }

        /** Sets what is called with the reason, for people, when a connection is lost. The client joins again by itself. */
        public Builder onLoss(Consumer<String> handler) {
            onLoss = Objects.requireNonNull(handler, "handler");
            return this;
        }

        /**
         * Starts to join in the background, and tries until the client is closed.
         *
         * @throws IllegalStateException if Hazelcast is missing from the class path, or has another minor version than Tocsin's. With
         *     a {@linkplain #keyFile key}, also if it has another patch version, or if the file is missing or damaged
         */
        public TocsinClient join() {
            Libraries.check(keyFile != null);
            if (keyFile != null) {
                checkKey();
            }
            Handlers handlers =
                    new Handlers(onAlert, List.copyOf(subscriptions), Map.copyOf(receivers), onJoin, onLoss);
            HandlerQueue queue = HandlerQueue.on(Vertx.currentContext());
            KnownAlerts alerts = onAlert == null
                    ? null
                    : new KnownAlerts(
                            alert -> queue.add(() -> handlers.onAlert().accept(alert)));
            Reconnector reconnector = new Reconnector(
                    new JoinSettings(members, clusterName, host, port, busPort, keyFile), handlers, queue, alerts);
            reconnector.start();
            return new TocsinClient(alerts, reconnector);
        }

        private void checkKey() {
            try {
                MemberKey.read(keyFile);
                String warning = MemberKey.permissionWarning(keyFile);
                if (warning != null) {
                    System.getLogger(TocsinClient.class.getPackageName()).log(Level.WARNING, warning);
                }
            } catch (IOException unusable) {
                throw new IllegalStateException("keyFile: " + unusable.getMessage(), unusable);
            }
        }
    }
}
