package io.tocsin.connect;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.SocketAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.OptionalInt;
import jdk.net.ExtendedSocketOptions;

/**
 * Finds out again and again whether a port accepts connections, without harm to a MySQL or MariaDB behind it. These block a host after
 * 100 connections that end before their handshake. The result never waits for what follows the connection.
 *
 * <p>Some checks listen for the {@link MysqlGreeting} and answer it. That prevents the block, but the refused log-in is logged and
 * counted, which would raise Tocsin's own alerts. Such a server is therefore checked half-open from then on: Linux holds back the last
 * packet of the TCP handshake, and the connection is reset before the server has accepted it.
 *
 * <p>That fails on other systems, and behind a network in user space, as that of a rootless container. So it is first tried between two
 * whole connections, and used only if the server has numbered those two consecutively.
 *
 * <p>The system also responds for a server that is frozen. So a few checks of MySQL stay whole, and the checks fail while one of those
 * keeps waiting for its greeting. Confined to one context.
 */
public final class PortCheck {
    private static final int MYSQL_PORT = 3306;

    /** MySQL looks its client up before it greets, and a resolver waits five seconds for its first name server. */
    private static final Duration UNKNOWN_WAIT = Duration.ofSeconds(6);

    /** The next check ends that wait, so that it never finds a device busy with the last one. */
    private static final Duration SHORTEST_WAIT = Duration.ofMillis(500);

    private static final Duration MYSQL_WAIT = Duration.ofSeconds(30);

    /** Linux holds the packet back for 200 ms. If this process has stalled for longer, there is a greeting to answer. */
    private static final Duration HALF_OPEN_WAIT = Duration.ofMillis(10);

    /** A device may serve one connection at a time, so few checks listen. A MySQL that was slow once is still found before 100. */
    private static final int CHECKS_WITHOUT_LISTENING = 49;

    /** Another client can spoil a trial, and one that fails may cost a broken handshake. */
    private static final int TRIALS = 3;

    /** At the default interval, a server gets a whole connection every five minutes, and has a minute to greet. */
    private static final int HALF_OPEN_IN_A_ROW = 30;

    private static final int CHECKS_TO_GREET = 6;

    /** One connection waits for a frozen server, which would count each that has given up as a broken handshake. */
    private static final Duration FROZEN_WAIT = Duration.ofMinutes(10);

    /** The port is open, but its MySQL has stopped greeting. */
    public static final class Frozen extends Exception {
        private static final long serialVersionUID = 1;

        private Frozen() {
            super("the port is open, but MySQL does not respond", null, false, false);
        }
    }

    private record Opened(MysqlGreeting listener, Future<OptionalInt> heard, long atNanos) {}

    private final Connector connector;
    private final String host;
    private final int port;
    private final Duration timeout;
    private boolean mysql;
    private boolean halfOpen;
    private int trialsLeft = TRIALS;
    private int checksUntilListening;
    private Opened last;

    /** Since the server has last greeted. */
    private int halfOpenChecks;

    private Opened awaitingGreeting;

    /** @param timeout the time to look the host up and to connect */
    public PortCheck(Connector connector, String host, int port, Duration timeout) {
        this.connector = connector;
        this.host = host;
        this.port = port;
        this.timeout = timeout;
        this.mysql = port == MYSQL_PORT;
    }

    /** Checks once; fails as {@link Connector#connect} does, or with {@link Frozen}. */
    public Future<Void> run() {
        if (!halfOpen || ++halfOpenChecks <= HALF_OPEN_IN_A_ROW) {
            return connect();
        }
        return (awaitingGreeting == null ? awaitGreeting() : connect())
                .compose(open -> halfOpenChecks > HALF_OPEN_IN_A_ROW + CHECKS_TO_GREET
                        ? Future.failedFuture(new Frozen())
                        : Future.succeededFuture());
    }

