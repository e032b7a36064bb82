package io.tocsin.client;

import static javax.net.ssl.SSLEngineResult.HandshakeStatus.NEED_UNWRAP;
import static javax.net.ssl.SSLEngineResult.HandshakeStatus.NEED_WRAP;

import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.networking.InboundHandler;
import com.hazelcast.internal.networking.OutboundHandler;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/**
 * Runs TLS on one connection of Hazelcast, by a handler at the socket's end of each of its two pipelines. No byte reaches
 * Hazelcast's own handlers before the peer has shown the key.
 *
 * <p>The pipelines run on different threads, so the handlers share a lock, and each wakes the other when the engine needs it.
 * Hazelcast exchanges their {@code src} and {@code dst} when it replaces its own handlers, so they keep neither between calls.
 */
final class TlsChannel {
    /** The first byte of a TLS handshake. */
    private static final byte HANDSHAKE_RECORD = 22;

    private final SSLEngine engine;
    private final int recordBytes;
    private final CompletableFuture<Void> admitted = new CompletableFuture<>();
    private boolean begun;
    private boolean encoderWaits;
    private boolean decoderWaits;

    /** A peer that is not admitted. The message follows its address in a sentence. */
    static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;

        Refusal(String reason, Throwable cause) {
            super(reason, cause);
        }
    }

    TlsChannel(Channel channel, SSLContext context) {
        engine = context.createSSLEngine();
        engine.setUseClientMode(channel.isClientMode());
        engine.setSSLParameters(MemberTls.parameters());
        recordBytes = engine.getSession().getPacketBufferSize();
        channel.addCloseListener(closed -> admitted.completeExceptionally(new EOFException()));
        admitted.orTimeout(MemberTls.HANDSHAKE_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Completes when the peer has greeted as a member over TLS. Fails with a {@link Refusal}, with an {@link EOFException} if the
     * connection ends before that, or with a {@code TimeoutException}, after which the caller has to close it.
     */
    CompletableFuture<Void> admitted() {
        return admitted;
    }

    /** The first handler of the inbound pipeline. */
    InboundHandler<ByteBuffer, ByteBuffer> decoder() {
        return new Decoder();
    }

    /** The last handler of the outbound pipeline. */
    OutboundHandler<ByteBuffer, ByteBuffer> encoder() {
        return new Encoder();
    }

    /**
     * What the engine needs next, once it has done its computations. The handshake begins only here, so the quick attempts to
     * connect by which Hazelcast finds that a member is dead compute nothing.
     */
    private SSLEngineResult.HandshakeStatus need() throws SSLException {
        if (!begun) {
            begun = true;
            engine.beginHandshake();
        }
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
        return engine.getHandshakeStatus();
    }

    private Refusal refuse(String reason, Throwable cause) {
        Refusal refusal = new Refusal(reason, cause);
        admitted.completeExceptionally(refusal);
        return refusal;
    }

    /** The engine reports a failed computation to whichever handler calls it next. */
    private IOException failed(SSLException failure) {
        return admitted.isDone() ? failure : refuse("has another key, or no valid one", failure);
    }

    /** Between calls, {@code src} and {@code dst} are ready to be written to. */
    private final class Decoder extends InboundHandler<ByteBuffer, ByteBuffer> {
        /** What is decrypted and not yet passed on, ready to be read. The first buffer of the next handler has only three bytes. */
        private final ByteBuffer plain = ByteBuffer.allocate(recordBytes).flip();

        private boolean isTls;
        private int greetingBytes;

        @Override
        public void handlerAdded() {
            src = ByteBuffer.allocate(2 * recordBytes);
        }

        @Override
        public HandlerStatus onRead() throws IOException {
            synchronized (engine) {
                src.flip();
                try {
                    checkFirstByte();
                    while (passOn() && decrypt()) {
                        checkGreeting();
                    }
                    wakeEncoder();
                    return plain.hasRemaining() ? HandlerStatus.DIRTY : HandlerStatus.CLEAN;
                } catch (SSLException failure) {
                    throw failed(failure);
                } finally {
                    src.compact();
                }
            }
        }

        /**
         * A member without a key sends three bytes and waits, while the engine would wait for five. It gets no answer, since Hazelcast
         * starts without a listed member only if nothing at all has come from there.
         */
        private void checkFirstByte() throws Refusal {
            if (!isTls && src.hasRemaining()) {
                if (src.get(0) != HANDSHAKE_RECORD) {
                    throw refuse("has no key", null);
                }
                isTls = true;
            }
        }

        /** Returns whether all that is decrypted has fitted into the buffer of the next handler. */
        private boolean passOn() {
            int fits = Math.min(plain.remaining(), dst.remaining());
            dst.put(plain.slice(plain.position(), fits));
            plain.position(plain.position() + fits);
            return !plain.hasRemaining();
        }

        /** Decrypts one record, and returns whether there was one. */
        private boolean decrypt() throws IOException {
            need();
            if (!src.hasRemaining()) {
                return false;
            }
            SSLEngineResult result;
            try {
                result = engine.unwrap(src, plain.clear());
            } finally {
                plain.flip();
            }
            return switch (result.getStatus()) {
                case OK -> result.bytesConsumed() > 0;
                case CLOSED -> throw new EOFException("the peer has ended TLS");
                case BUFFER_UNDERFLOW, BUFFER_OVERFLOW -> {
                    if (src.remaining() >= recordBytes) {
                        throw new SSLException("a record is longer than TLS allows");
                    }
                    yield false;
                }
            };
        }

        /** Tocsin uses none of Hazelcast's other protocols, such as that of its clients. */
        private void checkGreeting() throws Refusal {
            byte[] greeting = MemberGreeting.BYTES;
            for (int i = 0; i < plain.remaining() && greetingBytes < greeting.length; i++) {
                if (plain.get(i) != greeting[greetingBytes++]) {
                    throw refuse("has the key, but does not join as a member", null);
                }
                if (greetingBytes == greeting.length) {
                    admitted.complete(null);
                }
            }
        }

        /** The engine has something to send during the handshake, and also later, as TLS 1.3 renews its keys. */
        private void wakeEncoder() throws SSLException {
            SSLEngineResult.HandshakeStatus need = need();
            decoderWaits = need == NEED_WRAP && src.hasRemaining();
            if (need == NEED_WRAP || encoderWaits && need != NEED_UNWRAP) {
                encoderWaits = false;
                channel.outboundPipeline().wakeup();
            }
        }
    }

    /** Between calls, {@code src} and {@code dst} are ready to be read. */
    private final class Encoder extends OutboundHandler<ByteBuffer, ByteBuffer> {
        @Override
        public void handlerAdded() {
            dst = ByteBuffer.allocate(2 * recordBytes).flip();
        }

        @Override
        public HandlerStatus onWrite() throws IOException {
            synchronized (engine) {
                dst.compact();
                try {
                    HandlerStatus status = encrypt();
                    if (decoderWaits && need() != NEED_WRAP) {
                        decoderWaits = false;
                        channel.inboundPipeline().wakeup();
                    }
                    return status;
                } catch (SSLException failure) {
                    throw failed(failure);
                } finally {
                    dst.flip();
                }
            }
        }

        private HandlerStatus encrypt() throws IOException {
            while (true) {
                SSLEngineResult.HandshakeStatus need = need();
                if (need == NEED_UNWRAP) {
                    // with DIRTY, Hazelcast would call again at once, and use a whole core while the peer is frozen
                    encoderWaits = true;
                    return HandlerStatus.BLOCKED;
                }
                if (need != NEED_WRAP && !src.hasRemaining()) {
                    return HandlerStatus.CLEAN;
                }
                SSLEngineResult.Status status = engine.wrap(src, dst).getStatus();
                if (status == SSLEngineResult.Status.CLOSED) {
                    throw new EOFException("TLS has ended");
                }
                if (status == SSLEngineResult.Status.BUFFER_OVERFLOW) {
                    return HandlerStatus.DIRTY;
                }
            }
        }
    }
}
