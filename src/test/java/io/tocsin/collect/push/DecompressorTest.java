package io.tocsin.collect.push;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.compression.Snappy;
import io.tocsin.bus.InvalidMessage;
import io.tocsin.collect.RequestBudget;
import io.tocsin.serve.BodyLimit;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Bodies that Netty has compressed, and the same with wrong bytes. */
class DecompressorTest {
    private static final int LIMIT = 1 << 20;

    private final Decompressor decompressor = new Decompressor(BodyLimit.shared(LIMIT, "a setting", null));
    private final Random random = new Random(7);

    private byte[] plain(int length) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            // runs, repetitions from near and far, and bytes that repeat nothing
            int distance = 1 + random.nextInt(random.nextBoolean() ? 8 : 70_000);
            bytes[i] = random.nextInt(9) == 0 || distance > i ? (byte) random.nextInt() : bytes[i - distance];
        }
        for (int i = length / 2; i < length; i++) {
            bytes[i] = bytes[i - length / 2];
        }
        return bytes;
    }

    private static byte[] compressed(byte[] plain) {
        ByteBuf out = Unpooled.buffer();
        new Snappy().encode(Unpooled.wrappedBuffer(plain), out, plain.length);
        return ByteBufUtil.getBytes(out);
    }

    private byte[] open(byte[] body) {
        return decompressor.open(body, Decompressor.Encoding.SNAPPY, RequestBudget.withRoomFor(32 << 20));
    }

    @Test
    void snappyBodiesAreReadAsTheyWere() {
        for (int length : new int[] {0, 1, 59, 60, 61, 300, 70_000, 300_000}) {
            byte[] plain = plain(length);
            assertThat(open(compressed(plain))).as("%s bytes", length).isEqualTo(plain);
        }
    }

    @Test
    void wrongBytesAreRefusedOrReadAsOthers() {
        byte[] body = compressed(plain(3000));
        int refused = 0;
        for (int i = 0; i < 5000; i++) {
            byte[] wrong =
                    java.util.Arrays.copyOf(body, i % 3 == 0 ? 3 + random.nextInt(body.length - 3) : body.length);
            wrong[2 + random.nextInt(wrong.length - 2)] = (byte) random.nextInt();
            try {
                assertThat(open(wrong)).hasSize(3000);
            } catch (InvalidMessage expected) {
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(1000);
    }
}
