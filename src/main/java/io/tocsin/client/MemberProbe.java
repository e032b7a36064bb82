package io.tocsin.client;

import io.tocsin.model.Text;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the members that answer, before Hazelcast is started. That costs next to nothing while Tocsin is down, and Hazelcast would
 * wait for a frozen member, whose kernel still accepts connections.
 */
final class MemberProbe {
    private static final int DEFAULT_PORT = 5701;
    private static final int TIMEOUT_MS = 2000;
    private static final byte[] GREETING = "HZC".getBytes(StandardCharsets.US_ASCII);
    private static final Pattern FORM = Pattern.compile("(\\[[0-9a-fA-F:.]+]|[\\w.-]+)(?::(\\d{1,5}))?");

    private MemberProbe() {}

    /** A name or address, with an IPv6 address in brackets, and a port. */
    record Place(String host, int port) {
        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    /**
     * The members that answered.
     *
     * @param members each as numeric address and port; at least one
     * @param localAddress the address from which this host reached one of them
     */
    record Reached(List<String> members, String localAddress) {}

    /** Reads {@code host:port} or {@code host}; throws an {@link IllegalArgumentException} for anything else. */
    static Place parse(String member) {
        Matcher form = FORM.matcher(member.strip());
        int port = !form.matches() ? 0 : form.group(2) == null ? DEFAULT_PORT : Integer.parseInt(form.group(2));
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("members: found " + Text.quoted(member, 80)
                    + "; allowed: host or host:port, such as 127.0.0.1:5701, with one member in each argument");
        }
        return new Place(form.group(1), port);
    }

    /**
     * Greets each address of each member. Blocks for up to four seconds for each.
     *
     * @throws IOException if none answers; the message has the reason of each
     */
    static Reached reach(List<Place> members) throws IOException {
        List<String> answering = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        String local = null;
        for (Place member : members) {
            for (InetAddress address : addresses(member, reasons)) {
                String host = address.getHostAddress();
                String place = new Place(host.contains(":") ? "[" + host + "]" : host, member.port()).toString();
                try {
                    local = greet(new InetSocketAddress(address, member.port()));
                    answering.add(place);
                } catch (IOException silent) {
                    reasons.add(place + ": " + silent.getMessage());
                }
            }
        }
        if (answering.isEmpty()) {
            throw new IOException("no member answers (" + String.join("; ", reasons) + ")");
        }
        return new Reached(answering, local);
    }

    private static List<InetAddress> addresses(Place member, List<String> reasons) {
        try {
            return List.of(InetAddress.getAllByName(member.host()));
        } catch (UnknownHostException unknown) {
            reasons.add(member + ": the name cannot be resolved");
            return List.of();
        }
    }

    /** Returns the local address of the connection. */
    private static String greet(InetSocketAddress member) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(member, TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write(GREETING);
            if (!Arrays.equals(socket.getInputStream().readNBytes(GREETING.length), GREETING)) {
                throw new IOException("this is not the hazelcast.port of a member");
            }
            return socket.getLocalAddress().getHostAddress();
        }
    }
}
