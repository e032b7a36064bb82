package io.tocsin.connect;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.tocsin.platform.secret.Tokens;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.net.NetSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * A WebSocket to another host, reached as {@link HttpTarget} reaches it. The client of Vert.x would look the name up by
 * itself. A connection on which nothing arrives for a minute is closed. For the event loop that opened it.
 */
public final class WebSocketConnection {
    private static final int MAX_MESSAGE_BYTES = 1024 * 1024;
    private static final long PING_MS = 30_000;

    /** RFC 6455, section 1.3. */
    private static final String PROTOCOL = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

    private final EmbeddedChannel decoder = new EmbeddedChannel(
            new WebSocket13FrameDecoder(false, false, MAX_MESSAGE_BYTES),
            new WebSocketFrameAggregator(MAX_MESSAGE_BYTES));
    private final EmbeddedChannel encoder = new EmbeddedChannel(new WebSocket13FrameEncoder(true));
    private final Vertx vertx;
    private final HttpTarget target;
    private final NetSocket socket;
    private final BiConsumer<WebSocketConnection, String> texts;
    private final long pings;
    private boolean open = true;
    /** Whether anything has arrived since the last ping. */
    private boolean heard = true;

    private Runnable closed = () -> {};

    private WebSocketConnection(
            Vertx vertx, HttpTarget target, NetSocket socket, BiConsumer<WebSocketConnection, String> texts) {
        this.vertx = vertx;
        this.target = target;
        this.socket = socket;
        this.texts = texts;
        this.pings = vertx.setPeriodic(PING_MS, any -> ping());
        socket.exceptionHandler(broken -> socket.close())
                .closeHandler(any -> end())
                .handler(this::received);
    }

    /**
     * Opens a WebSocket.
     *
     * @param url an http or https URL, {@code https} for {@code wss}
     * @param limit the time to look the host up and to connect; the answer may take as long again
     * @param texts takes each text message, from the first one on
     */
    public static Future<WebSocketConnection> open(
            Connector connector, URI url, Duration limit, BiConsumer<WebSocketConnection, String> texts) {
        HttpTarget target = HttpTarget.reusing(connector, url, limit, HttpTarget.SAFELY_IDLE);
        String key = Base64.getEncoder().encodeToString(Tokens.random(16));
        Map<String, String> headers = Map.of(
                "Connection", "Upgrade",
                "Upgrade", "websocket",
                "Sec-WebSocket-Version", "13",
                "Sec-WebSocket-Key", key);
        return target.request(HttpMethod.GET, headers)
                // its end is that of the socket
                .compose(request -> request.exceptionHandler(ended -> {})
                        .connect()
                        // at once, or the first message could be missed
                        .map(response ->
                                new WebSocketConnection(connector.vertx(), target, accepted(response, key), texts))
                        .timeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                        .onFailure(any -> request.connection().close()))
                .onFailure(any -> target.close());
    }

    private static NetSocket accepted(HttpClientResponse response, String key) {
        if (response.statusCode() != 101 || !accept(key).equals(response.getHeader("Sec-WebSocket-Accept"))) {
            throw new IllegalStateException("HTTP " + response.statusCode() + " instead of a WebSocket");
        }
        return response.netSocket();
    }

    private static String accept(String key) {
        try {
            byte[] hash =
                    MessageDigest.getInstance("SHA-1").digest((key + PROTOCOL).getBytes(StandardCharsets.US_ASCII));
            return Base64.getEncoder().encodeToString(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-1", e);
        }
    }

    /** Calls this once when the connection has ended, or now if it has. */
    public void onClose(Runnable ended) {
        if (open) {
            closed = ended;
        } else {
            ended.run();
        }
    }

    /** Whether it has not ended. */
    boolean isOpen() {
        return open;
    }

    /** Sends a text message. */
    public void send(String text) {
        write(new TextWebSocketFrame(text));
    }

    /** Sends a close frame and closes the connection. */
    public void close() {
        if (open) {
            write(new CloseWebSocketFrame(1000, ""));
            socket.close();
        }
    }

    private void ping() {
        if (heard) {
            heard = false;
            write(new PingWebSocketFrame());
        } else {
            socket.close();
        }
    }

    private void write(WebSocketFrame frame) {
        encoder.writeOutbound(frame);
        for (ByteBuf bytes = encoder.readOutbound(); bytes != null; bytes = encoder.readOutbound()) {
            socket.write(Buffer.buffer(ByteBufUtil.getBytes(bytes)));
            bytes.release();
        }
    }

    private void received(Buffer bytes) {
        heard = true;
        try {
            decoder.writeInbound(Unpooled.wrappedBuffer(bytes.getBytes()));
        } catch (TooLongFrameException | CorruptedFrameException broken) {
            socket.close();
            return;
        }
        for (WebSocketFrame frame = decoder.readInbound(); frame != null; frame = decoder.readInbound()) {
            take(frame);
            frame.release();
        }
    }

    private void take(WebSocketFrame frame) {
        if (frame instanceof TextWebSocketFrame text) {
            texts.accept(this, text.text());
        } else if (frame instanceof PingWebSocketFrame ping) {
            write(new PongWebSocketFrame(ping.content().retain()));
        } else if (frame instanceof CloseWebSocketFrame) {
            close();
        }
    }

    private void end() {
        open = false;
        vertx.cancelTimer(pings);
        decoder.finishAndReleaseAll();
        encoder.finishAndReleaseAll();
        target.close();
        closed.run();
    }
}
