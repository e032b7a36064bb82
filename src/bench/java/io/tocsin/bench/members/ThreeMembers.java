package io.tocsin.bench.members;

import io.tocsin.bench.process.ApplianceRules;
import io.tocsin.bench.process.BenchContext;
import io.tocsin.bench.process.BenchFault;
import io.tocsin.bench.process.BenchReadings;
import io.tocsin.bench.process.MemberGroup;
import io.tocsin.bench.process.MemberProcess;
import io.tocsin.bench.process.MemberSetup;
import io.tocsin.bench.process.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Three members on one database, and the monitored clusters that they share. */
final class ThreeMembers extends MemberGroup<MemberProcess> {
    static final int MEMBERS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int MIN_OWNED = 2;
    private static final int MIN_CLUSTERS = 12;

    private final TelemetrySender client;
    /** The owner of each cluster while all members run. */
    private Map<String, String> firstOwners = Map.of();

    /** Does not start the members. */
    ThreeMembers(BenchContext context, MemberSetup setup) throws IOException {
        super(setup.members(MEMBERS, context));
        client = new TelemetrySender(context.vertx(), this);
    }

    /** Starts all members; waits until each is ready and owns some clusters. */
    @Override
    public void start() {
        super.start();
        Map<String, String> owners = Map.of();
        for (int clusters = 0; clusters < MIN_CLUSTERS || !eachOwnsSome(owners); clusters++) {
            String cluster = String.format("bench-%02d", clusters);
            Set<String> expected = new HashSet<>(owners.keySet());
            expected.add(cluster);
            await(client.postUntilAccepted(
                    BenchReadings.component(cluster, "first", ApplianceRules.component(0), "healthy")));
            Waits.until(
                    cluster + " has an owner", TIMEOUT, () -> owners().keySet().containsAll(expected));
            owners = owners();
        }
        firstOwners = owners;
    }

    private boolean eachOwnsSome(Map<String, String> owners) {
        return members().stream()
                .allMatch(one -> owners.entrySet().stream()
                                .filter(each -> each.getKey().startsWith("bench-")
                                        && each.getValue().equals(one.address()))
                                .count()
                        >= MIN_OWNED);
    }

    private static void await(io.vertx.core.Future<?> done) {
        try {
            done.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (java.util.concurrent.TimeoutException late) {
            throw new BenchFault("no member accepts telemetry within " + TIMEOUT.toSeconds() + " s");
        }
    }

    /** Waits until every cluster is back with its first owner. */
    void awaitFirstOwners() {
        Waits.until("every cluster is back with its owner", TIMEOUT, () -> owners().equals(firstOwners));
    }

    /** The clusters of the bench, in order. */
    List<String> clusters() {
        return firstOwners.keySet().stream()
                .filter(one -> one.startsWith("bench-"))
                .sorted()
                .toList();
    }

    /** The clusters that a member owns while all members run. */
    List<String> clustersOf(MemberProcess member) {
        return clusters().stream()
                .filter(one -> firstOwners.get(one).equals(member.address()))
                .toList();
    }

    TelemetrySender client() {
        return client;
    }

    @Override
    public void close() {
        client.close();
        super.close();
    }
}
