package io.tocsin.api;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import io.tocsin.model.Text;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The reverse proxies whose {@code X-Forwarded-For} is believed. The header is read from its end: each proxy appends the
 * address that it was called from, and the first one that is no trusted proxy is the client. What stands before it may be
 * made up. {@code Forwarded} is not read for the address, as a proxy that does not write it passes on what the client wrote.
 */
final class TrustedProxies {
    /** Every client connects directly. */
    static final TrustedProxies NONE = new TrustedProxies(List.of());

    private static final String HEADER = "X-Forwarded-For";
    private static final Pattern WITH_PORT = Pattern.compile("\\[([^\\]]*)](?::\\d+)?|([^:]*):\\d+");

    /** Matches if the first element of a {@code Forwarded} header, which is about the browser's connection, names HTTPS. */
    private static final Pattern FORWARDED_HTTPS = Pattern.compile("(?i)(?:^|;)\\s*+proto=(\"?)https\\1\\s*+(?:;|$)");

    private final List<IpSubnetFilterRule> networks;

    private TrustedProxies(List<IpSubnetFilterRule> networks) {
        this.networks = networks;
    }

    /**
     * The proxies at these addresses and in these networks.
     *
     * @param networks such as {@code 10.0.0.5}, {@code 10.0.0.0/8} or {@code fd00::/8}
     * @throws IllegalArgumentException naming what was found and what is allowed
     */
    static TrustedProxies of(List<String> networks) {
        return networks.isEmpty()
                ? NONE
                : new TrustedProxies(
                        networks.stream().map(TrustedProxies::network).toList());
    }

    private static IpSubnetFilterRule network(String text) {
        String[] parts = text.split("/", 2);
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(parts[0]);
        try {
            if (address != null) {
                int bits = 8 * address.getAddress().length;
                int prefix = parts.length == 1 ? bits : Integer.parseInt(parts[1]);
                if (prefix >= 0 && prefix <= bits) {
                    return new IpSubnetFilterRule(address, prefix, IpFilterRuleType.ACCEPT);
                }
            }
        } catch (NumberFormatException none) {
            // refused below
        }
        throw new IllegalArgumentException(Text.quoted(text, 40)
                + " is neither an address nor a network; write them as 10.0.0.5, 10.0.0.0/8 or fd00::/8");
    }

    /** Whether a connection comes from a trusted proxy. */
    boolean includes(SocketAddress peer) {
        InetAddress address = address(peer);
        return address != null && includes(address);
    }

    private boolean includes(InetAddress address) {
        InetSocketAddress socket = new InetSocketAddress(address, 0);
        return networks.stream().anyMatch(network -> network.matches(socket));
    }

    /** The address of the client that sent a request; {@code unknown} if the connection has none. */
    String client(HttpServerRequest request) {
        InetAddress peer = address(request.remoteAddress());
        return text(
                peer == null || networks.isEmpty()
                        ? peer
                        : client(peer, request.headers().getAll(HEADER)));
    }

    /**
     * The address of this server as the browser has it, without a slash at its end: by the {@code Host} header, and by {@code
     * X-Forwarded-Proto}, {@code X-Forwarded-Host} and {@code X-Forwarded-Prefix} of trusted proxies.
     */
    String address(HttpServerRequest request) {
        String scheme = request.isSSL() ? "https" : "http";
        String host = request.getHeader(HttpHeaders.HOST);
        String prefix = "";
        if (includes(request.remoteAddress())) {
            scheme = forwarded(request, "Proto", scheme);
            host = forwarded(request, "Host", host);
            prefix = forwarded(request, "Prefix", prefix).replaceFirst("(?<!/)/+$", "");
        }
        return scheme + "://" + host + prefix;
    }

    /**
     * Whether the client's connection is encrypted: this one is, or a trusted proxy says so by {@code X-Forwarded-Proto}, or without
     * that by {@code Forwarded}.
     */
    boolean isHttps(HttpServerRequest request) {
        if (request.isSSL() || !includes(request.remoteAddress())) {
            return request.isSSL();
        }
        String scheme = forwarded(request, "Proto", null);
        if (scheme != null) {
            return scheme.equalsIgnoreCase("https");
        }
        String standard = request.getHeader("Forwarded");
        return standard != null
                && FORWARDED_HTTPS.matcher(standard.split(",", 2)[0]).find();
    }

    private static String forwarded(HttpServerRequest request, String what, String otherwise) {
        String value = request.getHeader("X-Forwarded-" + what);
        return value == null || value.isBlank() ? otherwise : value.split(",", 2)[0].strip();
    }

    private static String text(InetAddress address) {
        return address == null ? "unknown" : NetUtil.toAddressString(address);
    }

    private InetAddress client(InetAddress peer, List<String> headers) {
        List<String> hops = new ArrayList<>();
        headers.forEach(header -> hops.addAll(Arrays.asList(header.split(","))));
        InetAddress client = peer;
        for (int i = hops.size() - 1; i >= 0 && includes(client); i--) {
            InetAddress before = address(hops.get(i));
            if (before == null) {
                // "unknown" or no address at all: the proxy is all that is known
                break;
            }
            client = before;
        }
        return client;
    }

    /** Where connections come from, as limits count them: see {@link #limited}. */
    static String origin(SocketAddress peer) {
        return limited(text(address(peer)));
    }

    private static InetAddress address(SocketAddress peer) {
        return peer == null || peer.hostAddress() == null ? null : parsed(peer.hostAddress());
    }

    private static InetAddress address(String text) {
        String host = text.strip();
        var parts = WITH_PORT.matcher(host);
        if (parts.matches()) {
            host = parts.group(1) == null ? parts.group(2) : parts.group(1);
        }
        return parsed(host);
    }

    /** Null if the text is no address; its zone is ignored. */
    private static InetAddress parsed(String address) {
        int zone = address.indexOf('%');
        return NetUtil.createInetAddressFromIpAddressString(zone < 0 ? address : address.substring(0, zone));
    }

    /** The part of an address that limits count by: of IPv6 the /64 network, as one host may use all its addresses. */
    static String limited(String address) {
        InetAddress parsed = NetUtil.createInetAddressFromIpAddressString(address);
        if (parsed == null || parsed.isLoopbackAddress() || parsed.getAddress().length == 4) {
            return address;
        }
        byte[] network = Arrays.copyOf(Arrays.copyOf(parsed.getAddress(), 8), 16);
        return NetUtil.bytesToIpAddress(network) + "/64";
    }
}
