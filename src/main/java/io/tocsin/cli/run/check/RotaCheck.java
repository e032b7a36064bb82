package io.tocsin.cli.run.check;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.config.LoadedConfig;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.tables.ExternalReference;
import io.tocsin.evaluate.tables.ExternalReference.Kind;
import io.tocsin.model.Text;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.log.LogSettings;
import io.tocsin.oncall.DefaultRoute;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.Schedule;
import io.tocsin.oncall.Shift;
import io.tocsin.oncall.TimeOff;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Warns about the section {@code oncall}: times without anyone on call, shifts that the file would change, phones that ring off duty,
 * and unlimited numbers.
 */
public final class RotaCheck {
    private static final Duration AHEAD = Duration.ofDays(28);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("EEE yyyy-MM-dd HH:mm", Locale.ROOT);

    private RotaCheck() {}

    /** A warning for each rota with gaps, and one for each in which a holiday opens some. */
    public static List<RuleProblem> gaps(LoadedConfig loaded, Instant now) {
        return loaded.settings().onCall().rotas().values().stream()
                .flatMap(rota -> Stream.of(gaps(loaded, rota, now), gapsOnHolidays(loaded, rota, now)))
                .filter(Objects::nonNull)
                .toList();
    }

    /** A warning for each rota in which other people get shifts than in the one in force. */
    public static List<RuleProblem> changes(LoadedConfig loaded, ProductServices.Rotas inForce, Instant now) {
        if (loaded.settings().onCall().rotas().isEmpty()) {
            return List.of();
        }
        try {
            return inForce.changes(loaded.settings(), ReferenceCheck.recipients(loaded), now).entrySet().stream()
                    .map(change -> ReferenceCheck.warning(
                            loaded,
                            "oncall.rotas." + change.getKey() + ".",
                            "rota " + change.getKey() + " changes with this file: " + change.getValue(),
                            ""))
                    .toList();
        } catch (IOException unreadable) {
            return List.of(ReferenceCheck.warning(
                    loaded,
                    "oncall.rotas.",
                    "the rotas are not compared with the active ones: " + unreadable.getMessage(),
                    "the log says who comes instead of whom once the file takes effect"));
        }
    }

    /** A warning for each receiver of one person in a rota that gets every critical alert, whoever is on duty. */
    public static List<RuleProblem> phonesOffDuty(List<ExternalReference> references, LoadedConfig loaded) {
        Recipients recipients = ReferenceCheck.recipients(loaded);
        Optional<ExternalReference> row =
                references.stream().filter(one -> one.kind() == Kind.CATCH_ALL).findFirst();
        List<String> names = references.stream()
                .flatMap(one -> row.isPresent() ? namesInRow(one, row.get()) : namesInDefaultRule(one, recipients))
                .toList();
        List<RuleProblem> found = new ArrayList<>();
        Set<String> direct = recipients.withoutPeople(null, names);
        for (ReceiverSettings receiver : loaded.settings().receivers()) {
            String name = receiver.name();
            String person = recipients.personOf(name).orElse(null);
            if (person == null || receiver instanceof LogSettings || !direct.contains(name)) {
                continue;
            }
            OnCallSettings onCall = loaded.settings().onCall();
            onCall.rotas().values().stream()
                    .filter(rota -> rota.members().contains(person))
                    .findFirst()
                    .ifPresent(rota -> found.add(ReferenceCheck.warning(
                            loaded,
                            "receivers." + name + ".",
                            name + " gets every critical alert, also while " + person + " is off duty in "
                                    + rota.name(),
                            (names.contains(rota.name()) ? "" : routeTo(rota.name(), row) + ", and then ")
                                    + cutOff(name, row, onCall))));
        }
        return found;
    }

    private static Stream<String> namesInRow(ExternalReference one, ExternalReference row) {
        return one.kind() == Kind.ROW && one.file().equals(row.file()) && one.line() == row.line()
                ? Stream.of(one.name())
                : Stream.empty();
    }

