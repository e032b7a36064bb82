package example;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.logging.LogManager;

/** Deploys the shop on a Vert.x instance that is not clustered: {@code [MEMBER,… [PORT]]}. */
public final class Main {
    private Main() {}

    /** Takes the addresses of Tocsin's members, and the port to listen on. */
    public static void main(String[] args) throws IOException {
        String members = args.length > 0 ? args[0] : "127.0.0.1:5701";
        int port = args.length > 1 ? Integer.parseInt(args[1]) : 5710;
        // Hazelcast logs every step otherwise
        LogManager.getLogManager().readConfiguration(Main.class.getResourceAsStream("/logging.properties"));

        Vertx vertx = Vertx.vertx();
        vertx.deployVerticle(new Shop(members, port)).onFailure(fault -> {
            System.err.println("cannot start: " + fault.getMessage());
            vertx.close();
        });
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() ->
                        vertx.close().toCompletionStage().toCompletableFuture().join()));
    }
}
