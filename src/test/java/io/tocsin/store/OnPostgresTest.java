package io.tocsin.store;

import io.tocsin.Slow;
import org.junit.jupiter.api.Nested;

/** The tests that hold for both kinds of database, on PostgreSQL. Their own classes run them on SQLite. */
@Slow
class OnPostgresTest {
    @Nested
    class Degraded extends DegradedModeTest {
        Degraded() {
            backing = TestDatabase.POSTGRESQL;
        }
    }

    @Nested
    class Documents extends EarlierAlertPackerTest {
        Documents() {
            backing = TestDatabase.POSTGRESQL;
        }
    }

    @Nested
    class Leases extends LeaseTakeoverTest {
        Leases() {
            backing = TestDatabase.POSTGRESQL;
        }
    }

    @Nested
    class Counters extends OldCountersTest {
        Counters() {
            backing = TestDatabase.POSTGRESQL;
        }
    }

    @Nested
    class Storing extends SqlStoreTest {
        Storing() {
            backing = TestDatabase.POSTGRESQL;
        }
    }

    @Nested
    class Probes extends StoredProbeHistoryTest {
        Probes() {
            backing = TestDatabase.POSTGRESQL;
        }
    }

    @Nested
    class Reports extends StoredReportsTest {
        Reports() {
            backing = TestDatabase.POSTGRESQL;
        }
    }

    @Nested
    class Writing extends WriteThreadTest {
        Writing() {
            backing = TestDatabase.POSTGRESQL;
        }
    }
}
