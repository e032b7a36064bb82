package io.tocsin.it.client;

import io.tocsin.FreePorts;
import io.tocsin.it.ChildProcess;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.TestClassPath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The application of {@code docs/examples/shop}, or one that uses no class of Tocsin, as a process with only its own libraries. */
final class ShopProcess extends ChildProcess {
    static final Path PROJECT = PackagedJar.PROJECT.resolve("docs/examples/shop");

    /** The example of the first release, which joins by settings of its own. */
    private static final Path PLAIN = PackagedJar.PROJECT.resolve("src/test/applications/plain-shop");

    /** Vert.x and Hazelcast; no class of Tocsin. */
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

    /** The client jar, and the libraries that its POM leads to. */
    static final TestClassPath WITH_CLIENT = LIBRARIES.and(PackagedJar.PROJECT.resolve("target/tocsin-client.jar"));

    private final int port;

    private ShopProcess(Path folder, int port, List<String> program, String members, String... more) {
        super(
                folder.resolve("shop-" + port + ".log"),
                Stream.of(
                                List.of(PackagedJar.JAVA),
                                PackagedJar.QUICK,
                                program,
                                List.of(members, Integer.toString(port)),
                                List.of(more))
                        .flatMap(List::stream)
                        .toList());
        this.port = port;
    }

    /** Starts the example with the client jar; compiles it into the folder first, unless an earlier one did so. */
    static ShopProcess example(Path folder, int member) {
        return example(folder, "127.0.0.1:" + member);
    }

    /** The same for members that are separated by commas, and with the file of their key if they have one. */
    static ShopProcess example(Path folder, String members, String... key) {
        List<String> program = compiled(PROJECT, WITH_CLIENT, folder.resolve("shop-classes"));
        return new ShopProcess(folder, FreePorts.free(), program, members, key);
    }

    /** Starts the example as Maven has built it, for members that are separated by commas. */
    static ShopProcess built(Path folder, Path jar, String members, String... key) {
        return new ShopProcess(folder, FreePorts.free(), List.of("-jar", jar.toString()), members, key);
    }

    /** Starts the application without classes of Tocsin, as a {@code lite} or a {@code data} member. */
    static ShopProcess plain(Path folder, int member, String kind) {
        List<String> program = compiled(PLAIN, LIBRARIES, folder.resolve("plain-classes"));
        return new ShopProcess(folder, FreePorts.free(), program, "127.0.0.1:" + member, kind);
    }

    private static List<String> compiled(Path project, TestClassPath libraries, Path classes) {
        if (!Files.exists(classes)) {
            libraries.compile(project.resolve("src/main/java"), classes);
        }
        TestClassPath all = libraries.and(classes).and(project.resolve("src/main/resources"));
        return List.of("-cp", all.path(), "example.Main");
    }

    /** The node whose health it reports. */
    String node() {
        return "shop-" + port;
    }

    int port() {
        return port;
    }
}
