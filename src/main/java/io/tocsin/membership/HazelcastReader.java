package io.tocsin.membership;

import io.tocsin.model.Loopback;
import io.tocsin.model.Topology;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.Key;
import java.util.ArrayList;
import java.util.List;

/** Reads {@code hazelcast}: how this process joins other members. */
public final class HazelcastReader {
    /** The monitored cluster whose nodes are the members. */
    private static final String MEMBERS_CLUSTER = "tocsin";

    private HazelcastReader() {}

    /** Reads the section. Mistakes are reported to it. */
    public static HazelcastSettings read(ConfigSection section) {
        String serviceDns = section.section("kubernetes").text("service_dns");
        List<String> members = section.list("members");
        if (serviceDns != null && !members.equals(section.declared("members").list(Key.Attribute.DEFAULT))) {
            section.problem("members", "set either members or kubernetes.service_dns, not both");
        }
        HazelcastSettings read = section.with("serviceDns", serviceDns)
                .with("members", serviceDns == null ? members : List.of())
                .build(HazelcastSettings.class);
        if (read.busPort() == read.port()) {
            section.problem("bus_port", read.port() + " is hazelcast.port already; write another port, or 0 for any");
        }
        if (read.enabled() && !Loopback.is(read.host())) {
            section.warning(
                    "host",
                    read.host()
                            + " can be reached from other hosts: every process that can connect to this port can join");
        } else if (read.enabled() && serviceDns != null) {
            section.problem(
                    "host",
                    read.host() + " is not reachable from other pods; write the address of this pod, such as"
                            + " TOCSIN__HAZELCAST__HOST from status.podIP");
        }
        return read;
    }

    /** The clusters with that of the members added, unless it is configured. */
    public static List<Topology> withMembers(List<Topology> clusters, HazelcastSettings hazelcast) {
        List<String> members = hazelcast.members();
        boolean configured = clusters.stream().anyMatch(one -> one.cluster().equals(MEMBERS_CLUSTER));
        if (!hazelcast.enabled() || members.size() < 2 || configured) {
            return clusters;
        }
        List<Topology> all = new ArrayList<>(clusters);
        all.add(new Topology(MEMBERS_CLUSTER, members, members.size() / 2 + 1));
        return all;
    }
}
