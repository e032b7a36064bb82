package io.tocsin.connect;

import io.vertx.core.Vertx;

/** Creates values of this package with defaults for what most tests leave open. */
public final class ConnectFixtures {
    private ConnectFixtures() {}

    /** Without a proxy. */
    public static Connector connector(Vertx vertx) {
        return new Connector(vertx, "tocsin-lookup", ProxySettings.NONE);
    }
}
