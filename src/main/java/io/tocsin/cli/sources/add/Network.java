package io.tocsin.cli.sources.add;

import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Lets a command make requests as the appliance does, through the proxies of its configuration. */
final class Network implements AutoCloseable {
    // the checks for blocked threads would only print stack traces on a busy machine
    private final Vertx vertx = Vertx.vertx(new VertxOptions()
            .setEventLoopPoolSize(1)
            .setBlockedThreadCheckInterval(TimeUnit.HOURS.toMillis(1))
            .setFileSystemOptions(new FileSystemOptions().setClassPathResolvingEnabled(false)));
    private final Context context = vertx.getOrCreateContext();
    private final ProxySettings proxies;
    private final Connector.Resolver resolver;

    Network(ProxySettings proxies, Connector.Resolver resolver) {
        this.proxies = proxies;
        this.resolver = resolver;
    }

    /** A connector whose lookups wait for those of no other one. */
    Connector connector(String name) {
        return new Connector(vertx, "tocsin-lookup-" + name, proxies, resolver);
    }

    /** Begins a request on the event loop. */
    <T> CompletableFuture<T> begin(Supplier<Future<T>> request) {
        CompletableFuture<T> result = new CompletableFuture<>();
        context.runOnContext(turn -> Future.succeededFuture()
                .compose(any -> request.get())
                .onComplete(result::complete, result::completeExceptionally));
        return result;
    }

    /** Does not wait, as a lookup may still hang. */
    @Override
    public void close() {
        vertx.close();
    }
}
