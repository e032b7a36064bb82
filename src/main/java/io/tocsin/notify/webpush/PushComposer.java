package io.tocsin.notify.webpush;

import io.tocsin.model.Alert;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.Incident;
import io.tocsin.model.Limit;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.notify.AnswerPaths;
import io.tocsin.notify.Digest;
import io.tocsin.notify.NamedAlerts;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.TestPage;
import io.tocsin.notify.template.Wording;
import io.tocsin.notify.webpush.PushMessage.Show;
import io.tocsin.oncall.service.PlainText;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the messages for the devices of one person: a notification for each alert, and one that all digests share. It remembers
 * which alerts these stand for, so that their ends remove them; after a restart, a digest may stay until the person dismisses it.
 */
final class PushComposer {
    private static final String DIGEST = "digest";
    private static final String ALERT_LIST = "#/now";
    private static final int LINES = 4;
    private static final int HEADLINE = 80;

    /** Android shows no more notifications of one application. */
    @Limit("notifications that one push message removes")
    private static final int MOST_REMOVED = 50;

    @Limit("alerts whose end the notification of a digest waits for")
    private static final int MOST_IN_DIGESTS = 50_000;

    /** The end of an alert may have been sent by another member. */
    private static final Duration DIGEST_FORGOTTEN = Duration.ofDays(1);

    private final Wording wording;
    private final AnswerPaths answerPaths;

    /** The latest alerts that got a notification of their own, oldest first. */
    private final Set<String> shownAlone = Collections.newSetFromMap(BoundedMap.lastAdded(MOST_REMOVED));

    /** The open alerts for which the notification of digests stands. */
    private final Set<String> inDigests = new HashSet<>();

    /** Null before the first digest. */
    private Instant lastDigest;

    /** @param answerPaths as in {@link io.tocsin.notify.ReceiverServices} */
    PushComposer(Wording wording, AnswerPaths answerPaths) {
        this.wording = wording;
        this.answerPaths = answerPaths;
    }

    PushMessage of(Notification notification) {
        return of(notification, show(notification));
    }

    /** A tap opens the page on which it is confirmed. */
    PushMessage ofTestPage(String receiver, PlainText text) {
        Optional<String> answer =
                answerPaths.path(TestPage.named(receiver, text.testAt())).map(path -> path.substring(1));
        return new PushMessage(
                TestPage.TYPE,
                0,
                Show.URGENT,
                TestPage.TITLE,
                text.text(),
                answer.orElse(""),
                answer.orElse(null),
                List.of());
    }

    /** Another test or a notice; a tap opens the page. */
    static PushMessage of(PlainText text) {
        String tag = text.purpose().name().toLowerCase(Locale.ROOT);
        return new PushMessage(
                tag,
                0,
                Show.RING,
                text.purpose() == PlainText.Purpose.TEST
                        ? "Test from Tocsin"
                        : Objects.requireNonNullElse(text.title(), "Notice from Tocsin"),
                text.text(),
                "",
                null,
                List.of());
    }

    /** The message of a cause that takes the place of that of its consequence, which has rung already. */
    PushMessage continuing(Notification cause) {
        return of(cause, Show.QUIET);
    }

    private PushMessage of(Notification notification, Show show) {
        Alert alert = notification.alert();
        shownAlone.remove(alert.id());
        shownAlone.add(alert.id());
        inDigests.remove(alert.id());
        List<String> removes = new ArrayList<>();
        if (lastDigest != null && inDigests.isEmpty()) {
            removes.add(DIGEST);
        }
        continued(notification).limit(MOST_REMOVED - 1).forEach(removes::add);
        Optional<String> answer = answerPaths.path(notification).map(path -> path.substring(1));
        return new PushMessage(
                alert.id(),
                alert.revision(),
                show,
                Text.clean(wording.headline(notification)),
                wording.body(notification),
                answer.orElse("#/alerts/" + alert.id()),
                alert.acknowledged() ? null : answer.orElse(null),
                removes);
    }

    /** The consequences for which the alert stands from now on; their ends are not sent. */
    private static Stream<String> continued(Notification one) {
        return one.first() ? Incident.of(one.alert()).continues().stream() : Stream.empty();
    }

    private static Show show(Notification one) {
        if (one.change() == ChangeKind.RESOLVED) {
            // as the first message it reports what happened during a silence or a maintenance
            return one.first() ? Show.QUIET : Show.OVER;
        }
        if (one.alert().acknowledged() || one.isQuiet() || one.change() == ChangeKind.FELL && !one.first()) {
            return Show.QUIET;
        }
        return one.alert().severity() == Severity.CRITICAL ? Show.URGENT : Show.RING;
    }

    /** A tap opens the page on which its alerts are acknowledged, or the list of alerts if it names none that needs that. */
    PushMessage of(Digest digest) {
        List<Notification> all = digest.notifications();
        remember(digest);
        Show show = all.stream()
                .map(PushComposer::show)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        boolean othersOpen = show == Show.OVER && !inDigests.isEmpty();
        Stream<String> lines = othersOpen
                ? Stream.of("Tap to see what is still open.")
                : digest.lines(wording.zone(), LINES, HEADLINE).stream().map(Digest.Line::text);
        List<String> removes = all.stream()
                .flatMap(one -> one.first() ? continued(one) : Stream.of(one.alertId()))
                .sorted(Comparator.comparing(id -> !shownAlone.contains(id)))
                .limit(MOST_REMOVED)
                .toList();
        Optional<String> answer =
                NamedAlerts.of(digest, LINES).flatMap(answerPaths::path).map(path -> path.substring(1));
        return new PushMessage(
                DIGEST,
                0,
                othersOpen ? Show.QUIET : show,
                Text.clean(NotificationText.symbol(all.get(0).alert()) + " " + digest.title(wording.zone())),
                Stream.concat(digest.belowTitle(wording.zone()).stream(), lines)
                        .map(Text::clean)
                        .collect(Collectors.joining("\n")),
                answer.orElse(ALERT_LIST),
                answer.orElse(null),
                removes);
    }

    private void remember(Digest digest) {
        if (lastDigest != null && lastDigest.plus(DIGEST_FORGOTTEN).isBefore(digest.at())) {
            inDigests.clear();
        }
        lastDigest = digest.at();
        for (Notification one : digest.notifications()) {
            if (!one.alert().open()) {
                inDigests.remove(one.alertId());
            } else if (inDigests.size() < MOST_IN_DIGESTS) {
                inDigests.add(one.alertId());
            }
        }
    }
}
