package io.tocsin.monitor.plan;

import io.tocsin.monitor.plan.Notice.News;
import io.tocsin.monitor.plan.Notice.Occasion;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.StoredAlert;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The messages about a group that wake nobody: its pending cause, its end, and what keeps its incident open. Calls get none. */
public final class GroupNews {
    private GroupNews() {}

    /** Repeats an alert quietly with its likely cause, to those on its route who have had its page. */
    public static void tellCause(Notices notices) {
        Audience own = notices.audiences.own();
        News news = new News(
                ChangeKind.FIRED,
                ChangeReason.CONSEQUENCES,
                notices.life.alert().message());
        readers(notices, notices.life.tracking().heard())
                .filter(one -> own.receivers().contains(one) && own.delay(one).isZero())
                // a push would take the place of the page on the screen
                .filter(one -> !ContactMethodKind.of(one).equals(Optional.of(ContactMethodKind.PUSH)))
                .forEach(one -> notices.add(new Notice(one, own, news, Occasion.CHANGE)));
    }

    /** PostgreSQL is back, but its incident stays open for a proxy that now follows a full disk. That incident has to say so. */
    public static void tellIncident(Notices notices) {
        Audience own = notices.audiences.own();
        News news = new News(
                ChangeKind.FIRED,
                ChangeReason.CONSEQUENCES,
                notices.life.alert().message());
        own.receivers().stream()
                .filter(one -> notices.kinds.keepIncidents().contains(one)
                        && notices.life.tracking().heard().contains(one))
                .forEach(one -> notices.add(new Notice(one, own, news, Occasion.CHANGE)));
    }

    /** Tells the end of an alert to those who have last read that it is {@linkplain GroupState#awaitedBy not back yet}. */
    public static void tellAwaitedEnd(Notices notices) {
        StoredAlert life = notices.life;
        if (notices.change.needsNoAction() && !life.alert().open()) {
            News news = new News(
                    ChangeKind.RESOLVED,
                    ChangeReason.CONSEQUENCES,
                    life.alert().resolution().because());
            readers(notices, life.tracking().group().awaitedBy())
                    .filter(one -> !hasDelay(notices, one))
                    .forEach(one -> notices.add(new Notice(one, audienceOfEnd(notices, one), news, Occasion.CHANGE)));
        }
    }

    /** An acknowledgement may have come before the turn of such a contact method, which has then read nothing. */
    private static boolean hasDelay(Notices notices, String receiver) {
        return notices.recipients
                .personOf(receiver)
                .filter(person ->
                        !notices.audiences.own().named(person).delay(receiver).isZero())
                .isPresent();
    }

    /** The end of another team's alert waits for the end of quiet hours. */
    private static Audience audienceOfEnd(Notices notices, String receiver) {
        Audience route = notices.audiences.of(receiver);
        return route.named(notices.lastRoutes).receivers().contains(receiver) ? route : route.ofWarning();
    }

    private static Stream<String> readers(Notices notices, Set<String> names) {
        return names.stream()
                .filter(one -> notices.recipients.receivers().contains(one)
                        && !notices.kinds.keepIncidents().contains(one)
                        && !ContactMethodKind.of(one).equals(Optional.of(ContactMethodKind.CALL)))
                .sorted();
    }
}
