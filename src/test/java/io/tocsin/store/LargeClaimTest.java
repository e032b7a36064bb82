package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.change;
import static io.tocsin.store.SampleTransactions.done;
import static io.tocsin.store.SampleTransactions.life;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.OwnThread;
import io.tocsin.Release;
import io.tocsin.model.AlertState;
import io.tocsin.tracking.ChangeKind;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Claims a cluster with so many open alerts that reading them takes seconds; the heartbeat must go on meanwhile. */
@Release
class LargeClaimTest {
    private static final int ALERTS = Integer.getInteger("tocsin.claimed.alerts", 30_000);
    private static final int BATCH = 5_000;

    @TempDir
    Path dir;

    @Test
    void heartbeatGoesOnDuringALargeClaim() throws Exception {
        try (PeerProcess before = new PeerProcess("a:1", TestDatabase.POSTGRESQL, dir, SharedStoreMode.SETTLE)) {
            fill(before.store, before.claim("main"));
        }
        try (PeerProcess next = new PeerProcess("b:2", TestDatabase.POSTGRESQL, dir, SharedStoreMode.SETTLE)) {
            // a busy machine may stop a heartbeat as well; one that waits for the claim always does
            await().untilAsserted(() -> assertHeartbeatGoesOnDuringAClaim(next));
        }
    }

    private void assertHeartbeatGoesOnDuringAClaim(PeerProcess next) throws Exception {
        long from = System.nanoTime();
        CompletableFuture<ClusterSnapshot> claim = OwnThread.supply(() -> next.store.claim("main"));
        List<Long> waits = new ArrayList<>();
        while (!claim.isDone()) {
            long asked = System.nanoTime();
            beat(next);
            waits.add((System.nanoTime() - asked) / 1_000_000);
        }
        long all = (System.nanoTime() - from) / 1_000_000;
        System.out.println("LargeClaimTest claimed " + ALERTS + " open alerts in " + all + " ms, longest wait of "
                + waits.size() + " beats "
                + waits.stream().max(Long::compare).orElse(0L) + " ms");
        assertThat(claim.get(60, TimeUnit.SECONDS).open()).hasSize(ALERTS);
        // a heartbeat that waited for the claim would take as long as the claim, on any machine
        assertThat(waits).as("beats").hasSizeGreaterThan(1).allMatch(wait -> wait < all / 2);
        assertThat(beats("b:2")).isGreaterThan(waits.size() - 1L);
    }

    private static void beat(PeerProcess process) {
        try {
            process.tick();
        } catch (StoreException stopped) {
            // the database ends a transaction that does nothing for a second, as on a busy machine; the next beat
            // counts
        }
    }

    @Test
    void lastOwnerIsFencedBeforeTheClusterIsRead() {
        try (PeerProcess before = new PeerProcess("a:1", TestDatabase.POSTGRESQL, dir, SharedStoreMode.SETTLE);
                PeerProcess next = new PeerProcess("b:2", TestDatabase.POSTGRESQL, dir, SharedStoreMode.SETTLE)) {
            long epoch = before.claim("main");
            done(before.store.commit(SampleTransactions.of(
                    "main", epoch, change(life("main", "n1", 1, 1, AlertState.FIRING), ChangeKind.FIRED))));
            next.runFor(SharedStoreMode.SETTLE.plus(Duration.ofMillis(500)));
            CompletableFuture<Boolean> late = OwnThread.supply(() -> written(before.store, epoch));
            // refused while the late transaction is open; the database ends it soon
            ClusterSnapshot taken = await().until(() -> next.store.claim("main"), Objects::nonNull);
            boolean inTime = late.join();
            assertThat(taken.open()).hasSize(inTime ? 2 : 1);
        }
    }

    private static boolean written(SqlStore store, long epoch) {
        try {
            done(store.commit(SampleTransactions.of(
                    "main", epoch, change(life("main", "n2", 1, 1, AlertState.FIRING), ChangeKind.FIRED))));
            return true;
        } catch (FencedException late) {
            return false;
        }
    }

    private static void fill(SqlStore store, long epoch) {
        for (int from = 0; from < ALERTS; from += BATCH) {
            done(store.commit(SampleTransactions.of(
                    "main",
                    epoch,
                    IntStream.range(from, Math.min(ALERTS, from + BATCH))
                            .mapToObj(i -> change(life("main", "n" + i, 1, 1, AlertState.FIRING), ChangeKind.FIRED))
                            .toArray(Transaction.Change[]::new))));
        }
    }

    private long beats(String place) throws SQLException {
        try (Connection connection = TestDatabase.POSTGRESQL.connect(dir);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT MAX(beat) FROM holder WHERE place = '" + place + "'")) {
            row.next();
            return row.getLong(1);
        }
    }
}
