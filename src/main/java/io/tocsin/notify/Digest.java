package io.tocsin.notify;

import io.tocsin.display.ChangesBefore;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Change;
import io.tocsin.model.Headline;
import io.tocsin.model.Incident;
import io.tocsin.model.Limit;
import io.tocsin.model.PageAlert;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.platform.time.TimeText;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Several notifications in one message.
 *
 * @param notifications one for each alert, the most important first: open before closed unconfirmed before resolved, critical before warning,
 *     unanswered before acknowledged, then higher escalation levels and older alerts. If there are too many to name, the types of
 *     equally important alerts take turns, so that a database that stops is named among 300 full disks
 * @param at when it is sent
 */
public record Digest(List<Notification> notifications, Instant at) {
    /** So many alerts are named if the service has room for them. */
    @Limit("alerts that a message about several names")
    public static final int NAMED = 20;

    /** The text of the link or button that acknowledges its alerts, which need not be all those of a problem. */
    public static final String ACKNOWLEDGE = "Acknowledge these";

    private static final int HEADLINE = 200;
    private static final int SHORTEST_SUMMARY = 20;
    private static final int NAMED_BRIEFLY = 3;
    private static final int BRIEF = 80;

    /** The changes whose word can follow "3 warnings". */
    private static final Set<ChangeKind> PARTICIPLES =
            Set.of(ChangeKind.FIRED, ChangeKind.ESCALATED, ChangeKind.ACKNOWLEDGED, ChangeKind.RESOLVED);

    private static final Comparator<Alert> BY_STATE_AND_SEVERITY = Comparator.comparing(
                    (Alert alert) -> alert.state() == AlertState.RESOLVED)
            .thenComparing(alert -> !alert.hasEndedUnconfirmed())
            .thenComparing(Alert::severity, Comparator.reverseOrder())
            .thenComparing(Alert::state)
            // the page of a colleague gets the title in a storm
            .thenComparing(alert -> !PageAlert.is(alert));

    private static final Comparator<Alert> MOST_IMPORTANT_FIRST = BY_STATE_AND_SEVERITY
            .thenComparing(Alert::level, Comparator.reverseOrder())
            .thenComparing(Alert::since)
            .thenComparing(Alert::id);

    public Digest {
        notifications = notifications.stream()
                .sorted(Comparator.comparing(Notification::alert, MOST_IMPORTANT_FIRST))
                .toList();
        notifications = notifications.size() > NAMED ? typesInTurn(notifications) : notifications;
    }

    private static List<Notification> typesInTurn(List<Notification> sorted) {
        Map<List<Object>, Integer> counts = new HashMap<>();
        Map<Notification, Integer> turns = new IdentityHashMap<>();
        for (Notification one : sorted) {
            Alert alert = one.alert();
            turns.put(one, counts.merge(List.of(alert.alertType(), alert.severity(), alert.state()), 1, Integer::sum));
        }
        return sorted.stream()
                .sorted(Comparator.comparing(Notification::alert, BY_STATE_AND_SEVERITY)
                        .thenComparing(turns::get))
                .toList();
    }

