package io.tocsin.bench.process;

import io.vertx.core.json.JsonObject;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** The members of one Hazelcast cluster, as processes. Thread-safe. */
public class MemberGroup<M extends MemberProcess> implements AutoCloseable {
    private final List<M> members;
    private final AtomicInteger turn = new AtomicInteger();

    /** Does not start them. */
    public MemberGroup(List<M> members) {
        this.members = members;
    }

    public List<M> members() {
        return members;
    }

    /** Starts all members; waits until each is ready and they see one another. */
    public void start() {
        members.forEach(MemberProcess::launch);
        members.forEach(MemberProcess::awaitReady);
        Waits.until("the members see one another", Duration.ofMinutes(2), () -> owners().containsKey("tocsin"));
    }

    /** The next available member in turn; the first one if none is available. */
    public M next() {
        for (int i = 0; i < members.size(); i++) {
            M next = members.get(Math.floorMod(turn.getAndIncrement(), members.size()));
            if (next.available()) {
                return next;
            }
        }
        return members.get(0);
    }

    /** The address of the owner of each cluster that has one, as the next member reports it; empty if it cannot. */
    public Map<String, String> owners() {
        try {
            MemberClient.Answer all = next().http().get("/api/v1/clusters");
            return all.status() != 200
                    ? Map.of()
                    : all.array().stream()
                            .map(JsonObject.class::cast)
                            .filter(one -> one.getString("owner") != null)
                            .collect(Collectors.toMap(
                                    one -> one.getString("cluster"),
                                    one -> one.getString("owner"),
                                    (first, later) -> later));
        } catch (UncheckedIOException away) {
            return Map.of();
        }
    }

    @Override
    public void close() {
        members.forEach(MemberProcess::close);
    }
}
