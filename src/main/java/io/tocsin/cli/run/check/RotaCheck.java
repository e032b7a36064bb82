package io.tocsin.cli.run.check;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.config.LoadedConfig;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Text;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.Schedule;
import io.tocsin.oncall.Shift;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Warns about the section {@code oncall}: times without anyone on call, shifts that the file would change, and unlimited numbers. */
public final class RotaCheck {
    private static final Duration AHEAD = Duration.ofDays(28);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("EEE yyyy-MM-dd HH:mm", Locale.ROOT);

    private RotaCheck() {}

    /** A warning for each rota with gaps. */
    public static List<RuleProblem> gaps(LoadedConfig loaded, Instant now) {
        return loaded.settings().onCall().rotas().values().stream()
                .map(rota -> gaps(loaded, rota, now))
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
                    "the rotas are not compared with those in force: " + unreadable.getMessage(),
                    "the log says who comes instead of whom once the file is in force"));
        }
    }

    /** A warning if calls or SMS are set up, and people can have them sent to any country. */
    public static List<RuleProblem> anyCountry(LoadedConfig loaded) {
        OnCallSettings onCall = loaded.settings().onCall();
        boolean byPhone = loaded.values().stream().anyMatch(value -> value.key().startsWith("phone."));
        return !byPhone || onCall.countryCodes() != null
                ? List.of()
                : List.of(ReferenceCheck.warning(
                        loaded,
                        "phone.",
                        "people can enter a number in any country, and have it called or texted at your cost",
                        "list the allowed ones in oncall.country_codes, such as [\"+43\", \"+49\"]"));
    }

    private static RuleProblem gaps(LoadedConfig loaded, Rota rota, Instant now) {
        List<Shift> gaps = new Schedule(rota, List.of())
                .between(now, now.plus(AHEAD)).stream()
                        .filter(shift -> shift.person() == null)
                        .toList();
        if (gaps.isEmpty()) {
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
}
