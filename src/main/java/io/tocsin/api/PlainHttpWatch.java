package io.tocsin.api;

import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** Java's TLS, which also tells who speaks something else to its port. Vert.x reports a failed handshake without the address. */
final class PlainHttpWatch extends JdkSSLEngineOptions {
    private final Consumer<String> clients;

    /** @param clients takes the address of each such connection, on an event loop */
    PlainHttpWatch(Consumer<String> clients) {
        this.clients = clients;
    }

    @Override
    public JdkSSLEngineOptions copy() {
        return new PlainHttpWatch(clients);
    }

    @Override
    public SslContextFactory sslContextFactory() {
        return new DefaultSslContextFactory(SslProvider.JDK, false) {
            @Override
            public SslContext create() throws SSLException {
                return watched(super.create());
            }
        };
    }

    private SslContext watched(SslContext context) {
        return new DelegatingSslContext(context) {
            @Override
            protected void initEngine(SSLEngine engine) {
                // only its handler learns of the handshake
            }

            @Override
            protected void initHandler(SslHandler handler) {
                String client = handler.engine().getPeerHost();
                handler.handshakeFuture().addListener(done -> {
                    if (client != null && done.cause() instanceof NotSslRecordException) {
                        clients.accept(client);
                    }
                });
            }
        };
    }
}
