package io.tocsin.notify;

import io.tocsin.display.AlertLinks;
import io.tocsin.display.ChangesBefore;
import io.tocsin.display.EffectsText;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertNames;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Headline;
import io.tocsin.model.Incident;
import io.tocsin.model.Limit;
import io.tocsin.model.LimitType;
import io.tocsin.model.PageAlert;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.model.Symptom;
import io.tocsin.model.Text;
import io.tocsin.platform.time.TimeText;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Wording that all receivers share. The texts are not yet escaped for any medium. */
public final class NotificationText {
    /** A number that is no part of a name such as {@code p95}, and its unit or else an empty text. */
    private static final Pattern FIGURE = Pattern.compile(
            "(?<![\\w.-])(-?\\d++(?:\\.\\d++)?+)( ?%| (?:m?s|°C|(?:second|minute|hour|day)s?|[kKMGTP]i?B)\\b|\\b)");

    /** The id of the alert in a test message begins with this; no such alert is stored. */
    public static final String TEST_ID = "test-";

    /** The type of the alert that carries a notice to a person, such as that of a shift. */
    public static final String NOTICE_TYPE = "notice";

    /** The entry of the context in which a notice has its own title. */
    public static final String NOTICE_TITLE = "title";

    /** The type of the alert in a test message. */
    public static final String TEST_TYPE = "test_message";

    /** The type of the alert that carries the weekly report. */
    public static final String REPORT_TYPE = "weekly_report";

    /** Of what an alert says, so that the facts and links below it stay on the first screen of a phone. */
    @Limit("characters of what an alert says in a message")
    private static final int MESSAGE = 600;

    private static final int FIRED_MESSAGE = 300;
    private static final int CONSEQUENCES = 400;

    /** A first word that can be capitalized: no name such as {@code web-1} or {@code node_silent}, and no address. */
    private static final Pattern PLAIN_WORD = Pattern.compile("(\\p{L}++)[,:;]?(?: |$)");

    private static final String TEST = "Test message from Tocsin";

    private NotificationText() {}

    /** The symbol of a severity; always shown together with the word. */
    public static String emoji(Severity severity) {
        return switch (severity) {
            case CRITICAL -> "🚨";
            case WARNING -> "⚠️";
            case INFO -> "ℹ️";
        };
    }

    /** The symbol of an alert as it is now. */
    public static String symbol(Alert alert) {
        if (noticeTitle(alert).isPresent() || alert.hasEndedUnconfirmed()) {
            return emoji(Severity.INFO);
        }
        return !alert.open() ? "✅" : alert.acknowledged() ? "👀" : emoji(alert.severity());
    }

    /** The severity in capitals, {@code CRITICAL}. */
    public static String upperCase(Severity severity) {
        return severity.wire().toUpperCase(Locale.ROOT);
    }

    /** What happened to an alert, {@code severity raised}. */
    public static String happened(ChangeKind change) {
        return switch (change) {
            case RAISED -> "severity raised";
            case FELL -> "severity lowered";
            case ACK_EXPIRED -> "acknowledgement expired";
            case ROUTED -> "routed to this receiver";
            default -> change.wire();
        };
    }

    /**
     * The title of a message, short enough for the screen of a locked phone: {@code n1: db is unhealthy}, {@code Resolved: shop is back
     * after 8 minutes}. The {@link #lines} begin with what it leaves out.
     */
    public static String title(Notification notification, ZoneId zone) {
        return TimeText.in(withChange(notification, Headline.Parts::title), zone, notification.createdAt());
    }

    /** The same with the reason that the alert gives, for a message that has no text below it, such as an SMS. */
    public static String oneLine(Notification notification, ZoneId zone) {
        return TimeText.in(withChange(notification, Headline.Parts::line), zone, notification.createdAt());
    }

    /** The same with times in UTC. */
    public static String title(Notification notification) {
        return title(notification, ZoneOffset.UTC);
    }

