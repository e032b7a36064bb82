package io.tocsin.connect;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpResponse;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.impl.UnpooledHttpClientConnection;

/**
 * Passes a response on if its status was read and its headers were not, such as more than the client takes. Reading its body
 * fails with {@link UnreadHeadersException}. Vert.x would report that there was no response.
 */
final class StatusReader extends ChannelInboundHandlerAdapter {
    /** A lower one precedes the response. */
    private static final int FIRST_FINAL = 200;

    /** Netty has a higher one for a response whose status was not read. */
    private static final int LAST = 599;

    /** Reads the responses of a new connection, as {@link LenientHttpCodec} decodes them. */
    static HttpClientConnection on(HttpClientConnection connection) {
        ChannelHandlerContext client =
                ((UnpooledHttpClientConnection) connection).unwrap().channelHandlerContext();
        // Vert.x removes the handler of this name when the connection becomes a WebSocket
        client.pipeline().replace("codec", "codec", new LenientHttpCodec());
        client.pipeline().addBefore(client.name(), "status", new StatusReader());
        return connection;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpResponse response
                && response.decoderResult().isFailure()
                && response.status().code() >= FIRST_FINAL
                && response.status().code() <= LAST) {
            Throwable cause = response.decoderResult().cause();
            response.setDecoderResult(DecoderResult.SUCCESS);
            context.fireChannelRead(response);
            DefaultLastHttpContent end = new DefaultLastHttpContent();
            end.setDecoderResult(DecoderResult.failure(new UnreadHeadersException(cause)));
            context.fireChannelRead(end);
        } else {
            context.fireChannelRead(message);
        }
    }
}
