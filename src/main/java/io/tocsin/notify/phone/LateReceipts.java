package io.tocsin.notify.phone;

import io.tocsin.recipients.ContactMethodKind;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Keeps asking the provider about an SMS that counts as sent without a receipt, so that its failure is known also where no callback
 * arrives. If the last question finds no failure either, the SMS proves that the number works, as some networks send no receipts. For one event loop; a restart ends the questions.
 */
final class LateReceipts {
    /** Before each question. */
    private static final List<Duration> PAUSES =
            List.of(Duration.ofSeconds(20), Duration.ofMinutes(1), Duration.ofMinutes(8));

    private final String receiver;
    private final PhoneProvider provider;
    private final PhoneLogs logs;
    private final PhoneHealth health;
    private boolean closed;

    LateReceipts(PhoneProvider provider, PhoneHealth health) {
        this.receiver = health.way().name();
        this.provider = provider;
        this.logs = health.logs();
        this.health = health;
    }

    /** Does nothing for a message whose end is known. */
    void watch(PhoneMessage sms) {
        if (sms.assumed && sms.reached()) {
            askLater(sms.id, 0);
        }
    }

    private void askLater(String id, int asked) {
        if (asked < PAUSES.size()) {
            logs.clock().after(PAUSES.get(asked), () -> {
                if (!closed) {
                    logs.read(receiver).onSuccess(log -> log.find(id).ifPresent(sms -> ask(sms, asked)));
                }
            });
        }
    }

    private void ask(PhoneMessage sms, int asked) {
        if (!sms.assumed) {
            // the report may have come before the notifications were recorded as sent
            health.reopen(sms);
            return;
        }
        askLater(sms.id, asked + 1);
        provider.report(ContactMethodKind.SMS, sms.reference).compose(report -> {
            Instant now = logs.clock().instant();
            if (report.state().over()) {
                return logs.change(receiver, log -> log.find(sms.id).map(one -> one.take(report, now)))
                        .compose(taken -> health.update())
                        .<Void>mapEmpty();
            }
            return asked + 1 < PAUSES.size()
                    ? Future.<Void>succeededFuture()
                    : logs.read(receiver).compose(log -> health.worked(sms, log));
        });
    }

    void close() {
        closed = true;
    }
}