    private static String withChange(Notification notification, Function<Headline.Parts, String> part) {
        Alert alert = notification.alert();
        if (isTest(alert)) {
            return plainTitle(alert);
        }
        String headline = part.apply(parts(notification));
        if (notification.isSilenceNotice()) {
            Instant until = alert.ack().expiresAt();
            return "Silenced by " + alert.ack().by() + (until == null ? "" : " until " + Rules.time(until)) + ": "
                    + headline;
        }
        return switch (notification.change()) {
            case RAISED, FELL -> "Now " + alert.severity().wire() + ": " + headline;
            case ESCALATED -> "Escalated: " + headline;
            case ACKNOWLEDGED ->
                (alert.ack() == null ? "Acknowledged" : answered(alert.ack(), false)) + ": " + headline;
            case ACK_EXPIRED -> "No longer acknowledged: " + headline;
            case RESOLVED ->
                Headline.back(alert)
                        .filter(any -> notification.reason() != ChangeReason.DURING_MAINTENANCE)
                        .map(back -> "Resolved: " + back + when(notification))
                        .orElseGet(() -> (alert.hasEndedUnconfirmed() ? "Closed unconfirmed" : "Resolved")
                                + (isAwaitedEnd(notification) ? " too" : when(notification)) + ": " + headline);
            default -> headline;
        };
    }

    private static Headline.Parts parts(Notification notification) {
        Alert alert = notification.alert();
        if (isAwaitedEnd(notification) && Headline.back(alert).isEmpty()) {
            String named = Headline.quoted(EffectsText.of(alert, null));
            return new Headline.Parts(named, "", named);
        }
        return notification.change() == ChangeKind.RESOLVED ? Headline.pastParts(alert) : Headline.parts(alert);
    }

    /** Its reader knows the alert only by the few words in the end of another one, so figures would read as news. */
    private static boolean isAwaitedEnd(Notification notification) {
        return notification.change() == ChangeKind.RESOLVED
                && notification.reason() == ChangeReason.CONSEQUENCES
                && notification.first()
                && !notification.alert().hasEndedUnconfirmed();
    }

    /** What is wrong, and where, whatever has changed: {@code n1: db is unhealthy}. */
    public static String headline(Alert alert, ZoneId zone) {
        return isTest(alert) ? plainTitle(alert) : TimeText.in(Headline.of(alert), zone, alert.updatedAt());
    }

    /**
     * A text about an alert, followed by what belongs to the same fault or still fails, for a place that has only one line: {@code shop
     * is down. Probably because Redis is down on db-1}.
     */
    public static String withItsGroup(String text, Alert alert) {
        Stream<String> more = alert.open() ? EffectsText.lines(alert).stream() : afterword(alert).stream();
        return Stream.concat(Stream.of(text), more).collect(Collectors.joining(". "));
    }

    /** The same as short as a {@link #title}. */
    public static String brief(Alert alert, ZoneId zone) {
        return isTest(alert)
                ? plainTitle(alert)
                : TimeText.in(Headline.parts(alert).title(), zone, alert.updatedAt());
    }

    /** The same as long as the alert lives, for the subject of a thread. */
    public static String subject(Alert alert, ZoneId zone) {
        Instant fired = alert.firedAt() == null ? alert.since() : alert.firedAt();
        return isTest(alert)
                ? plainTitle(alert)
                : TimeText.in(Headline.lastingParts(alert).title(), zone, fired);
    }

    private static String plainTitle(Alert alert) {
        return switch (alert.alertType()) {
            case NOTICE_TYPE -> noticeTitle(alert).orElse("Notice from Tocsin");
            case REPORT_TYPE -> "Weekly report from Tocsin";
            default -> TEST;
        };
    }

    /** The title of a notice that has one of its own. Such a notice is no good news, although its alert is resolved. */
    public static Optional<String> noticeTitle(Alert alert) {
        return isTest(alert) && alert.symptom().context().get(NOTICE_TITLE) instanceof String title
                ? Optional.of(title)
                : Optional.empty();
    }

    private static boolean isTest(Alert alert) {
        return alert.id().startsWith(TEST_ID);
    }

    /** {@code " after 8 minutes"}, or {@code " during maintenance backup"} if the alert began and ended within it. */
    private static String when(Notification notification) {
        Alert alert = notification.alert();
        if (notification.reason() == ChangeReason.DURING_MAINTENANCE && alert.suppression() != null) {
            return " during maintenance " + alert.suppression().id();
        }
        return alert.resolution() == null ? "" : " after " + Headline.lasted(alert);
    }

