package example;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.logging.LogManager;

/** Deploys the shop on a Vert.x instance that is not clustered: {@code [MEMBER,… [PORT [KEY_FILE]]]}. */
public final class Main {
    private Main() {}

    /** Takes the addresses of Tocsin's members, the port to listen on, and the file of their key if they have one. */
    public static void main(String[] args) throws IOException {
        String members = args.length > 0 ? args[0] : "127.0.0.1:5701";
        int port = args.length > 1 ? Integer.parseInt(args[1]) : 5710;
        Path key = args.length > 2 ? Path.of(args[2]) : null;
        // Hazelcast logs every step otherwise
        LogManager.getLogManager().readConfiguration(Main.class.getResourceAsStream("/logging.properties"));

        Vertx vertx = Vertx.vertx();
        vertx.deployVerticle(new Shop(members, port, key)).onFailure(fault -> {
            System.err.println("cannot start: " + fault.getMessage());
            vertx.close();
        });
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() ->
                        vertx.close().toCompletionStage().toCompletableFuture().join()));
    }
}
