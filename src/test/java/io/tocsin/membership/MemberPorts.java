package io.tocsin.membership;

import io.tocsin.FreePorts;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Free ports for members of this host. The port of a member is part of what decides which clusters it owns. */
public final class MemberPorts {
    private MemberPorts() {}

    /** Ports for two members, each of which will own some of these clusters. */
    public static List<Integer> forTwoOwners(Collection<String> clusters) {
        while (true) {
            List<Integer> ports = Arrays.asList(FreePorts.free(), FreePorts.free());
            if (Set.copyOf(owners(ports, clusters).values()).size() == ports.size()) {
                return ports;
            }
        }
    }

    /** The address of the member that each of these clusters belongs to while members with these ports run. */
    public static Map<String, String> owners(List<Integer> ports, Collection<String> clusters) {
        Placement placement = Placement.of(ports.stream()
                .map(port -> new Placement.Candidate("127.0.0.1:" + port, "", MemberState.READY, true))
                .toList());
        return clusters.stream().collect(Collectors.toMap(cluster -> cluster, placement::ownerOf));
    }
}