    private static Stream<String> namesInDefaultRule(ExternalReference one, Recipients recipients) {
        return one.kind() == Kind.OPTIONAL_ROUTE || DefaultRoutes.names(one, DefaultRoute.NAMES)
                ? recipients.ofDefaultRule(one.name()).stream()
                : Stream.empty();
    }

    /** Without this step, the advice would make the first page later. */
    private static String routeTo(String rota, Optional<ExternalReference> row) {
        if (row.isPresent()) {
            return "name " + rota + " in " + row.get().file() + ":" + row.get().line();
        }
        return "route critical alerts to " + rota + " in a routing table";
    }

    private static String cutOff(String receiver, Optional<ExternalReference> row, OnCallSettings onCall) {
        if (onCall.routedLike().containsKey(receiver)) {
            return "remove the receiver's key routed_like";
        }
        if (row.isPresent()) {
            return "take the receiver out of " + row.get().file() + ":"
                    + row.get().line();
        }
        return DefaultRoute.NAMES.contains(receiver)
                ? "give the receiver a name that no default rule routes to, and no key alerts"
                : "remove the receiver's key alerts";
    }

    private static RuleProblem gaps(LoadedConfig loaded, Rota rota, Instant now) {
        List<Shift> gaps = gaps(schedule(loaded, rota), now, now.plus(AHEAD));
        if (gaps.isEmpty()
                || gaps(new Schedule(rota, List.of()), now, now.plus(AHEAD)).isEmpty()) {
            return null;
        }
        ZoneId zone = rota.zone();
        Shift first = gaps.get(0);
        String until = first.to().isBefore(now.plus(AHEAD))
                ? " to " + TIME.format(first.to().atZone(zone))
                : " for 4 weeks at least";
        String more = gaps.size() == 1 ? "" : ", and " + Text.counted(gaps.size() - 1, "more time") + " within 4 weeks";
        return ReferenceCheck.warning(
                loaded,
                "oncall.rotas." + rota.name() + ".",
                "no one is on call in " + rota.name() + " from "
                        + TIME.format(first.from().atZone(zone)) + until + " (" + zone + ")" + more,
                "add a layer for these hours");
    }

    /** Looks at all holidays to come, however far away, because the list is usually written once a year. */
    private static RuleProblem gapsOnHolidays(LoadedConfig loaded, Rota rota, Instant now) {
        ZoneId zone = rota.zone();
        Schedule usual = new Schedule(rota, List.of());
        Schedule actual = schedule(loaded, rota);
        TreeMap<LocalDate, Shift> opened = new TreeMap<>();
        for (LocalDate date : loaded.settings().onCall().holidays()) {
            // the hours that begin on a date can end on the next one
            gaps(
                            actual,
                            date.atStartOfDay(zone).toInstant(),
                            date.plusDays(2).atStartOfDay(zone).toInstant())
                    .stream()
                    .flatMap(gap -> usual.between(gap.from(), gap.to()).stream())
                    .filter(shift -> shift.person() != null && shift.to().isAfter(now))
                    .findFirst()
                    .ifPresent(shift -> opened.put(date, shift));
        }
        if (opened.isEmpty()) {
            return null;
        }
        Shift first = opened.firstEntry().getValue();
        return ReferenceCheck.warning(
                loaded,
                "holidays",
                "the holiday " + opened.firstKey() + " leaves no one on call in " + rota.name() + " from "
                        + TIME.format(first.from().atZone(zone)) + " to "
                        + TIME.format(first.to().atZone(zone)) + " (" + zone + ")"
                        + (opened.size() == 1
                                ? ""
                                : ", and " + Text.counted(opened.size() - 1, "more holiday") + " too"),
                "it counts as a Sunday, so add a layer for these hours with restrict: holiday, or one without restrict");
    }

    private static Schedule schedule(LoadedConfig loaded, Rota rota) {
        return new Schedule(
                rota, List.of(), TimeOff.of(loaded.settings().onCall().holidays()));
    }

    private static List<Shift> gaps(Schedule schedule, Instant from, Instant to) {
        return schedule.between(from, to).stream()
                .filter(shift -> shift.person() == null)
                .toList();
    }
}
