package io.tocsin.client;

import io.tocsin.model.Text;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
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
     * Greets each address of each member. Blocks for some seconds for each that does not respond.
     *
     * @param key null for none
     * @throws IOException if none answers; the message has the reason of each
     */
    static Reached reach(List<Place> members, MemberKey key) throws IOException {
        List<String> answering = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        String local = null;
        boolean keysDiffer = false;
        for (Place member : members) {
            for (InetAddress address : addresses(member, reasons)) {
                String host = address.getHostAddress();
                String place = new Place(host.contains(":") ? "[" + host + "]" : host, member.port()).toString();
                MemberGreeting answer =
                        MemberGreeting.of(new InetSocketAddress(address, member.port()), key, TIMEOUT_MS);
                if (answer.outcome() == MemberGreeting.Outcome.ACCEPTED) {
                    local = answer.detail();
                    answering.add(place);
                } else {
                    reasons.add(answer.describe(place));
                    keysDiffer |= answer.keysDiffer();
                }
            }
        }
        if (answering.isEmpty() && keysDiffer) {
            throw new IOException(String.join("; ", reasons)
                    + "; keyFile must name the same key as the hazelcast.key_file of the members");
        }
        if (answering.isEmpty()) {
            throw new IOException("no member answers (" + String.join("; ", reasons) + ")"
                    + (key == null ? "; a Tocsin with accounts admits only applications with its key" : ""));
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
}
