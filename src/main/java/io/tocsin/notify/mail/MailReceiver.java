package io.tocsin.notify.mail;

import io.tocsin.model.Incident;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.mail.MailSettings.Address;
import io.tocsin.notify.template.Wording;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.ext.mail.MailMessage;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends mail to one or several addresses. All messages of an alert are one thread. A repetition after an unknown result has
 * the same message id, by which many mailboxes recognize it.
 */
final class MailReceiver implements Receiver {
    private static final Logger LOG = LoggerFactory.getLogger(MailReceiver.class);

    /** Enough to report a storm in one message, few enough to hold in memory. */
    private static final int MAX_DIGEST = 5000;

    /** A server may take a minute for one answer, and there are several in an exchange. */
    private static final Duration LONGEST = Duration.ofMinutes(3);

    /** The name of the subject in the progress of an accepted message. Stored in databases. */
    private static final String SUBJECT = "subject";

    private final MailSettings settings;
    private final MailTransport transport;
    private final Supplier<Instant> now;

    private final Wording wording;
    private final Function<String, CompletionStage<List<Map<String, String>>>> progress;

    /** Addresses whose refusal is logged. */
    private final Set<String> refused = new HashSet<>();

    /** For one mail server. */
    MailReceiver(MailSettings settings, ReceiverServices services) {
        this.settings = settings;
        this.wording = new Wording(settings.name(), settings.wording(), services.links(settings.link()));
        this.progress = services.progress();
        this.transport = new MailTransport(services.connector(), settings, services.fence(), services.now());
        this.now = services.now();
    }

    @Override
    public int concurrency() {
        return 2;
    }

    @Override
    public Duration longestAttempt() {
        return LONGEST;
    }

    @Override
    public int digest() {
        return MAX_DIGEST;
    }

    @Override
    public Optional<DeliveryResult.Skip> skips(Notification notification) {
        return Receiver.skipsMessage(notification, "no mail was sent about the alert");
    }

    @Override
    public Future<DeliveryResult> deliver(Notification notification) {
        String thread = id(Incident.of(notification.alert()).continues().stream()
                .findFirst()
                .orElse(notification.alertId()));
        // another change is first too if the member that sent the alert died before it could record that
        boolean begins = notification.first() && notification.change() == ChangeKind.FIRED;
        String id = id(notification.alertId() + (begins ? "" : "." + notification.revision()));
        MailContent content = MailContent.of(notification, wording);
        if (!wording.hasTitle()) {
            return send(content, id, thread, List.of(notification));
        }
        return subjectBefore(notification).compose(before -> {
            String subject = before.orElse(MailHeaders.subject(content.subject()));
            return send(content.under(subject), id, thread, List.of(notification))
                    .map(result -> under(subject, result));
        });
    }

    /** The subject of the earlier messages about an alert: mail programs split a thread where it changes. */
    private Future<Optional<String>> subjectBefore(Notification notification) {
        Optional<String> tried = notification.progress(SUBJECT).stream().findFirst();
        return tried.isPresent() || notification.first()
                ? Future.succeededFuture(tried)
                : Future.fromCompletionStage(progress.apply(notification.alertId()))
                        .map(all -> all.stream()
                                .map(one -> one.get(SUBJECT))
                                .filter(Objects::nonNull)
                                .findFirst())
                        .otherwise(Optional.empty());
    }

    /** The result with the subject, if some address has got the message. */
    private static DeliveryResult under(String subject, DeliveryResult result) {
        Map<String, String> progress = new HashMap<>(result.progress());
        progress.put(SUBJECT, subject);
        if (result instanceof DeliveryResult.Delivered) {
            return new DeliveryResult.Delivered(result.text(), progress);
        }
        return result instanceof DeliveryResult.Retry retry && retry.progress().containsKey(MailProgress.ACCEPTED)
                ? new DeliveryResult.Retry(retry.reason(), retry.after(), progress, retry.cause())
                : result;
    }

    @Override
    public String preview(Notification notification) {
        MailContent content = MailContent.of(notification, wording);
        return "Subject: " + MailHeaders.subject(content.subject()) + "\n\n" + content.text();
    }

    @Override
    public Future<DeliveryResult> deliver(Digest digest) {
        return send(MailContent.of(digest, wording), id(digest.id()), null, digest.notifications());
    }

    /** A message id: unique for the receiver, the same for each attempt. */
    private String id(String subject) {
        return subject.replaceAll("[^A-Za-z0-9.-]", "-") + "."
                + URLEncoder.encode(settings.name(), StandardCharsets.UTF_8) + "@"
                + settings.from().domain();
    }

    private Future<DeliveryResult> send(
            MailContent content, String id, String thread, List<Notification> notifications) {
        MultiMap headers = MailHeaders.of(settings, content.subject(), id, thread, now.get());
        MailMessage message = new MailMessage()
                .setFrom(settings.from().mail())
                .setHeaders(headers)
                .setText(content.text())
                .setHtml(content.html());
        MailProgress before = MailProgress.of(notifications);
        List<String> left = settings.to().stream()
                .map(Address::mail)
                .filter(address -> !before.settled(address))
                .toList();
        return transport.send(message, left).map(results -> {
            results.forEach(this::log);
            return settings.to().size() == 1 && results.size() == 1
                    ? results.values().iterator().next()
                    : before.after(results);
        });
    }

    /** A refusal stays unnoticed while other addresses accept, so it is logged, once until the address accepts. */
    private void log(String address, DeliveryResult result) {
        if (result instanceof DeliveryResult.Delivered) {
            refused.remove(address);
        } else if ((result instanceof DeliveryResult.GiveUp || MailProgress.isAboutMailbox(result))
                && settings.to().size() > 1
                && refused.add(address)) {
            LOG.warn(
                    LogFamily.FAILURE, "❌ {}: the mail server refuses {}: {}", settings.name(), address, result.text());
        }
    }

    @Override
    public Future<?> tryConnection() {
        return transport.tryConnection();
    }

    @Override
    public Future<Void> close() {
        return transport.close();
    }
}
