package io.tocsin.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.OwnThread;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HttpConnectionTest {
    private static final Requests POSTS =
            Requests.posts("application/json", List.of(Buffer.buffer("{}"), Buffer.buffer("[1]")));

    private final ServerSocket server = server();

    private static ServerSocket server() {
        try {
            return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    /** Answers each request with these bytes, sent one by one. */
    private CompletableFuture<String> answer(int requestLength, String... answers) {
        return OwnThread.supply(() -> {
            try (Socket socket = server.accept()) {
                socket.setTcpNoDelay(true);
                InputStream in = socket.getInputStream();
                StringBuilder got = new StringBuilder();
                for (String answer : answers) {
                    got.append(new String(in.readNBytes(requestLength), StandardCharsets.US_ASCII));
                    for (byte one : answer.getBytes(StandardCharsets.US_ASCII)) {
                        socket.getOutputStream().write(one);
                    }
                }
                return got.toString();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @Test
    void readsResponsesThatArriveInPieces() throws IOException {
        int length = POSTS.request(0).remaining();
        CompletableFuture<String> got = answer(
                length,
                "HTTP/1.1 202 Accepted\r\ncontent-length: 5\r\nx: y\r\n\r\nhello",
                "HTTP/1.1 503 Busy\r\nContent-Length: 0\r\n\r\n");
        try (HttpConnection connection = new HttpConnection(server.getLocalPort())) {
            assertThat(connection.exchange(POSTS.request(0))).isEqualTo(202);
            assertThat(connection.exchange(POSTS.request(0))).isEqualTo(503);
        }
        assertThat(got.join())
                .startsWith("POST /api/v1/telemetry HTTP/1.1\r\nHost: 127.0.0.1\r\n")
                .contains("Content-Length: 2\r\n\r\n{}POST")
                .endsWith("{}");
    }

    @Test
    void closedConnectionIsAnError() throws IOException {
        answer(1, "H");
        try (HttpConnection connection = new HttpConnection(server.getLocalPort())) {
            assertThatThrownBy(() -> connection.exchange(POSTS.request(1))).isInstanceOf(IOException.class);
        }
    }
}
