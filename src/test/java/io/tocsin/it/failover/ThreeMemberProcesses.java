package io.tocsin.it.failover;

import static org.awaitility.Awaitility.await;

import io.tocsin.bench.process.MemberGroup;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.ProcessAppliance;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three members as processes, on one store. */
final class ThreeMemberProcesses extends MemberGroup<ProcessAppliance> {
    ThreeMemberProcesses(Path folder, Path rules, String store, String slack, String pagerDuty) {
        super(Stream.of("m0", "m1", "m2")
                .map(name -> new ProcessAppliance(folder.resolve(name), rules).receivers(slack, pagerDuty))
                .toList());
        List<Integer> ports = members().stream().map(ProcessAppliance::busPort).toList();
        members().forEach(one -> one.joining(store, ports).set("hazelcast.cluster_name=trio-" + ports.get(0)));
    }

    /** Sends no requests to this member from now on; null for no exception. */
    void avoid(ProcessAppliance member) {
        members().forEach(one -> one.avoided(one == member));
    }

    /** A client for a running member, in turn. */
    HttpCaller client() {
        return next().http();
    }

    /** The owner of a cluster, as a running member reports it. */
    Optional<ProcessAppliance> owner(String cluster) {
        String address = owners().get(cluster);
        return members().stream()
                .filter(member -> member.address().equals(address))
                .findFirst();
    }

    /** Waits until a cluster has an owner. */
    ProcessAppliance ownerOf(String cluster) {
        return await().until(() -> owner(cluster), Optional::isPresent).orElseThrow();
    }

    /** What is added to the output of all members from now on. */
    Supplier<String> laterOutput() {
        Map<ProcessAppliance, Supplier<String>> later = new LinkedHashMap<>();
        members().forEach(one -> later.put(one, one.laterOutput()));
        return () -> later.entrySet().stream()
                .map(one ->
                        "--- " + one.getKey().busPort() + "\n" + one.getValue().get())
                .collect(Collectors.joining());
    }
}
