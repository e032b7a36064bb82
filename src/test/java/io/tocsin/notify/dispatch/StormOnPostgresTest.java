package io.tocsin.notify.dispatch;

import io.tocsin.Slow;

/** The storms of {@link StormTest}, with PostgreSQL as the store. */
@Slow
class StormOnPostgresTest extends StormTest {
    StormOnPostgresTest() {
        postgres = true;
    }
}
