package io.tocsin.connect;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.vertx.core.Promise;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Listens on a new connection for the greeting of MySQL or MariaDB, and answers it with a log-in that has no password. These servers
 * count a broken handshake against the client's host, but not a refused log-in. Any other server is sent nothing. Always closes the
 * connection in the end.
 */
final class MysqlGreeting extends ByteToMessageDecoder {
    /** No account should have this name, as failed log-ins can lock one. */
    private static final String USER = "tocsin_probe";

    /** CLIENT_LONG_PASSWORD, CLIENT_PROTOCOL_41, CLIENT_SECURE_CONNECTION and CLIENT_PLUGIN_AUTH. */
    private static final int CAPABILITIES = 0x1 | 0x200 | 0x8000 | 0x80000;

    private static final int UTF8 = 33;
    private static final int HEADER_BYTES = 4;
    private static final int LONGEST_PACKET = 1024;
    private static final int LAST_SEQUENCE = 8;
    private static final int OK = 0;
    private static final int QUIT = 1;
    private static final int GREETING = 10;
    private static final int ERROR = 0xff;
    private static final Duration LOGIN_TIME = Duration.ofSeconds(10);

    private final Duration wait;
    private final Promise<OptionalInt> heard;
    private ChannelHandlerContext context;
    private Future<?> timer;
    private int expected;

    /**
     * For one connection.
     *
     * @param wait how long the server may take to greet
     * @param heard gets the number that the server has given the connection, or none if it is silent or speaks something else. It
     *     fails if the server hangs up or sends MySQL's error instead, as a proxy or a full server does
     */
    MysqlGreeting(Duration wait, Promise<OptionalInt> heard) {
        this.wait = wait;
        this.heard = heard;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext own) {
        context = own;
    }

    @Override
    public void channelActive(ChannelHandlerContext opened) {
        stopAfter(wait);
    }

    private void stopAfter(Duration time) {
        timer = context.executor().schedule(this::stop, time.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Hangs up now. */
    void stop() {
        heard.tryComplete(OptionalInt.empty());
        context.close();
    }

    @Override
    protected void decode(ChannelHandlerContext same, ByteBuf in, List<Object> none) {
        if (in.readableBytes() <= HEADER_BYTES) {
            return;
        }
        int length = in.getUnsignedMediumLE(in.readerIndex());
        int sequence = in.getUnsignedByte(in.readerIndex() + HEADER_BYTES - 1);
        int kind = in.getUnsignedByte(in.readerIndex() + HEADER_BYTES);
        if (length > LONGEST_PACKET || sequence != expected || sequence == 0 && kind != GREETING && kind != ERROR) {
            in.skipBytes(in.readableBytes());
            stop();
        } else if (in.readableBytes() >= HEADER_BYTES + length) {
            expected += 2;
            answer(sequence, kind, in.skipBytes(HEADER_BYTES).readSlice(length));
        }
    }

    private void answer(int sequence, int kind, ByteBuf packet) {
        if (kind == ERROR || sequence > LAST_SEQUENCE) {
            context.close();
        } else if (sequence == 0) {
            // the number follows the text of the version
            int number = packet.getIntLE(packet.bytesBefore((byte) 0) + 1);
            timer.cancel(false);
            stopAfter(LOGIN_TIME);
            context.writeAndFlush(packet(1, login()));
            heard.tryComplete(OptionalInt.of(number));
        } else if (kind == OK) {
            // the server has an anonymous account
            context.writeAndFlush(packet(0, Unpooled.buffer().writeByte(QUIT)))
                    .addListener(ChannelFutureListener.CLOSE);
        } else {
            // it asks for the password by another method
            context.writeAndFlush(packet(sequence + 1, Unpooled.EMPTY_BUFFER));
        }
    }

    /** The packet that MySQL's protocol calls HandshakeResponse41. */
    private static ByteBuf login() {
        return Unpooled.buffer()
                .writeIntLE(CAPABILITIES)
                .writeIntLE(LONGEST_PACKET)
                .writeByte(UTF8)
                .writeZero(23)
                .writeBytes((USER + "\0\0mysql_native_password\0").getBytes(StandardCharsets.US_ASCII));
    }

    private static ByteBuf packet(int sequence, ByteBuf content) {
        return Unpooled.wrappedBuffer(
                Unpooled.buffer().writeMediumLE(content.readableBytes()).writeByte(sequence), content);
    }

    @Override
    public void channelInactive(ChannelHandlerContext closed) throws Exception {
        timer.cancel(false);
        super.channelInactive(closed);
        heard.tryFail("the server has hung up");
    }

    /** The port was open, which is all that the check reports. */
    @Override
    public void exceptionCaught(ChannelHandlerContext broken, Throwable cause) {
        broken.close();
    }
}
