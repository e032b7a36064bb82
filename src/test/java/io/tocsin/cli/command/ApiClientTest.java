package io.tocsin.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.tocsin.api.TestCertificate;
import io.tocsin.cli.CliFixture;
import io.tocsin.cli.CliFixture.Result;
import io.tocsin.cli.FakeApi;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP client against servers that reject it or close connections. */
@ExtendWith(VertxExtension.class)
class ApiClientTest {
    @Test
    void tlsServerMustHaveATrustedCertificate(Vertx vertx, @TempDir Path folder) throws Exception {
        TestCertificate pair = TestCertificate.make(folder, "member");
        HttpServer member = vertx.createHttpServer(new HttpServerOptions()
                        .setSsl(true)
                        .setKeyCertOptions(new PemKeyCertOptions()
                                .addCertPath(pair.cert().toString())
                                .addKeyPath(pair.key().toString())))
                .requestHandler(request -> request.response().end("{\"alerts\":[{\"id\":\"a-1\"}]}"))
                .listen(0, "127.0.0.1")
                .await();
        String url = "https://127.0.0.1:" + member.actualPort();
        CliFixture cli = new CliFixture();

        Result believed =
                cli.run("alerts", "-q", "--url", url, "--ca-cert", pair.cert().toString());
        assertThat(believed).isEqualTo(new Result(0, "a-1\n", ""));

        Result unknown = cli.run("alerts", "--url", url);
        assertThat(unknown.code()).isEqualTo(2);
        assertThat(unknown.err())
                .endsWith("the certificate of 127.0.0.1 is not trusted; name it or its authority with --ca-cert\n");
    }

    @Test
    void unknownTokenIsReportedForGetAndPost() {
        try (FakeApi member = new FakeApi()) {
            member.answer("/x", 401, "{\"error\":\"Authorization: unknown token\"}");
            ApiClient api = new ApiClient(member.url(), Secret.of("a token"), null);
            assertThatExceptionOfType(Exit.class)
                    .isThrownBy(() -> api.get("/x"))
                    .withMessageContaining("unknown token");
            assertThatExceptionOfType(Exit.class)
                    .isThrownBy(() -> api.post("/x", Json.object()))
                    .withMessageContaining("the token is unknown");
        }
    }

    @Test
    void postSucceedsAfterTheServerClosedTheReusedConnection() throws Exception {
        ExecutorService member = Executors.newSingleThreadExecutor();
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            ApiClient api = new ApiClient("http://127.0.0.1:" + server.getLocalPort(), null, null);
            Future<String> request = member.submit(() -> answered(server));
            api.get("/api/v1/alerts/a-1");
            // the response is complete, and the connection closed
            assertThat(request.get()).startsWith("GET ");
            Future<String> command = member.submit(() -> answered(server));
            api.post("/api/v1/alerts/a-1/ack", Json.object());
            assertThat(command.get()).startsWith("POST ");
        } finally {
            member.shutdownNow();
        }
    }

    /** Answers one request as if it kept the connection open, but closes it. */
    private static String answered(ServerSocket server) throws IOException {
        try (Socket call = server.accept()) {
            // the end of this call waits until the client has that of the connection
            call.setSoLinger(true, 60);
            byte[] received = new byte[4096];
            int length = call.getInputStream().read(received);
            call.getOutputStream()
                    .write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}".getBytes(StandardCharsets.US_ASCII));
            return new String(received, 0, length, StandardCharsets.US_ASCII);
        }
    }

    @Test
    void postWithoutResponseIsNotRepeated() throws Exception {
        ExecutorService member = Executors.newSingleThreadExecutor();
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Future<Integer> calls = member.submit(() -> calls(server));
            ApiClient api = new ApiClient("http://127.0.0.1:" + server.getLocalPort(), null, null);
            assertThatExceptionOfType(Exit.class)
                    .isThrownBy(() -> api.post("/api/v1/alerts/a-1/ack", Json.object()))
                    .withMessageContaining("cannot reach");
            assertThatExceptionOfType(Exit.class).isThrownBy(() -> api.get("/last"));
            // Java repeats a GET, which is safe
            assertThat(calls.get()).isEqualTo(1);
        } finally {
            member.shutdownNow();
        }
    }

    @Test
    void serverThatExpectsTlsIsNamedWithItsAddress() throws Exception {
        ExecutorService member = Executors.newSingleThreadExecutor();
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Future<Integer> calls = member.submit(() -> calls(server));
            String address = "127.0.0.1:" + server.getLocalPort();
            ApiClient api = new ApiClient("http://" + address, null, null);
            assertThatExceptionOfType(Exit.class)
                    .isThrownBy(() -> api.post("/api/v1/alerts/a-1/ack", Json.object()))
                    .withMessageEndingWith("if it uses TLS, set --url https://" + address
                            + ", or run the command as the user who ran ./tocsin expose");
            assertThatExceptionOfType(Exit.class).isThrownBy(() -> api.get("/last"));
            calls.get();
        } finally {
            member.shutdownNow();
        }
    }

    @Test
    void serverWithoutTlsIsNamedWithItsAddress() throws Exception {
        ExecutorService member = Executors.newSingleThreadExecutor();
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Future<String> request = member.submit(() -> answered(server));
            String address = "127.0.0.1:" + server.getLocalPort();
            ApiClient api = new ApiClient("https://" + address, null, null);
            assertThatExceptionOfType(Exit.class)
                    .isThrownBy(() -> api.get("/"))
                    .withMessageEndingWith("it does not use TLS; set --url http://" + address);
            request.get();
        } finally {
            member.shutdownNow();
        }
    }

    /**
     * The number of POST requests before the first GET. Closes each connection without a response, and the server after the
     * GET.
     */
    private static int calls(ServerSocket server) throws IOException {
        int commands = 0;
        while (true) {
            try (Socket call = server.accept()) {
                byte[] received = new byte[4096];
                int length = call.getInputStream().read(received);
                if (length < 0 || received[0] != 'P') {
                    server.close();
                    return commands;
                }
                commands++;
            }
        }
    }
}
