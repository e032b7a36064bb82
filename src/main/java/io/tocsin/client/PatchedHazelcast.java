package io.tocsin.client;

import static com.hazelcast.internal.networking.ChannelOption.DIRECT_BUF;
import static com.hazelcast.internal.networking.ChannelOption.SO_KEEPALIVE;
import static com.hazelcast.internal.networking.ChannelOption.SO_LINGER;
import static com.hazelcast.internal.networking.ChannelOption.SO_RCVBUF;
import static com.hazelcast.internal.networking.ChannelOption.SO_SNDBUF;
import static com.hazelcast.internal.networking.ChannelOption.TCP_KEEPCOUNT;
import static com.hazelcast.internal.networking.ChannelOption.TCP_KEEPIDLE;
import static com.hazelcast.internal.networking.ChannelOption.TCP_KEEPINTERVAL;
import static com.hazelcast.internal.networking.ChannelOption.TCP_NODELAY;
import static com.hazelcast.internal.server.ServerContext.KILO_BYTE;
import static com.hazelcast.spi.properties.ClusterProperty.SOCKET_BUFFER_DIRECT;
import static com.hazelcast.spi.properties.ClusterProperty.SOCKET_KEEP_ALIVE;
import static com.hazelcast.spi.properties.ClusterProperty.SOCKET_KEEP_COUNT;
import static com.hazelcast.spi.properties.ClusterProperty.SOCKET_KEEP_IDLE;
import static com.hazelcast.spi.properties.ClusterProperty.SOCKET_KEEP_INTERVAL;
import static com.hazelcast.spi.properties.ClusterProperty.SOCKET_LINGER_SECONDS;
import static com.hazelcast.spi.properties.ClusterProperty.SOCKET_NO_DELAY;
import static com.hazelcast.spi.properties.ClusterProperty.SOCKET_RECEIVE_BUFFER_SIZE;
import static com.hazelcast.spi.properties.ClusterProperty.SOCKET_SEND_BUFFER_SIZE;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.BuildInfoProvider;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.internal.networking.HandlerStatus;
import com.hazelcast.internal.nio.IOUtil;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerContext;
import com.hazelcast.internal.server.tcp.ChannelInitializerFunction;
import com.hazelcast.internal.server.tcp.UnifiedProtocolDecoder;
import com.hazelcast.internal.server.tcp.UnifiedProtocolEncoder;
import com.hazelcast.spi.properties.HazelcastProperties;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/**
 * Starts Hazelcast with handlers of our own on its connections. They extend internal classes of the open-source edition, so compare
 * them with those before a change of its version. Internal: not for other applications, as any version may change it.
 *
 * <p>With a key, each connection runs through a {@link TlsChannel}.
 *
 * <p>The other handler mends a fault of 5.7.0. The kernel of a frozen member still accepts connections, but the member never sends
 * the first bytes. Hazelcast then spins on a thread that serves other connections too: it uses a whole core while the member is
 * frozen, and healthy members lose one another. With the fix the connection waits for the answer.
 */
public final class PatchedHazelcast {
    private PatchedHazelcast() {}

    /** Starts a member whose caller need not know why it is alone. */
    public static HazelcastInstance start(Config config, MemberKey key, Consumer<String> refused) {
        return start(config, key, refused, oldest -> {});
    }

    /**
     * Starts a member; blocks until it has joined the members that it found.
     *
     * @param key null for plain connections
     * @param refused gets a sentence for each connection that is closed for want of the key, such as {@code 10.0.0.9 has no key}. It
     *     must not block
     * @param apart gets the {@code host:port} of the oldest process of their cluster if the keys keep this one from joining that. It
     *     then starts a cluster of its own
     * @throws IllegalStateException if the class path has another version of Hazelcast than {@link CommonHazelcastConfig#VERSION}
     */
    public static HazelcastInstance start(
            Config config, MemberKey key, Consumer<String> refused, Consumer<String> apart) {
        String found = BuildInfoProvider.getBuildInfo().getVersion();
        if (!found.equals(CommonHazelcastConfig.VERSION)) {
            throw new IllegalStateException("Hazelcast " + found + " is on the class path, only "
                    + CommonHazelcastConfig.VERSION + " is allowed: members of other versions refuse each other");
        }
        SSLContext tls = key == null ? null : MemberTls.context(key, () -> {});
        return HazelcastInstanceFactory.newHazelcastInstance(
                config, config.getInstanceName(), new DefaultNodeContext() {
                    @Override
                    public NodeExtension createNodeExtension(Node node) {
                        return new DefaultNodeExtension(node) {
                            @Override
                            public Function<EndpointQualifier, ChannelInitializer> createChannelInitializerFn(
                                    ServerContext context) {
                                ChannelInitializerFunction channels = new Channels(context, node, tls, refused, apart);
                                channels.init();
                                return channels;
                            }
                        };
                    }
                });
    }

