package io.tocsin;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.Overrides;
import io.tocsin.config.Settings;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.files.TemporaryFolders;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;

/**
 * Starts the appliance, sends one reading and ends, while Java records the classes for the archive that makes later starts fast.
 * On loopback, in a temporary folder. It compiles no rule, as the compiler's classes would then stay in the memory of every site.
 */
final class CdsTrainingRun {
    private static final String READING =
            "{\"type\":\"component_health\",\"node\":\"n\",\"component\":\"c\",\"status\":\"unhealthy\"}";

    private CdsTrainingRun() {}

    /** {@code args}: the rules folder. */
    public static void main(String[] args) throws Exception {
        Path data = Files.createTempDirectory("tocsin-warming-");
        int code = 0;
        try (Appliance appliance = Appliance.start(settings(Path.of(args[0]), data), Clock.systemUTC())) {
            URI api = URI.create(appliance.address());
            HttpClient client = appliance.vertx().createHttpClient();
            Deployments.await(ask(client, HttpMethod.POST, api.resolve("/api/v1/telemetry"), READING));
            Deployments.await(ask(client, HttpMethod.GET, api.resolve("/api/v1/alerts"), ""));
            Deployments.await(ask(client, HttpMethod.GET, api.resolve("/metrics"), ""));
        } catch (StartException fault) {
            fault.reasons().forEach(System.err::println);
            code = 1;
        } finally {
            TemporaryFolders.delete(data);
        }
        System.exit(code);
    }

    private static Settings settings(Path rules, Path data) throws IOException, ConfigProblems {
        String port = Integer.toString(freePort());
        Map<String, String> sets = Map.of(
                "http.port",
                "0",
                "hazelcast.port",
                port,
                "hazelcast.members",
                "127.0.0.1:" + port,
                "hazelcast.cluster_name",
                "tocsin-warming-" + port);
        return ConfigLoader.load(null, sets, Map.of(), new Overrides(rules, data))
                .settings();
    }

    private static int freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }

    private static Future<Buffer> ask(HttpClient client, HttpMethod method, URI at, String body) {
        return client.request(method, at.getPort(), at.getHost(), at.getPath())
                .compose(request -> request.send(body).compose(response -> response.body()));
    }
}
