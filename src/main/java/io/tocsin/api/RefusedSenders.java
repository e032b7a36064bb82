package io.tocsin.api;

import io.netty.util.NetUtil;
import io.tocsin.model.BoundedMap;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Reports the senders that this member keeps refusing, as one with a wrong token or with the address from before {@code expose}. Their
 * alerts are lost, and only their own log would say so. Thread-safe.
 *
 * <p>A refused request proves nothing, so all of them together are one warning, which quotes no request. A public address counts only if
 * it has sent successfully before.
 */
final class RefusedSenders {
    /** One mistyped {@code curl} is no sender. A real one tries again. */
    private static final Duration REPEATED_AFTER = Duration.ofSeconds(30);

    /** The warning ends after so long without a refusal, which is also the shortest time between two warnings. */
    private static final Duration QUIET = Duration.ofHours(1);

    private static final int MOST_ADDRESSES = 1000;
    private static final int NAMED = 3;

    /** @param route null if it has spoken plain HTTP to the port of HTTPS */
    private record Sender(String address, String route) {
        @Override
        public String toString() {
            return address + (route == null ? " uses http:// instead of https://" : " has no valid token for " + route);
        }
    }

    private record Refusals(Instant first, Instant last) {
        boolean areRepeated() {
            return !first.plus(REPEATED_AFTER).isAfter(last);
        }
    }

    private final Consumer<String> reports;
    private final Set<String> accepted = Collections.newSetFromMap(BoundedMap.lastUsed(MOST_ADDRESSES));
    private final Map<Sender, Refusals> refused = new LinkedHashMap<>();
    private String reported;

    /** @param reports takes the problem when it changes, and null when it is over */
    RefusedSenders(Consumer<String> reports) {
        this.reports = reports;
    }

    synchronized void accepted(String address) {
        accepted.add(address);
    }

    /** @param route the template of its route; null if it has spoken plain HTTP to the port of HTTPS */
    synchronized void refused(String address, String route, Instant now) {
        Sender sender = new Sender(address, route);
        if (refused.containsKey(sender)
                || refused.size() < MOST_ADDRESSES && (accepted.contains(address) || isPrivate(address))) {
            refused.merge(sender, new Refusals(now, now), (before, next) -> new Refusals(before.first, now));
        }
    }

    private static boolean isPrivate(String text) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(text);
        if (address == null) {
            return false;
        }
        byte[] bytes = address.getAddress();
        // Java knows neither fc00::/7 nor 100.64.0.0/10, which VPNs use
        return address.isLoopbackAddress()
                || address.isSiteLocalAddress()
                || (bytes.length == 4 ? bytes[0] == 100 && (bytes[1] & 0xc0) == 64 : (bytes[0] & 0xfe) == 0xfc);
    }

    /** Reports what has changed since the last call. */
    synchronized void review(Instant now) {
        refused.values().removeIf(one -> one.last.plus(QUIET).isBefore(now));
        List<String> senders = refused.entrySet().stream()
                .filter(one -> one.getValue().areRepeated())
                .map(one -> one.getKey().toString())
                .toList();
        String problem = senders.isEmpty()
                ? null
                : "their alerts and readings are lost: "
                        + String.join(", ", senders.subList(0, Math.min(NAMED, senders.size())))
                        + (senders.size() > NAMED ? ", and others" : "")
                        + "; see ./tocsin help operations/tokens";
        if (!Objects.equals(problem, reported)) {
            reported = problem;
            reports.accept(problem);
        }
    }
}
