package io.tocsin.api.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.api.FakeAuditLog;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.store.kept.AuditLog;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SessionRevocationTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    private final Vertx vertx = Vertx.vertx();
    private final FailingLog log = new FailingLog();
    private Instant now = NOW;

    /** An audit log that can be out of reach. */
    private static final class FailingLog implements AuditLog {
        private final AuditLog log = new FakeAuditLog();
        private volatile boolean unavailable;

        @Override
        public CompletionStage<Void> append(Entry entry) {
            return log.append(entry);
        }

        @Override
        public Page entries(Query wanted) {
            if (unavailable) {
                throw new IllegalStateException("unavailable");
            }
            return log.entries(wanted);
        }
    }

    private final TimerClock clock = TimerClock.of(vertx, ((InstantSource) () -> now).withZone(ZoneOffset.UTC));

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private static Identity session(String id) {
        return new Identity(
                "ann", Role.VIEWER, Identity.Kind.SESSION, id, NOW.plus(AccountsSettings.SESSION), List.of());
    }

    private void logOutElsewhere(Identity session, Instant at) {
        log.append(new AuditLog.Entry(
                session.session(),
                at,
                "ann",
                true,
                SessionRevocation.ACTION,
                session.sessionHash(),
                "ok",
                null,
                null,
                null,
                "m2"));
    }

    @Test
    void logOutsDuringALongOutageOfTheStoreAreReadAfterIt() {
        Identity first = session("first");
        Identity second = session("second");
        SessionRevocation revocation = new SessionRevocation(vertx, log, clock);
        revocation.open(AccountsSettings.SESSION).await();
        now = NOW.plusSeconds(60);
        revocation.readMissed().await();

        log.unavailable = true;
        now = NOW.plusSeconds(120);
        assertThatThrownBy(() -> revocation.readMissed().await()).hasMessage("unavailable");

        log.unavailable = false;
        logOutElsewhere(first, NOW.plusSeconds(100));
        now = NOW.plus(Duration.ofMinutes(30));
        revocation.readMissed().await();
        assertThat(revocation.isRevoked(first)).isTrue();
        assertThat(revocation.isRevoked(second)).isFalse();

        logOutElsewhere(second, NOW.plusSeconds(101));
        now = NOW.plus(Duration.ofMinutes(31));
        revocation.readMissed().await();
        assertThat(revocation.isRevoked(second)).isTrue();
    }
}
