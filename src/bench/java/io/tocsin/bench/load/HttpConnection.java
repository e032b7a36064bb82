package io.tocsin.bench.load;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/** A persistent connection for one request after the other; reads only status and length of a response. */
final class HttpConnection implements AutoCloseable {
    private static final int HEAD = 16 * 1024;
    private static final int SEND_BUFFER = 256 * 1024;
    private static final byte[] LENGTH = "\ncontent-length:".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] END = "\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int NO_CONTENT = 204;
    private static final int STATUS_AT = "HTTP/1.1 ".length();

    private final SocketChannel channel;
    private final ByteBuffer in = ByteBuffer.allocate(HEAD);
    private ByteBuffer out;
    private int status;
    /** Bytes of the response that are still to come; negative until its head is read. */
    private long left;

    HttpConnection(int port) throws IOException {
        channel = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.setOption(StandardSocketOptions.SO_SNDBUF, SEND_BUFFER);
    }

    SocketChannel channel() {
        return channel;
    }

    /** Sends a request and waits for the response; returns its status. */
    int exchange(ByteBuffer request) throws IOException {
        send(request);
        return awaitResponse();
    }

    /** Waits for the response to the last request; returns its status. */
    int awaitResponse() throws IOException {
        boolean complete = false;
        while (!complete) {
            complete = receive();
        }
        return status;
    }

    /** Starts to send a request; returns whether all of it is sent. */
    boolean send(ByteBuffer request) throws IOException {
        out = request;
        left = -1;
        in.clear();
        return flush();
    }

    /** Continues to send; returns whether all is sent. */
    boolean flush() throws IOException {
        channel.write(out);
        return !out.hasRemaining();
    }

    /** Reads the available bytes; returns whether the response is complete. */
    boolean receive() throws IOException {
        if (channel.read(in) < 0) {
            throw new EOFException("the appliance closed a connection");
        }
        if (left < 0 && !head()) {
            return false;
        }
        left -= in.position();
        in.clear();
        return left == 0;
    }

    private boolean head() throws IOException {
        int end = find(END);
        if (end < 0) {
            return false;
        }
        status = number(STATUS_AT);
        if (status == NO_CONTENT) {
            left = (long) end + END.length;
            return true;
        }
        int at = find(LENGTH);
        if (at < 0 || at > end) {
            throw new IOException("a response has no Content-Length");
        }
        left = (long) end + END.length + number(at + LENGTH.length);
        return true;
    }

    private int number(int from) {
        int number = 0;
        int at = from;
        while (in.get(at) == ' ') {
            at++;
        }
        for (; Character.isDigit(in.get(at)); at++) {
            number = 10 * number + in.get(at) - '0';
        }
        return number;
    }

    /** The position of a lower-case text, ignoring case; -1 if it is missing. */
    private int find(byte[] text) {
        for (int at = 0; at <= in.position() - text.length; at++) {
            int same = 0;
            while (same < text.length && lower(in.get(at + same)) == text[same]) {
                same++;
            }
            if (same == text.length) {
                return at;
            }
        }
        return -1;
    }

    private static int lower(byte letter) {
        return letter >= 'A' && letter <= 'Z' ? letter + 'a' - 'A' : letter;
    }

    int status() {
        return status;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