    /**
     * The text below the title, one fact a line: what the alert says if the title does not, what the change is about, the value,
     * its name if the title has its summary, and since when.
     */
    public static List<String> lines(Notification notification, ZoneId zone) {
        Alert alert = notification.alert();
        if (isTest(alert)) {
            return alert.message().lines().toList();
        }
        List<String> lines = new ArrayList<>();
        lines.add(belowTitle(notification));
        boolean over = notification.change() == ChangeKind.RESOLVED && alert.resolution() != null;
        if (!over) {
            lines.addAll(EffectsText.lines(alert));
        }
        if (over) {
            // "Back to normal" would contradict "Not back yet"
            if (afterword(alert).isEmpty() || alert.hasEndedUnconfirmed()) {
                lines.add(sentence(DetailText.ending(alert.resolution()) + valueAtEnd(alert)));
            }
            afterword(alert).ifPresent(lines::add);
        } else if (notification.change() != ChangeKind.ACKNOWLEDGED) {
            lines.add(sentence(Text.cut(readableDetail(notification), MESSAGE)));
        }
        if (alert.ack() != null && !over) {
            boolean told = notification.change() == ChangeKind.ACKNOWLEDGED;
            String note = notification.isSilenceNotice() && alert.suppression() != null
                    ? alert.suppression().comment()
                    : alert.ack().message();
            lines.add(told ? note == null || note.isBlank() ? "" : "Note: " + note : answered(alert.ack()));
        }
        if (!over) {
            lines.add(ChangesBefore.line(ChangesBefore.of(alert)));
        }
        boolean asks = !over && notification.change() != ChangeKind.ACKNOWLEDGED;
        if (asks && !valueBesideMessage(alert).isEmpty() && !onlyRepeatsValue(alert)) {
            lines.add("Value: " + valueBesideMessage(alert));
        }
        if (asks && notification.change() != ChangeKind.FIRED) {
            whenFired(alert).ifPresent(then -> lines.add(sentence(Text.cut(then, FIRED_MESSAGE))));
        }
        if (!AlertNames.consequences(alert).isEmpty()) {
            lines.add("Also affected: " + Text.cut(AlertNames.consequences(alert), CONSEQUENCES));
        }
        Headline.replacedName(alert).ifPresent(name -> lines.add("Alert: " + name));
        String severity = alert.severity().wire();
        boolean isNewSeverity = notification.change() == ChangeKind.RAISED || notification.change() == ChangeKind.FELL;
        lines.add(
                over
                        ? "Was " + severity + " from " + Rules.time(alert.since()) + " to "
                                + Rules.time(alert.resolution().at())
                        : (isNewSeverity ? "Open" : sentence(severity)) + " since " + Rules.time(alert.since()));
        unrecorded(alert).ifPresent(note -> lines.add("⚠️ " + note));
        return lines.stream()
                .filter(line -> !line.isBlank())
                .map(line -> TimeText.in(line, zone, notification.createdAt()))
                .toList();
    }

    /** What the alert says now and said when it fired, with the detail of the change or why it ended: for a short message. */
    public static String message(Notification notification) {
        Alert alert = notification.alert();
        String said =
                alert.message() + whenFired(alert).map(text -> "; " + text).orElse("");
        if (notification.change() == ChangeKind.RESOLVED && alert.resolution() != null) {
            return said + ". Resolved: " + ended(alert)
                    + afterword(alert).map(text -> ". " + text).orElse("");
        }
        String detail = detail(notification);
        return detail.isEmpty() ? said : said + " (" + detail + ")";
    }

    /** Below "shop is back", a bare "Status 502" would read as the present. */
    private static String belowTitle(Notification notification) {
        Alert alert = notification.alert();
        Headline.Parts parts = parts(notification);
        if (notification.change() != ChangeKind.RESOLVED || parts.rest().isEmpty() || PageAlert.is(alert)) {
            return Text.cut(rest(parts, alert), MESSAGE);
        }
        String said = Text.cut(parts.rest(), MESSAGE);
        return Headline.back(alert).isPresent() ? "The fault was: " + said : "It said: " + Headline.quoted(said);
    }

