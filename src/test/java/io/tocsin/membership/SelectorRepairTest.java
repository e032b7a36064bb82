package io.tocsin.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Completable;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The selector has cached an address with this member's own subscription. */
class SelectorRepairTest {
    private static final String ADDRESS = "tocsin.alerts";
    private static final RegistrationInfo OWN = new RegistrationInfo("own", 1, false);
    private static final RegistrationInfo SHOP = new RegistrationInfo("shop", 1, false);
    private static final RegistrationInfo ROBOT = new RegistrationInfo("robot", 1, false);

    private final List<List<RegistrationInfo>> given = new ArrayList<>();
    private final Queue<Completable<List<RegistrationInfo>>> reads = new ArrayDeque<>();
    private boolean cached = true;

    private final SelectorRepair repair = new SelectorRepair(
            new RegistrationListener() {
                @Override
                public boolean wantsUpdatesFor(String address) {
                    return cached;
                }

                @Override
                public void registrationsUpdated(RegistrationUpdateEvent event) {
                    given.add(event.registrations());
                }
            },
            (address, read) -> reads.add(read));

    @BeforeEach
    void firstLookup() {
        repair.lookedUp(ADDRESS, List.of(OWN));
    }

    @Test
    void missedSubscriberIsGivenOnce() {
        compareWith(OWN, SHOP);
        compareWith(SHOP, OWN);
        assertThat(given).containsExactly(List.of(OWN, SHOP));
    }

    @Test
    void updateFromAStaleReadIsRepaired() {
        repair.registrationsUpdated(new RegistrationUpdateEvent(ADDRESS, List.of(OWN)));
        compareWith(OWN, SHOP);
        assertThat(given).containsExactly(List.of(OWN), List.of(OWN, SHOP));
    }

    @Test
    void lookupOfAnotherCallerNeitherHidesNorDelaysTheRepair() {
        repair.compare();
        repair.lookedUp(ADDRESS, List.of(OWN, SHOP));
        reads.remove().succeed(List.of(OWN, SHOP));
        assertThat(given).containsExactly(List.of(OWN, SHOP));
    }

    @Test
    void olderReadDoesNotOverwriteAnUpdate() {
        repair.compare();
        repair.registrationsUpdated(new RegistrationUpdateEvent(ADDRESS, List.of(OWN, ROBOT)));
        reads.remove().succeed(List.of(OWN, SHOP));
        assertThat(given).containsExactly(List.of(OWN, ROBOT));
    }

    @Test
    void failedOrEmptyReadLeavesTheEntryInUse() {
        repair.compare();
        reads.remove().fail("the member is frozen");
        compareWith();
        assertThat(given).isEmpty();
    }

    @Test
    void readsDoNotPileUpBehindAFrozenMember() {
        repair.lookedUp("tocsin.alerts.ack", List.of(OWN));
        repair.compare();
        repair.compare();
        assertThat(reads).hasSize(1);
    }

    @Test
    void addressThatIsNoLongerCachedIsNotRead() {
        cached = false;
        repair.compare();
        assertThat(reads).isEmpty();
    }

    private void compareWith(RegistrationInfo... inTheMap) {
        repair.compare();
        reads.remove().succeed(List.of(inTheMap));
    }
}
