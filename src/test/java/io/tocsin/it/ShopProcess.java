package io.tocsin.it;

import io.tocsin.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The application of {@code docs/examples/shop} as a process with only its own libraries. */
final class ShopProcess extends ChildProcess {
    static final Path PROJECT = PackagedJar.PROJECT.resolve("docs/examples/shop");

    /** The dependencies of its pom; no class of Tocsin. */
    private static final TestClassPath LIBRARIES = TestClassPath.of(
            "vertx-core",
            "vertx-core-logging",
            "vertx-hazelcast",
            "hazelcast",
            "jackson-core",
            "netty-buffer",
            "netty-codec-base",
            "netty-codec-classes-quic",
            "netty-codec-compression",
            "netty-codec-dns",
            "netty-codec-http",
            "netty-codec-http2",
            "netty-codec-http3",
            "netty-codec-socks",
            "netty-common",
            "netty-handler",
            "netty-handler-proxy",
            "netty-resolver",
            "netty-resolver-dns",
            "netty-tcnative-classes",
            "netty-transport",
            "netty-transport-native-unix-common");

    private final int port;

    /** Starts the application; compiles it into the folder first, unless an earlier one did so. */
    ShopProcess(Path folder, int member, String kind) {
        this(folder.resolve("shop-classes"), LIBRARIES, member, FreePorts.free(), kind);
    }

    private ShopProcess(Path classes, TestClassPath libraries, int member, int port, String kind) {
        super(
                classes.resolveSibling("shop-" + port + ".log"),
                command(classes, libraries, "127.0.0.1:" + member, Integer.toString(port), kind));
        this.port = port;
    }

    private static List<String> command(Path classes, TestClassPath libraries, String... words) {
        if (!Files.exists(classes)) {
            libraries.compile(PROJECT.resolve("src/main/java"), classes);
        }
        String path = libraries
                .and(classes)
                .and(PROJECT.resolve("src/main/resources"))
                .path();
        return Stream.of(
                        List.of(PackagedJar.JAVA),
                        PackagedJar.QUICK,
                        List.of("-cp", path, "example.Main"),
                        List.of(words))
                .flatMap(List::stream)
                .toList();
    }

    /** Starts the application with the libraries of the release 0.1.0. */
    static ShopProcess released(Path folder, int member) {
        Path vertx = PackagedJar.PROJECT.resolve("target/vertx-0.1.0");
        return new ShopProcess(
                folder.resolve("shop-classes-0.1.0"), LIBRARIES.replacedBy(vertx), member, FreePorts.free(), "data");
    }

    /** The node whose health it reports. */
    String node() {
        return "shop-" + port;
    }

    int port() {
        return port;
    }
}