    private static String sentence(String text) {
        return PLAIN_WORD.matcher(text).lookingAt()
                ? text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1)
                : text;
    }

    /** What an alert says beyond its title, as a sentence unless it begins with the name of a node; empty if there is nothing. */
    public static String rest(Headline.Parts parts, Alert alert) {
        Matcher first = PLAIN_WORD.matcher(parts.rest());
        boolean name = first.lookingAt()
                && (first.group(1).equals(alert.node()) || nodes(alert).contains(first.group(1)));
        return name ? parts.rest() : sentence(parts.rest());
    }

    /** The nodes that an alert about several of them lists. */
    private static Collection<?> nodes(Alert alert) {
        return alert.symptom().context().get("nodes") instanceof Collection<?> nodes ? nodes : List.of();
    }

    /** The {@link #detail} without the stored names of other alerts, which have all their labels. */
    private static String readableDetail(Notification notification) {
        Alert alert = notification.alert();
        if (notification.addsConsequences() && Incident.of(alert).count() > 0) {
            // the line of the consequences names them
            int count = AlertNames.consequencesToMention(alert);
            return count == 0 ? "" : Incident.GREW + Text.counted(count, "alert");
        }
        return rewordedDetail(notification);
    }

    /** The {@link #detail} in the operator's words. */
    public static String rewordedDetail(Notification notification) {
        return DetailText.reworded(detail(notification), notification);
    }

    /** The {@link #lines} in one. */
    public static String text(Notification notification, ZoneId zone) {
        return lines(notification, zone).stream().map(Text::clean).collect(Collectors.joining("\n"));
    }

    /** Who acknowledged the alert, {@code Acknowledged by anna: on it}. */
    public static String answered(Ack ack) {
        return answered(ack, true);
    }

    private static String answered(Ack ack, boolean withNote) {
        String note = withNote && ack.message() != null && !ack.message().isBlank() ? ": " + ack.message() : "";
        return "Acknowledged by " + ack.by() + (ack.auto() ? " (automatic)" : "") + note;
    }

    /**
     * The {@link #value} with the unit that the message gives it, such as {@code 96 % (max 85 %)}; a count needs none. It is empty
     * if the message has the value in another unit, as "has 47 hours left" has 171681.25, or if that of a default alert gives it
     * no unit.
     */
    public static String valueBesideMessage(Alert alert) {
        return unit(alert).map(unit -> value(alert, unit)).orElse("");
    }

    /** A default message has its figure, so a line with the value adds only a limit, and one of 100 % goes without saying. */
    private static boolean onlyRepeatsValue(Alert alert) {
        Double limit = alert.symptom().limit();
        return isDefault(alert.symptom()) && (limit == null || limit == 100);
    }

    private static boolean isDefault(Symptom symptom) {
        return symptom.runbook() != null && symptom.runbook().startsWith("docs/runbooks/");
    }

    private static String valueAtEnd(Alert alert) {
        Double value = alert.resolution().value();
        return value == null || alert.hasEndedUnconfirmed()
                ? ""
                : unit(alert).map(unit -> ", now " + Text.number(value) + unit).orElse("");
    }

    /** What follows the value of an alert in its message; empty if the value would mislead. */
    private static Optional<String> unit(Alert alert) {
        Symptom symptom = alert.symptom();
        String number = symptom.value() == null ? "" : Text.number(symptom.value());
        boolean isDefault = isDefault(symptom);
        Matcher figure = FIGURE.matcher(alert.message());
        boolean converted = false;
        while (figure.find()) {
            if (figure.group(1).equals(number)) {
                return Optional.of(figure.group(2)).filter(unit -> !isDefault || !unit.isEmpty());
            }
            converted |= !figure.group(2).isEmpty();
        }
        return converted || isDefault ? Optional.empty() : Optional.of("");
    }

    /** The present value and its limit, {@code 96 (max 85)}; empty without a value, or if it only counts the alert's nodes. */
    public static String value(Alert alert) {
        return value(alert, "");
    }

    private static String value(Alert alert, String unit) {
        Symptom symptom = alert.symptom();
        Double present = alert.resolution() == null
                ? symptom.value()
                : alert.resolution().value();
        if (present == null) {
            return "";
        }
        String value = Text.number(present) + unit;
        if (symptom.limit() == null) {
            boolean counts = !nodes(alert).isEmpty() && present == nodes(alert).size()
                    || alert.message().startsWith(value + " of ");
            return counts ? "" : value;
        }
        String word = symptom.limitType() == null ? "limit" : symptom.limitType() == LimitType.MIN ? "min" : "max";
        return value + " (" + word + " " + Text.number(symptom.limit()) + unit + ")";
    }

    /** What the alert said when it fired, {@code when it fired: memory at 89 %}; empty if it says the same now. */
    public static Optional<String> whenFired(Alert alert) {
        String then = alert.firedMessage();
        return then == null || then.equals(alert.message())
                ? Optional.empty()
                : Optional.of("when it fired: " + Headline.retold(alert, then));
    }

    /** The changes that came before an alert, {@code rebooted at 02:58 CET, new kernel 6.12.9}; empty if there were none. */
    public static Optional<String> changesBefore(Notification notification, ZoneId zone) {
        return Optional.of(ChangesBefore.text(notification.alert()))
                .filter(text -> !text.isEmpty())
                .map(text -> Text.clean(TimeText.in(text, zone, notification.createdAt())));
    }

    /** Why the alert ended, with the value since: {@code back to normal for 15s, now 61}. */
    public static String ended(Alert alert) {
        Double value = alert.resolution().value();
        return alert.resolution().because() + (value == null ? "" : ", now " + Text.number(value));
    }

    /** What the resolution of an alert says of those that still fail, {@code Not back yet: shop fails}; empty if none does. */
    public static Optional<String> afterword(Alert alert) {
        return Optional.ofNullable(GroupLink.of(alert).afterword());
    }

    /** The detail of the change as far as it says more than the alert; empty if it does not. */
    public static String detail(Notification notification) {
        String detail =
                notification.detail() == null ? "" : notification.detail().strip();
        Alert alert = notification.alert();
        if (notification.change() == ChangeKind.FIRED && alert.firedMessage() != null) {
            // the message of that moment, perhaps with an escalation behind it
            detail = detail.startsWith(alert.firedMessage())
                    ? unbracketed(detail.substring(alert.firedMessage().length())
                            .strip()
                            .replaceFirst("^; ", "")
                            .replace(") (", "; "))
                    : detail;
        }
        return detail.equals(alert.message().strip()) || detail.equals(Suppression.CAUSE_HAS_FIRED) ? "" : detail;
    }

    /** A text in brackets without them. The last one may belong to a later clause: {@code (a); b (c)} becomes {@code a; b (c)}. */
    private static String unbracketed(String text) {
        if (!text.startsWith("(") || !text.endsWith(")")) {
            return text;
        }
        int end = 0;
        for (int depth = 1; depth > 0 && end < text.length() - 1; ) {
            char next = text.charAt(++end);
            depth += next == '(' ? 1 : next == ')' ? -1 : 0;
        }
        return text.substring(1, end) + text.substring(end + 1);
    }

    /** A note that the notification is not recorded in the history yet; empty if it is. */
    public static Optional<String> unrecorded(Alert alert) {
        return alert.degraded() ? Optional.of("degraded: Tocsin's database is unavailable") : Optional.empty();
    }

    /** The alert's page, the first page for a test message; empty if no base address is configured. */
    public static Optional<String> link(String base, Alert alert) {
        if (base == null || base.isBlank()) {
            return Optional.empty();
        }
        String page = base.replaceAll("(?<!/)/+$", "") + "/";
        return AlertLinks.web(alert.id().startsWith(TEST_ID) ? page : page + "#/alerts/" + alert.id());
    }

    /** The title and the text with times in UTC: the preview of a receiver that has no layout to show. */
    public static String preview(Notification notification) {
        return title(notification) + "\n" + text(notification, ZoneOffset.UTC);
    }
}
