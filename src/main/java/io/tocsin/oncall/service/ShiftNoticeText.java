package io.tocsin.oncall.service;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Headline;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.oncall.Duty;
import io.tocsin.oncall.KnownDuties.News;
import io.tocsin.oncall.KnownDuties.Plan;
import io.tocsin.platform.time.TimeText;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.silence.Silence;
import io.tocsin.store.AlertSummary;
import io.tocsin.store.History;
import io.tocsin.store.ProblemFolding;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words the news about a person's duties. The open problems come first, then the shifts in their order, each on a line. */
final class ShiftNoticeText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("EEE d MMM HH:mm", Locale.ENGLISH);
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEE d MMM", Locale.ENGLISH);
    private static final int MOST_NAMED = 3;
    private static final int MOST_PROBLEMS = 10;

    /** How many shifts are listed after a change, and how many otherwise. */
    private static final int SHIFTS_AFTER_CHANGE = 5;

    private static final int USUAL_SHIFTS = 2;
    private static final int MAX_DETAIL = 100;

    /** With more open alerts, the notice counts alerts instead of problems. */
    private static final int MOST_FOLDED = 1000;

    private final Plan plan;
    private final boolean onlyCovers;
    private final Function<Duty, String> away;
    private final ZoneId zone;
    private final Instant now;

    /**
     * @param onlyCovers whether the plan has only the duties in place of people who are away, so that it is no list of all shifts
     * @param away gives the person in whose place somebody has a duty, as that person is away; null if there is none
     */
    ShiftNoticeText(Plan plan, boolean onlyCovers, Function<Duty, String> away, Instant now) {
        this.onlyCovers = onlyCovers;
        this.away = away;
        this.plan = plan;
        this.zone = plan.night().zone();
        this.now = now;
    }

    /** Reads the open alerts if a shift begins. Blocks. */
    String of(News news, History history, List<Silence> silences) {
        // a shift that was announced for later may have been brought forward to now
        List<Duty> beginning = Stream.concat(
                        news.beginning().stream(), news.gained().stream().filter(this::hasBegun))
                .toList();
        boolean begins = !beginning.isEmpty();
        List<Silence> silenced = begins ? during(wholeShifts(beginning), silences) : List.of();
        List<String> lines = new ArrayList<>(begins ? situation(history, silenced.size()) : List.of());
        // where an edit has moved the turns, the list of shifts says all
        List<Duty> lost = news.lost().stream()
                .filter(one ->
                        news.gained().isEmpty() || hasBegun(one) || !reason(one).isEmpty())
                .toList();
        lines.addAll(first(lost, one -> "You are no longer on call " + span(one) + reason(one) + "."));
        lines.addAll(shifts(news));
        lines.addAll(first(silenced, one -> "Silenced: " + silence(one) + "."));
        return lines.stream().map(Text::clean).collect(Collectors.joining("\n"));
    }

    /** The next shifts without a gap, and then the later ones that are news. */
    private List<String> shifts(News news) {
        List<Duty> given = wholeShifts(news.gained());
        List<Duty> all = plan.duties().stream()
                .filter(one -> one.to().isAfter(now))
                .sorted(Comparator.comparing(Duty::from))
                .toList();
        boolean changed = !given.isEmpty() || !news.lost().isEmpty();
        int listed = onlyCovers ? 0 : Math.min(all.size(), changed ? SHIFTS_AFTER_CHANGE : USUAL_SHIFTS);
        List<String> lines = new ArrayList<>();
        all.subList(0, listed).forEach(one -> lines.add(shift(one, news, isNext(one) ? "Your next shift is" : "Then")));
        List<Duty> later = all.subList(listed, all.size());
        List<Duty> named = later.stream()
                .filter(one -> given.contains(one) || news.beginning().contains(one))
                .toList();
        if (changed && !onlyCovers && later.size() > named.size()) {
            lines.add("More shifts follow.");
        }
        lines.addAll(first(named, one -> shift(one, news, nameOf(one) + " is")));
        if (all.isEmpty() && !onlyCovers) {
            lines.add("You have no shift before " + DAY.format(plan.until().atZone(zone)) + ".");
        }
        return lines;
    }

    /** @param coming how the line begins if the shift is not yet at hand */
    private String shift(Duty shift, News news, String coming) {
        Duty gained = news.gained().stream().filter(shift::overlaps).findFirst().orElse(null);
        if (gained == null) {
            return (hasBegun(shift) || news.beginning().contains(shift) ? "You are on call" : coming) + " "
                    + span(shift) + ".";
        }
        String start = hasBegun(gained) ? "You are now on call" : hasBegun(shift) ? "You stay on call" : coming;
        return start + " " + span(shift) + reason(gained) + ".";
    }

    /** The main fact of the news. */
    String title(News news) {
        if (news.gained().isEmpty() && news.beginning().isEmpty()) {
            return "Your shifts have changed";
        }
        List<Duty> named = news.beginning().isEmpty() || news.gained().stream().anyMatch(this::hasBegun)
                ? news.gained()
                : news.beginning();
        if (named.stream().anyMatch(this::hasBegun)) {
            return "You are now on call";
        }
        Duty shift = wholeShifts(named).get(0);
        return hasBegun(shift) ? "Your shift lasts longer" : nameOf(shift) + ": " + zoned(shift.from());
    }

    /** The shifts that some times belong to. A hand-over that moves from Monday to Saturday gives two days, but changes a whole week. */
    private List<Duty> wholeShifts(List<Duty> times) {
        return plan.duties().stream()
                .filter(shift -> times.stream().anyMatch(shift::overlaps))
                .toList();
    }

    private boolean hasBegun(Duty duty) {
        return !duty.from().isAfter(now);
    }

    /** An override in a month is not the next shift of somebody who is on call next week. */
    private String nameOf(Duty coming) {
        return isNext(coming) ? "Your next shift" : "Your new shift";
    }

    private boolean isNext(Duty coming) {
        return plan.duties().stream()
                .noneMatch(one -> !hasBegun(one) && one.from().isBefore(coming.from()));
    }

    private List<Silence> during(List<Duty> duties, List<Silence> silences) {
        Instant end =
                duties.stream().map(Duty::to).max(Comparator.naturalOrder()).orElseThrow();
        return silences.stream()
                .filter(one -> one.endsAt().isAfter(now) && one.startsAt().isBefore(end))
                .sorted(Comparator.comparing(Silence::endsAt))
                .toList();
    }

    private List<String> situation(History history, int silences) {
        History.Page page = history.alerts(open(Set.of()));
        boolean whole = page.next() == null;
        List<Alert> named = problems(page.alerts());
        long all = whole ? named.size() : history.count(open(Set.of()));
        long criticals = whole
                ? named.stream()
                        .filter(one -> one.severity() == Severity.CRITICAL)
                        .count()
                : history.count(open(Set.of(Severity.CRITICAL)));
        List<String> lines = new ArrayList<>();
        lines.add((all == 0 ? "No open problems" : Text.counted(all, whole ? "open problem" : "open alert"))
                + (criticals == 0 ? "" : " (" + criticals + " critical)") + ", "
                + (silences == 0 ? "no silences" : Text.counted(silences, "silence")) + ".");
        lines.addAll(first(named, MOST_PROBLEMS, all, one -> "• " + alert(one)));
        return lines;
    }

    /** The alerts that stand for problems. Those that need somebody come first. */
    private static List<Alert> problems(List<Alert> alerts) {
        ProblemFolding folding =
                new ProblemFolding(alerts.stream().map(AlertSummary::of).toList());
        return alerts.stream()
                .filter(one -> !one.change() && folding.leader(one.id()).id().equals(one.id()))
                .sorted(Comparator.comparing((Alert one) -> one.suppression() != null)
                        .thenComparing(Alert::severity, Comparator.reverseOrder())
                        .thenComparing(Alert::state))
                .toList();
    }

    private static History.Query open(Set<Severity> severities) {
        return new History.Query(
                Set.of(AlertState.FIRING, AlertState.ACKNOWLEDGED), severities, null, null, null, null, MOST_FOLDED);
    }

    private String alert(Alert alert) {
        return Text.cut(TimeText.in(Headline.of(alert), zone, now), MAX_DETAIL)
                + (alert.acknowledged()
                        ? " (acknowledged by " + Text.cut(alert.ack().by(), MAX_DETAIL) + ")"
                        : "");
    }

    private String silence(Silence silence) {
        return Text.cut(silence.matchersText(), MAX_DETAIL)
                + (silence.startsAt().isAfter(now) ? " from " + time(silence.startsAt()) : "")
                + " until " + time(silence.endsAt());
    }

    /** Why the person has got or lost a time, in parentheses; empty after an edit or for a holiday. */
    private String reason(Duty duty) {
        String absent = away.apply(duty);
        if (absent != null) {
            return " (" + (absent.equals(plan.person()) ? "you are" : absent + " is") + " away)";
        }
        return plan.takeovers().stream()
                .filter(one -> Duty.of(one).overlaps(duty))
                .max(Comparator.comparing(RotaOverride::updatedAt))
                .map(one -> " (override"
                        + (one.person().equals(plan.person()) || one.person().equals(one.createdBy())
                                ? ""
                                : " for " + one.person())
                        + " by " + one.createdBy() + ")")
                .orElse("");
    }

    private String span(Duty duty) {
        String end = hasBegun(duty) ? zoned(duty.to()) : time(duty.to());
        return "for " + duty.rota() + " from " + (hasBegun(duty) ? "now" : zoned(duty.from()))
                + (duty.to().isBefore(plan.until()) ? " until " + end : " on");
    }

    /** The first time of a shift names the zone. */
    private String zoned(Instant at) {
        return zoned(at, zone);
    }

    /** {@code Mon 9 Mar 09:00 CET}. */
    static String zoned(Instant at, ZoneId zone) {
        return DAY.format(at.atZone(zone)) + " " + TimeText.of(at, zone, at);
    }

    private String time(Instant at) {
        return TIME.format(at.atZone(zone));
    }

    private static <T> List<String> first(List<T> items, Function<T, String> line) {
        return first(items, MOST_NAMED, items.size(), line);
    }

    private static <T> List<String> first(List<T> items, int most, long count, Function<T, String> line) {
        List<String> lines =
                new ArrayList<>(items.stream().limit(most).map(line).toList());
        if (count > lines.size()) {
            lines.add("And " + (count - lines.size()) + " more.");
        }
        return lines;
    }
}
