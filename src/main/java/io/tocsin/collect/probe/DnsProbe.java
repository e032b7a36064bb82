package io.tocsin.collect.probe;

import io.tocsin.connect.ConnectError;
import io.tocsin.connect.Connector;
import io.tocsin.connect.SteppedTimeout;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Resolves a name as programs on this host do, including the hosts file. */
final class DnsProbe implements Probe {
    private final Connector connector;
    private final ProbeSettings.Dns target;
    private final Duration timeout;
    private final InetAddress expected;

    DnsProbe(Connector connector, ProbeSettings.Dns target, Duration timeout) {
        this.connector = connector;
        this.target = target;
        this.timeout = timeout;
        this.expected = target.expect() == null
                ? null
                : Connector.literal(target.expect())
                        .orElseThrow(() -> new IllegalArgumentException(
                                "\"" + target.expect() + "\" is not an IP address, which a DNS probe expects"));
    }

    @Override
    public Future<ProbeResult> check() {
        return SteppedTimeout.limit(connector.vertx(), timeout, connector.addresses(target.name()))
                .map(this::evaluate)
                .otherwise(this::lost);
    }

    private ProbeResult evaluate(List<InetAddress> found) {
        List<String> addresses = new ArrayList<>();
        found.forEach(address -> addresses.add(address.getHostAddress()));
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("name", target.name());
        details.put("addresses", addresses);
        return expected == null || found.contains(expected)
                ? ProbeResult.pass(details)
                : ProbeResult.fail(
                        details,
                        target.name() + " resolves to " + String.join(", ", addresses) + ", expected " + target.expect()
                                + " among them");
    }

    private ProbeResult lost(Throwable cause) {
        Map<String, Object> details = Map.of("name", target.name());
        return ConnectError.isLate(cause)
                ? ProbeResult.timeout(details, target.name() + ": " + ConnectError.late(timeout))
                : ProbeResult.fail(details, target.name() + ": " + ConnectError.words(cause) + ", expected an address");
    }
}
