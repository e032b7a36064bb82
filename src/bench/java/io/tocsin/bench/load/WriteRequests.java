package io.tocsin.bench.load;

import com.google.protobuf.CodedOutputStream;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.compression.Snappy;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Encodes requests of Prometheus' remote write as its senders do. */
public final class WriteRequests {
    private WriteRequests() {}

    /**
     * A sample.
     *
     * @param labels all labels, {@code __name__} among them
     * @param timestamp milliseconds since 1970
     */
    public record Sample(Map<String, String> labels, double value, long timestamp) {}

    /** Writes the fields of a protobuf message. */
    public interface Fields {
        void write(CodedOutputStream out) throws IOException;
    }

    /** An encoded protobuf message. */
    public static byte[] message(Fields fields) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, 128);
        try {
            fields.write(out);
            out.flush();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    /** A request of version 1.0, not compressed. */
    public static byte[] version1(List<Sample> samples) {
        return message(out -> {
            for (Sample sample : samples) {
                out.writeByteArray(1, message(series -> {
                    for (Map.Entry<String, String> label : new TreeMap<>(sample.labels()).entrySet()) {
                        series.writeByteArray(1, message(pair -> {
                            pair.writeString(1, label.getKey());
                            pair.writeString(2, label.getValue());
                        }));
                    }
                    series.writeByteArray(2, value(sample));
                }));
            }
        });
    }

    /**
     * A request of version 2.0, not compressed.
     *
     * @param type the number of the metrics' type, such as 1 for counters
     */
    public static byte[] version2(List<Sample> samples, int type) {
        List<String> symbols = new ArrayList<>(List.of(""));
        byte[] series = message(out -> {
            for (Sample sample : samples) {
                byte[] references = message(numbers -> {
                    for (Map.Entry<String, String> label : new TreeMap<>(sample.labels()).entrySet()) {
                        numbers.writeUInt32NoTag(reference(symbols, label.getKey()));
                        numbers.writeUInt32NoTag(reference(symbols, label.getValue()));
                    }
                });
                out.writeByteArray(5, message(one -> {
                    one.writeByteArray(1, references);
                    one.writeByteArray(2, value(sample));
                    one.writeByteArray(5, message(metadata -> metadata.writeEnum(1, type)));
                }));
            }
        });
        return message(out -> {
            for (String symbol : symbols) {
                out.writeString(4, symbol);
            }
            out.writeRawBytes(series);
        });
    }

    private static byte[] value(Sample sample) {
        return message(out -> {
            out.writeDouble(1, sample.value());
            out.writeInt64(2, sample.timestamp());
        });
    }

    private static int reference(List<String> symbols, String text) {
        int known = symbols.indexOf(text);
        if (known < 0) {
            symbols.add(text);
        }
        return known < 0 ? symbols.size() - 1 : known;
    }

    /** A body as it is sent. */
    public static byte[] compressed(byte[] plain) {
        ByteBuf out = Unpooled.buffer();
        new Snappy().encode(Unpooled.wrappedBuffer(plain), out, plain.length);
        return ByteBufUtil.getBytes(out);
    }
}