    private static final class Channels extends ChannelInitializerFunction {
        private final ServerContext context;
        private final Node node;
        private final SSLContext tls;
        private final Consumer<String> refused;
        private final Consumer<String> apart;

        Channels(ServerContext context, Node node, SSLContext tls, Consumer<String> refused, Consumer<String> apart) {
            super(context, node.getConfig());
            this.context = context;
            this.node = node;
            this.tls = tls;
            this.refused = refused;
            this.apart = apart;
        }

        @Override
        protected ChannelInitializer provideUnifiedChannelInitializer() {
            return this::initialize;
        }

        /** The same as in Hazelcast, except for the handlers. */
        private void initialize(Channel channel) {
            HazelcastProperties given = context.properties();
            channel.options()
                    .setOption(DIRECT_BUF, given.getBoolean(SOCKET_BUFFER_DIRECT))
                    .setOption(TCP_NODELAY, given.getBoolean(SOCKET_NO_DELAY))
                    .setOption(SO_KEEPALIVE, given.getBoolean(SOCKET_KEEP_ALIVE))
                    .setOption(SO_SNDBUF, given.getInteger(SOCKET_SEND_BUFFER_SIZE) * KILO_BYTE)
                    .setOption(SO_RCVBUF, given.getInteger(SOCKET_RECEIVE_BUFFER_SIZE) * KILO_BYTE)
                    .setOption(SO_LINGER, given.getSeconds(SOCKET_LINGER_SECONDS))
                    .setOption(TCP_KEEPIDLE, given.getInteger(SOCKET_KEEP_IDLE))
                    .setOption(TCP_KEEPCOUNT, given.getInteger(SOCKET_KEEP_COUNT))
                    .setOption(TCP_KEEPINTERVAL, given.getInteger(SOCKET_KEEP_INTERVAL));
            UnifiedProtocolEncoder encoder = new WaitingEncoder(context);
            UnifiedProtocolDecoder decoder = new UnifiedProtocolDecoder(context, encoder);
            if (tls == null) {
                channel.outboundPipeline().addLast(encoder);
                channel.inboundPipeline().addLast(decoder);
                return;
            }
            TlsChannel secured = new TlsChannel(channel, tls);
            channel.outboundPipeline().addLast(encoder, secured.encoder());
            channel.inboundPipeline().addLast(secured.decoder(), decoder);
            secured.admitted().exceptionally(failure -> {
                notAdmitted(channel, failure);
                return null;
            });
        }

        private void notAdmitted(Channel channel, Throwable failure) {
            ServerConnection connection =
                    (ServerConnection) channel.attributeMap().get(ServerConnection.class);
            boolean late = failure instanceof TimeoutException;
            if (failure instanceof TlsChannel.Refusal) {
                refused.accept(peer(channel) + " " + failure.getMessage());
            } else if (late && !channel.isClientMode()) {
                refused.accept(
                        peer(channel) + " has shown no key within " + MemberTls.HANDSHAKE_LIMIT.toSeconds() + " s");
            }
            if (late && connection != null) {
                connection.close("the TLS handshake has not ended", null);
            } else if (late) {
                IOUtil.closeResource(channel);
            }
            // Hazelcast takes any byte for the sign of a member, and would never start without one that has another key
            if (channel.isClientMode()
                    && connection != null
                    && connection.getRemoteAddress() != null
                    && !node.getClusterService().isJoined()) {
                context.onFailedConnection(connection.getRemoteAddress());
                // a process that refuses our key answers the handshake, and then just closes the connection
                if (!late && channel.lastReadTimeMillis() > 0) {
                    context.submitAsync(() -> startApartIfOldest(connection.getRemoteAddress()));
                }
            }
        }

        /**
         * Only the oldest process admits others, and Hazelcast gives up the start if the rest name one that it cannot join. An
         * application that still has the former key is such a process, once all members have restarted for a change of the key.
         */
        private void startApartIfOldest(Address peer) {
            ClusterServiceImpl cluster = node.getClusterService();
            if (peer.equals(cluster.getMasterAddress()) && !cluster.isJoined()) {
                apart.accept(peer.getHost() + ":" + peer.getPort());
                cluster.getClusterJoinManager().setThisMemberAsMaster();
            }
        }

        /** With the port only if this process has connected to it, as that of a caller is another one each time. */
        private static String peer(Channel channel) {
            return channel.remoteSocketAddress() instanceof InetSocketAddress peer
                    ? peer.getAddress().getHostAddress() + (channel.isClientMode() ? ":" + peer.getPort() : "")
                    : "a process";
        }
    }

    /** Waits until the other side's answer wakes it, where Hazelcast's encoder asks to be called again at once. */
    private static final class WaitingEncoder extends UnifiedProtocolEncoder {
        WaitingEncoder(ServerContext context) {
            super(context);
        }

        @Override
        public HandlerStatus onWrite() {
            HandlerStatus status = super.onWrite();
            return status == HandlerStatus.CLEAN ? HandlerStatus.BLOCKED : status;
        }
    }
}
