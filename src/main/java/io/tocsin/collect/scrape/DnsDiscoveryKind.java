package io.tocsin.collect.scrape;

import io.tocsin.model.Text;
import io.tocsin.platform.settings.Addresses;
import io.tocsin.platform.settings.ConfigSection;
import java.util.List;
import java.util.Optional;

/** Finds targets in DNS, by the addresses of a name or by its SRV records. */
public final class DnsDiscoveryKind extends DiscoveryKind<ScrapeSettings.Dns> {
    private static final String SERVICE = "_[^\\s:/]+\\.[^\\s:/]+";

    private final String servers;

    /** Creates the kind {@code dns}, which asks the name servers of this host. */
    public DnsDiscoveryKind() {
        this("dns:");
    }

    /** @param servers the name servers for SRV records, {@code dns://host:port} */
    DnsDiscoveryKind(String servers) {
        super("dns", ScrapeSettings.Dns.class);
        this.servers = servers;
    }

    @Override
    Optional<ScrapeSettings.Dns> read(ConfigSection job) {
        List<String> names = job.list("dns");
        names.stream()
                .filter(name -> Addresses.hostPort(name).isEmpty() && !name.matches(SERVICE))
                .forEach(name -> job.problem(
                        "dns",
                        Text.quoted(name, 80)
                                + " has no port; write name:port, or the name of SRV records, _service._tcp.name"));
        return names.isEmpty() && job.isValid("dns") ? Optional.empty() : Optional.of(new ScrapeSettings.Dns(names));
    }

    @Override
    List<TargetSource> sources(ScrapeSettings.Dns dns, TargetDiscovery.Scope scope) {
        return dns.names().stream()
                .map(new TargetNames(scope.vertx(), scope.connector(), servers)::source)
                .toList();
    }
}
