package io.tocsin.connect;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.Security;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Connects to hosts by name. Each connection looks the name up anew, as other programs on this host do: with the hosts
 * file and the name servers of the moment. Vert.x would read the name servers once, at its start, and try one address
 * of a name; with {@code vertx.disableDnsResolver} it would block the event loop, also of an embedding application.
 *
 * <p>A lookup blocks for as long as the name servers do not answer, so it runs on a thread of its own. There is one for
 * a name at a time, whose result all callers share. Thread-safe; results arrive on the caller's context.
 */
public final class Connector {
    private static final int THREADS = 32;
    private static final Pattern LITERAL = Pattern.compile(
            "((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!$)|$)){4}|[0-9a-fA-F.]*+:[0-9a-fA-F:.]*+(%[\\w.-]+)?");

    /** Looks up all addresses of a name; blocks. */
    @FunctionalInterface
    public interface Resolver {
        /** The addresses, at least one, the preferred one first. */
        InetAddress[] addresses(String name) throws UnknownHostException;
    }

    private final Vertx vertx;
    private final Supplier<ProxySettings> proxies;
    private final Resolver resolver;
    private final WorkerExecutor threads;
    private final Map<String, Future<List<InetAddress>>> running = new HashMap<>();

    /**
     * With the names of this host.
     *
     * @param threads name of the threads for lookups; connectors with other threads do not wait for one another
     */
    public Connector(Vertx vertx, String threads, ProxySettings proxies) {
        this(vertx, threads, proxies, InetAddress::getAllByName);
    }

    /** With other names. */
    public Connector(Vertx vertx, String threads, ProxySettings proxies, Resolver resolver) {
        // the limit only avoids warnings about blocked threads: callers have time limits of their own
        this(vertx, vertx.createSharedWorkerExecutor(threads, THREADS, 10, TimeUnit.MINUTES), () -> proxies, resolver);
    }

    private Connector(Vertx vertx, WorkerExecutor threads, Supplier<ProxySettings> proxies, Resolver resolver) {
        this.vertx = vertx;
        this.proxies = proxies;
        this.resolver = resolver;
        this.threads = threads;
    }

    /** The same with other proxies; an {@link HttpTarget} keeps those of the moment at which it is created. */
    public Connector through(Supplier<ProxySettings> others) {
        return new Connector(vertx, threads, others, resolver);
    }

    /** Switches off Java's own cache of names. Has an effect only before the first lookup of the process. */
    public static void disableNameCache() {
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
    }

    /** The address that a text such as {@code 10.0.0.1} or {@code ::1} denotes; empty for a name. Does not block. */
    public static Optional<InetAddress> literal(String host) {
        try {
            return LITERAL.matcher(host).matches() ? Optional.of(InetAddress.getByName(host)) : Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    /** The Vert.x on which its connections run. */
    public Vertx vertx() {
        return vertx;
    }

    ProxySettings proxies() {
        return proxies.get();
    }

    /** All addresses of a host; fails with {@link UnknownHostException} if it has none. */
    public Future<List<InetAddress>> addresses(String host) {
        ContextInternal context = (ContextInternal) vertx.getOrCreateContext();
        Optional<InetAddress> literal = literal(host);
        if (literal.isPresent()) {
            return context.succeededFuture(List.of(literal.get()));
        }
        Promise<List<InetAddress>> found = context.promise();
        lookup(host).onComplete(found);
        return found.future();
    }

    private synchronized Future<List<InetAddress>> lookup(String host) {
        Future<List<InetAddress>> lookup = running.get(host);
        if (lookup == null || lookup.isComplete()) {
            Future<List<InetAddress>> begun = threads.executeBlocking(() -> List.of(resolver.addresses(host)), false);
            running.put(host, begun);
            begun.onComplete(any -> ended(host, begun));
            return begun;
        }
        return lookup;
    }

    private synchronized void ended(String host, Future<List<InetAddress>> lookup) {
        running.remove(host, lookup);
    }

    /**
     * Connects to the first address of a host that accepts.
     *
     * @param limit the time for lookup and connection together
     * @param dial connects to one address
     * @param close closes a connection that is not needed, as another one was faster
     * @return the connection; fails with the error of the preferred address, or with {@link SocketTimeoutException}
     */
    public <T> Future<T> connect(
            String host, int port, Duration limit, Function<SocketAddress, Future<T>> dial, Consumer<T> close) {
        Promise<T> connected = ((ContextInternal) vertx.getOrCreateContext()).promise();
        Future<List<InetAddress>> lookup = addresses(host);
        Future<T> result = connected.future();
        SteppedTimeout.start(vertx, limit, result, step -> {
            if (step == SteppedTimeout.STEPS) {
                String late = "no connection to " + host + " in time";
                connected.tryFail(
                        lookup.isComplete() ? new SocketTimeoutException(late) : new LookupTimeoutException(late));
            }
        });
        lookup.onFailure(connected::tryFail)
                .onSuccess(found -> new AddressRace<>(vertx, found, port, limit, dial, close, connected).next());
        return result;
    }
}