    /** The same for each attempt with these notifications, different for others. */
    public String id() {
        String all = notifications.stream()
                .map(one -> one.alertId() + "." + one.revision())
                .collect(Collectors.joining(" "));
        return UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** The title of the message: {@code 3 alerts, first n1: db is unhealthy}, or {@code 3 alerts resolved}. */
    public String title(ZoneId zone) {
        Alert first = notifications.get(0).alert();
        String all = number(notifications.size()) + " alerts";
        if (!first.open()) {
            int unconfirmed = (int) notifications.stream()
                    .filter(one -> one.alert().hasEndedUnconfirmed())
                    .count();
            if (unconfirmed == 0) {
                return all + " resolved";
            }
            return unconfirmed == notifications.size()
                    ? all + " closed unconfirmed"
                    : all + " closed, " + number(unconfirmed) + " of them unconfirmed";
        }
        return isOneAnswer()
                ? all + " " + happened(ChangeKind.ACKNOWLEDGED) + byWhom()
                : all + ", first " + NotificationText.brief(first, zone);
    }

    /** {@code " by ann"}; empty unless one person has acknowledged all. */
    private String byWhom() {
        List<String> people = notifications.stream()
                .map(one -> one.alert().ack() == null
                        ? ""
                        : " by " + one.alert().ack().by())
                .distinct()
                .toList();
        return people.size() == 1 ? people.get(0) : "";
    }

    private boolean areAll(ChangeKind change) {
        return notifications.stream().allMatch(one -> one.change() == change);
    }

    /** Whether all alerts have fired, with the same severity. */
    public boolean isOneBeginning() {
        return areAll(ChangeKind.FIRED)
                && notifications.stream()
                                .map(one -> one.alert().severity())
                                .distinct()
                                .count()
                        == 1;
    }

    /** Whether all are acknowledgements, or all are ends. The {@link #title} then only counts them, and names none. */
    public boolean isOneAnswer() {
        return notifications.get(0).alert().open() ? areAll(ChangeKind.ACKNOWLEDGED) : areAll(ChangeKind.RESOLVED);
    }

    /** The {@link #counts} for a message that has the {@link #title}; none if they would repeat it. */
    public List<String> countsBelowTitle() {
        return isOneAnswer() ? List.of() : counts();
    }

    /** The {@link #countsBelowTitle}, and a line with the changes that most nodes of the open alerts share. Not escaped. */
    public List<String> belowTitle(ZoneId zone) {
        Map<String, List<Change>> ofNodes = new HashMap<>();
        for (Notification one : isOneAnswer() ? List.<Notification>of() : notifications) {
            if (one.alert().open() && one.alert().node() != null) {
                ofNodes.computeIfAbsent(
                                one.alert().cluster() + "/" + one.alert().node(), any -> new ArrayList<>())
                        .addAll(ChangesBefore.of(one.alert()));
            }
        }
        List<String> lines = new ArrayList<>(countsBelowTitle());
        List<Change> shared = ChangesBefore.select(ofNodes.values());
        if (!shared.isEmpty()) {
            lines.add(Text.clean(Text.cut(TimeText.in(ChangesBefore.line(shared), zone, at), HEADLINE)));
        }
        return lines;
    }

    /** The most important alerts in one line, {@code n1: db is unhealthy; n2 is down; n3 is down; and 4 more}. */
    public String briefly(ZoneId zone) {
        // alerts that would read the same are counted
        List<String> named = notifications.stream()
                .limit(NAMED)
                .map(one -> {
                    String said = Text.cut(NotificationText.brief(one.alert(), zone), BRIEF);
                    return one.alert().open() ? said : Headline.quoted(said);
                })
                .distinct()
                .limit(NAMED_BRIEFLY)
                .toList();
        int more = notifications.size() - named.size();
        return String.join("; ", named) + (more == 0 ? "" : "; and " + number(more) + " more");
    }

    /** {@code 1 warning}, {@code 4,968 critical alerts}. */
    public static String counted(int count, Severity severity) {
        return number(count) + " " + (severity == Severity.WARNING ? "warning" : severity.wire() + " alert")
                + (count == 1 ? "" : "s");
    }

    /**
     * One alert of the message. Its texts are not escaped for any medium.
     *
     * @param title what has happened, with the labels that distinguish the alert from others of the same title
     * @param sinceWhen {@code ", for 4m"}; empty if the alert is over, as its title says how long it lasted
     */
    public record Line(Notification notification, String title, String sinceWhen) {
        /** {@code 🚨 n1: db is unhealthy, for 4m}. */
        public String text() {
            return NotificationText.symbol(notification.alert()) + " " + title + sinceWhen;
        }
    }

    /** What fails with an alert, or still fails after it, as a press covers that too. The cause of a follower was named already. */
    private static String group(Notification one, int length) {
        boolean isNews =
                ChangeFilter.asks(one) && !Incident.of(one.alert()).effects().isEmpty()
                        || !one.alert().open();
        return isNews ? Text.cut(NotificationText.withItsGroup("", one.alert()), length) : "";
    }

    /** The lines about the {@link #NAMED} most important alerts. */
    public List<Line> lines(ZoneId zone) {
        return lines(zone, NAMED, HEADLINE);
    }

    /**
     * The same for less room.
     *
     * @param most how many alerts
     * @param length the most characters of a headline; the change before it and the {@link Differences} behind it are never cut
     */
    public List<Line> lines(ZoneId zone, int most, int length) {
        Map<Alert, String> headlines = new IdentityHashMap<>();
        Map<String, List<Alert>> alike = new HashMap<>();
        List<Notification> named = notifications.subList(0, Math.min(most, notifications.size()));
        for (Notification one : named) {
            String headline = NotificationText.headline(one.alert(), zone);
            headlines.put(one.alert(), headline);
            alike.computeIfAbsent(Text.cut(headline, length), any -> new ArrayList<>())
                    .add(one.alert());
        }
        List<Line> lines = new ArrayList<>();
        for (Notification one : named) {
            Alert alert = one.alert();
            String headline = headlines.get(alert);
            String title = NotificationText.oneLine(one, zone);
            int change = Math.max(0, title.length() - headline.length());
            lines.add(new Line(
                    one,
                    Text.cut(title, change + length)
                            + Differences.of(alert, alike.get(Text.cut(headline, length)))
                            + summary(alert, headline, length - headline.length())
                            + (alert.hasEndedUnconfirmed()
                                    ? " (" + Text.clean(Text.cut(DetailText.reason(alert.resolution()), BRIEF)) + ")"
                                    : "")
                            + group(one, length),
                    alert.open() ? ", for " + age(alert) : ""));
        }
        return lines;
    }

    /** The beginning of a summary that is too long for a headline, which then has only the name of the alert. */
    private static String summary(Alert alert, String headline, int room) {
        return room < SHORTEST_SUMMARY || !headline.startsWith(alert.alertType()) || Headline.saysAll(alert)
                ? ""
                : " (" + Text.clean(Text.cut(alert.message().strip(), room)) + ")";
    }

    /** The number of each change by severity, such as {@code 4,980 fired: 12 critical, 4,968 warning} or {@code 2 warnings resolved}. */
    public List<String> counts() {
        Map<ChangeKind, Map<Severity, Integer>> counts = new EnumMap<>(ChangeKind.class);
        for (Notification one : notifications) {
            counts.computeIfAbsent(one.change(), change -> new EnumMap<>(Severity.class))
                    .merge(one.alert().severity(), 1, Integer::sum);
        }
        return counts.entrySet().stream()
                .map(entry -> count(entry.getKey(), entry.getValue()))
                .toList();
    }

    /** The notices of a silence are among the acknowledgements. */
    private String happened(ChangeKind change) {
        return notifications.stream()
                .filter(one -> one.change() == change)
                .map(Digest::happened)
                .distinct()
                .sorted()
                .collect(Collectors.joining(" or "));
    }

    private static String happened(Notification one) {
        if (one.change() == ChangeKind.RESOLVED && one.alert().hasEndedUnconfirmed()) {
            return "closed unconfirmed";
        }
        if (one.change() == ChangeKind.ROUTED) {
            return "open";
        }
        return one.isSilenceNotice() ? "silenced" : NotificationText.happened(one.change());
    }

    private String count(ChangeKind change, Map<Severity, Integer> severities) {
        int all = severities.values().stream().mapToInt(Integer::intValue).sum();
        if (severities.size() == 1 && PARTICIPLES.contains(change)) {
            return counted(all, severities.keySet().iterator().next()) + " " + happened(change);
        }
        String each = severities.keySet().stream()
                .sorted(Collections.reverseOrder())
                .map(severity -> number(severities.get(severity)) + " " + severity.wire())
                .collect(Collectors.joining(", "));
        return number(all) + " " + happened(change) + ": " + each;
    }

    /** How long the alert has been open, or was. */
    public String age(Alert alert) {
        Instant end = alert.resolution() == null ? at : alert.resolution().at();
        Duration age = Duration.between(alert.since(), end);
        return Text.duration(age.isNegative() ? Duration.ZERO : Duration.ofSeconds(age.toSeconds()));
    }

    /** With thousands separators, {@code 49,980}. */
    public static String number(int count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
