package io.tocsin.bench.load;

import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** HTTP requests, encoded beforehand so that sending costs little. */
final class Requests {
    private static final String POST =
            "POST %s HTTP/1.1\r\nHost: 127.0.0.1\r\n" + "Content-Type: %s\r\nContent-Length: %d\r\n\r\n";
    private static final String GET = "GET %s HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";

    private final ByteBuffer bytes;
    private final int[] ends;

    private Requests(List<Buffer> requests) {
        bytes = ByteBuffer.allocateDirect(
                requests.stream().mapToInt(Buffer::length).reduce(0, Math::addExact));
        ends = new int[requests.size()];
        for (int i = 0; i < ends.length; i++) {
            bytes.put(requests.get(i).getBytes());
            ends[i] = bytes.position();
        }
    }

    /** A telemetry request for each body. */
    static Requests posts(String type, List<Buffer> bodies) {
        return posts("/api/v1/telemetry", type, bodies);
    }

    /** A POST request for each body. */
    static Requests posts(String path, String type, List<Buffer> bodies) {
        List<Buffer> requests = new ArrayList<>(bodies.size());
        for (Buffer body : bodies) {
            String head = POST.formatted(path, type, body.length());
            requests.add(Buffer.buffer(head.length() + body.length())
                    .appendBytes(head.getBytes(StandardCharsets.US_ASCII))
                    .appendBuffer(body));
        }
        return new Requests(requests);
    }

    /** A GET request. */
    static Requests get(String path) {
        return new Requests(List.of(Buffer.buffer(GET.formatted(path))));
    }

    int size() {
        return ends.length;
    }

    /** The bytes of one request. */
    ByteBuffer request(int number) {
        int begin = number == 0 ? 0 : ends[number - 1];
        return bytes.slice(begin, ends[number] - begin);
    }
}