    private Future<Void> awaitGreeting() {
        return open(false, FROZEN_WAIT)
                .onFailure(away -> halfOpenChecks = 0)
                .onSuccess(opened -> {
                    awaitingGreeting = opened;
                    opened.heard().onComplete((number, hungUp) -> {
                        awaitingGreeting = null;
                        boolean waitedInVain = System.nanoTime() - opened.atNanos() > FROZEN_WAIT.toNanos() / 2;
                        if (hungUp != null || number.isPresent() || !waitedInVain) {
                            halfOpenChecks = 0;
                        }
                    });
                })
                .mapEmpty();
    }

    private Future<Void> connect() {
        if (last != null && !mysql && System.nanoTime() - last.atNanos() > SHORTEST_WAIT.toNanos()) {
            last.listener().stop();
        }
        boolean listens = mysql || checksUntilListening-- <= 0;
        Duration wait = halfOpen ? HALF_OPEN_WAIT : mysql ? MYSQL_WAIT : listens ? UNKNOWN_WAIT : Duration.ZERO;
        return open(halfOpen, wait)
                .andThen((opened, failure) -> {
                    last = opened;
                    if (failure == null) {
                        opened.heard().onComplete(number -> learn(number, listens), this::listenNextTime);
                    } else {
                        listenNextTime(failure);
                    }
                })
                .mapEmpty();
    }

    /** A server that is away may come back as another. */
    private void listenNextTime(Throwable away) {
        checksUntilListening = 0;
        stopAwaitingGreeting();
    }

    /** A machine that has restarted never closes that connection. */
    private void stopAwaitingGreeting() {
        if (awaitingGreeting != null) {
            awaitingGreeting.listener().stop();
        }
    }

    /** Opens no further connection by itself. Those that are open end within half a minute. */
    public void close() {
        trialsLeft = 0;
        stopAwaitingGreeting();
    }

    private void learn(OptionalInt number, boolean listened) {
        if (number.isPresent()) {
            greeted(number.getAsInt());
        } else if (listened) {
            checksUntilListening = CHECKS_WITHOUT_LISTENING;
        }
    }

    private void greeted(int number) {
        mysql = true;
        halfOpen = false;
        if (trialsLeft == 0) {
            return;
        }
        trialsLeft--;
        open(true, HALF_OPEN_WAIT)
                .compose(Opened::heard)
                .compose(any -> open(false, MYSQL_WAIT))
                .compose(Opened::heard)
                .onSuccess(next -> {
                    if (next.equals(OptionalInt.of(number + 1))) {
                        halfOpen = true;
                        trialsLeft = TRIALS;
                    }
                });
    }

    private Future<Opened> open(boolean half, Duration wait) {
        // a connection that is not needed ends by itself like any other
        return connector.connect(host, port, timeout, address -> dial(address, half, wait), unneeded -> {});
    }

    /** Uses Netty, as Vert.x passes TCP_QUICKACK only to a native transport. */
    private Future<Opened> dial(SocketAddress address, boolean half, Duration wait) {
        ContextInternal context = (ContextInternal) connector.vertx().getOrCreateContext();
        Promise<OptionalInt> heard = context.promise();
        Promise<Opened> opened = context.promise();
        MysqlGreeting listener = new MysqlGreeting(wait, heard);
        new Bootstrap()
                .group(context.nettyEventLoop())
                .channelFactory((ChannelFactory<NioSocketChannel>) () -> channel(half))
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        Math.min(Integer.MAX_VALUE, Math.max(1, timeout.toMillis())))
                .handler(listener)
                .connect(new InetSocketAddress(
                        Connector.literal(address.hostAddress()).orElseThrow(), port))
                .addListener(
                        done -> opened.complete(new Opened(listener, heard.future(), System.nanoTime()), done.cause()));
        return opened.future();
    }

    private static NioSocketChannel channel(boolean half) {
        NioSocketChannel channel = new NioSocketChannel();
        if (half) {
            // is ignored by a system that lacks it
            channel.config().setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_QUICKACK), false);
            channel.config().setSoLinger(0);
        }
        return channel;
    }
}
