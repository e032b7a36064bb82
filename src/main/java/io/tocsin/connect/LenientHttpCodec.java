package io.tocsin.connect;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.CombinedChannelDuplexHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Speaks HTTP/1 as curl does, because devices are only tested with such clients. Netty's strictness guards a server or proxy against
 * smuggled requests. A client that has one request at a time on its connection, and forwards no response, gains nothing from it.
 */
final class LenientHttpCodec extends CombinedChannelDuplexHandler<HttpResponseDecoder, HttpRequestEncoder> {
    /** Vert.x writes these in lower case, in which small servers do not find them. */
    private static final List<String> CAPITALIZED = List.of("Host", "Content-Length", "Connection");

    private static final Pattern CHUNK_SIZE = Pattern.compile("(\\p{XDigit}{1,15})(?!\\p{XDigit})");

    private boolean askedForHead;

    LenientHttpCodec() {
        init(new Decoder(), new Encoder());
    }

    private final class Encoder extends HttpRequestEncoder {
        @Override
        protected void encodeInitialLine(ByteBuf bytes, HttpRequest request) throws Exception {
            askedForHead = request.method().equals(HttpMethod.HEAD);
            CAPITALIZED.forEach(
                    name -> request.headers().set(name, request.headers().getAll(name)));
            super.encodeInitialLine(bytes, request);
        }
    }

    /** What is next in a chunked body. */
    private enum Next {
        SIZE,
        DATA,
        END_OF_DATA,
        TRAILER,
        NOTHING
    }

    /** Reads chunks itself, as no setting makes Netty accept a bare line feed there. */
    private final class Decoder extends HttpResponseDecoder {
        /** Null outside a chunked body. */
        private Next next;

        private long bytesLeft;

        Decoder() {
            super(new HttpDecoderConfig()
                    .setMaxInitialLineLength(HttpTarget.HEADER_BYTES)
                    .setMaxHeaderSize(HttpTarget.HEADER_BYTES)
                    .setStrictLineParsing(false)
                    .setValidateHeaders(false)
                    .setAllowDuplicateContentLengths(true)
                    .setUseRfc9112TransferEncoding(false));
        }

        /** Vert.x knows only two versions. It skips the status 100, but would take 102 for the response. */
        @Override
        protected HttpMessage createMessage(String[] statusLine) {
            String version = statusLine[0].toUpperCase(Locale.ROOT);
            statusLine[0] = version.equals("HTTP/2") || version.equals("HTTP/2.0") ? "HTTP/1.1" : version;
            HttpResponse response = (HttpResponse) super.createMessage(statusLine);
            boolean interim = response.status().codeClass() == HttpStatusClass.INFORMATIONAL
                    && !response.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS);
            return interim ? response.setStatus(HttpResponseStatus.CONTINUE) : response;
        }

        /** Is Netty's only call between reading the headers and judging them. */
        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage response) {
            if (HttpUtil.isTransferEncodingChunked(response)) {
                // a proxy may have repeated the header
                response.headers().set(HttpHeaderNames.TRANSFER_ENCODING, "chunked");
            }
            return askedForHead || super.isContentAlwaysEmpty(response);
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
            if (next == null) {
                super.decode(context, in, out);
                if (!out.isEmpty()
                        && out.get(out.size() - 1) instanceof HttpResponse head
                        && head.decoderResult().isSuccess()
                        && HttpUtil.isTransferEncodingChunked(head)) {
                    next = Next.SIZE;
                }
            } else if (next == Next.NOTHING) {
                in.skipBytes(in.readableBytes());
            } else if (next == Next.DATA) {
                int length = (int) Math.min(bytesLeft, in.readableBytes());
                out.add(new DefaultHttpContent(in.readRetainedSlice(length)));
                bytesLeft -= length;
                next = bytesLeft == 0 ? Next.END_OF_DATA : Next.DATA;
            } else {
                int length = in.bytesBefore((byte) '\n') + 1;
                if (length > 0) {
                    take(in.readString(length, StandardCharsets.ISO_8859_1).strip(), out);
                } else if (in.readableBytes() > HttpTarget.HEADER_BYTES) {
                    refuse(out);
                }
            }
        }

        private void take(String line, List<Object> out) {
            Matcher size = CHUNK_SIZE.matcher(line);
            if (next == Next.SIZE && size.lookingAt()) {
                bytesLeft = Long.parseLong(size.group(1), 16);
                next = bytesLeft == 0 ? Next.TRAILER : Next.DATA;
            } else if (next == Next.END_OF_DATA && line.isEmpty()) {
                next = Next.SIZE;
            } else if (next != Next.TRAILER) {
                refuse(out);
            } else if (line.isEmpty()) {
                out.add(LastHttpContent.EMPTY_LAST_CONTENT);
                next = null;
                reset();
            }
        }

        private void refuse(List<Object> out) {
            LastHttpContent end = new DefaultLastHttpContent();
            end.setDecoderResult(DecoderResult.failure(new DecoderException("a chunk of the body is malformed")));
            out.add(end);
            next = Next.NOTHING;
        }
    }
}
