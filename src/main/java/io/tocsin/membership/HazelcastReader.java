package io.tocsin.membership;

import io.tocsin.client.MemberKey;
import io.tocsin.model.Loopback;
import io.tocsin.model.Topology;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads {@code hazelcast}: how this process joins other members. */
public final class HazelcastReader {
    /** The monitored cluster whose nodes are the members. */
    private static final String MEMBERS_CLUSTER = "tocsin";

    private static final String KEY_FILE = "key_file";

    private static final String CLOSED =
            "with accounts and without a key, the event bus is closed to other processes; to let"
                    + " applications join, run \"tocsin key create\" and set hazelcast.key_file";

    private HazelcastReader() {}

    /**
     * Reads the section. Mistakes are reported to it.
     *
     * @param accounts whether the HTTP API requires an account
     * @param sharedStore whether several members can use the store
     */
    public static HazelcastSettings read(ConfigSection section, boolean accounts, boolean sharedStore) {
        String serviceDns = section.section("kubernetes").text("service_dns");
        List<String> members = section.list("members");
        if (serviceDns != null && !members.equals(section.declared("members").list(Key.Attribute.DEFAULT))) {
            section.problem("members", "set either members or kubernetes.service_dns, not both");
        }
        HazelcastSettings written = section.with("serviceDns", serviceDns)
                .with("members", serviceDns == null ? members : List.of())
                .build(HazelcastSettings.class);
        HazelcastSettings read = accounts ? written.withAccounts(sharedStore) : written;
        if (read.busPort() == read.port()) {
            section.problem("bus_port", read.port() + " is hazelcast.port already; write another port, or 0 for any");
        }
        if (written.enabled() && section.node(KEY_FILE) != null) {
            checkKey(section, read.keyFile());
        } else if (written.enabled() && !read.enabled()) {
            // whoever has set one of these expects an application to join
            Stream.of("enabled", "host", "bus_port")
                    .filter(section::has)
                    .findFirst()
                    .ifPresent(key -> section.warning(key, "has no effect: " + CLOSED));
        } else {
            read.openPorts(accounts)
                    .ifPresent(open -> section.warning(Loopback.is(read.host()) ? KEY_FILE : "host", open));
        }
        if (read.enabled() && Loopback.is(read.host()) && serviceDns != null) {
            section.problem(
                    "host",
                    read.host() + " is not reachable from other pods; write the address of this pod, such as"
                            + " TOCSIN__HAZELCAST__HOST from status.podIP");
        }
        return read;
    }

    /** @param file null if the value is empty or invalid */
    private static void checkKey(ConfigSection section, Path file) {
        if (file == null) {
            // as from a template whose variable is not set, which must not open the ports
            if (section.isValid(KEY_FILE)) {
                section.problem(KEY_FILE, "has no value; name the file of the key, or leave the line out");
            }
            return;
        }
        try {
            if (MemberKey.read(file).acceptsFormer()) {
                section.warning(
                        KEY_FILE,
                        "still accepts the former key; once all members and applications run with this file, run"
                                + " \"tocsin key finish\"");
            }
            String readable = MemberKey.permissionWarning(file);
            if (readable != null) {
                section.warning(KEY_FILE, readable);
            }
        } catch (IOException unusable) {
            section.problem(KEY_FILE, unusable.getMessage());
        }
    }

    /** The clusters with that of the members added, unless it is configured. */
    public static List<Topology> withMembers(List<Topology> clusters, HazelcastSettings hazelcast) {
        List<String> members = hazelcast.members();
        boolean configured = clusters.stream().anyMatch(one -> one.cluster().equals(MEMBERS_CLUSTER));
        if (!hazelcast.enabled() || members.size() < 2 || configured) {
            return clusters;
        }
        List<Topology> all = new ArrayList<>(clusters);
        // half of the members are enough, as the database decides who works; only a minority judges no missing data
        all.add(new Topology(MEMBERS_CLUSTER, members, (members.size() + 1) / 2));
        return all;
    }
}
