package io.tocsin.collect.query;

import io.tocsin.collect.TimeoutReader;
import io.tocsin.collect.scrape.HttpDiscoverySettings;
import io.tocsin.collect.scrape.ScrapeReader;
import io.tocsin.model.Percentile;
import io.tocsin.model.ResourceType;
import io.tocsin.model.Text;
import io.tocsin.platform.settings.ConfigSection;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/** Reads an entry of {@code collect.queries}. */
public final class QueryReader {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private QueryReader() {}

    /** Reads a query. Mistakes and warnings are reported to the entry. */
    public static QuerySettings read(ConfigSection entry) {
        checkName(entry);
        checkUrl(entry);
        boolean allowsEmpty = entry.value("allow_empty");
        Optional.ofNullable(entry.text("expr"))
                .filter(any -> !allowsEmpty)
                .flatMap(Comparisons::threshold)
                .ifPresent(part -> entry.warning(
                        "expr",
                        "\"" + Text.end(part, 80)
                                + "\" ends in a comparison, so a series disappears when it is fine and"
                                + " its alert resolves late; write the expression without its threshold, and put that in"
                                + " a limit table or a rule"));
        return ScrapeReader.request(entry)
                .with("timeout", TimeoutReader.read(entry, TIMEOUT))
                .build(QuerySettings.class);
    }

    private static void checkName(ConfigSection entry) {
        String name = entry.name();
        if (name.matches("\\d.*")) {
            entry.problem("is not the name of a metric; begin it with a letter");
        } else if (hasTypeOfItsOwn(name)) {
            entry.warning(
                    "in a limit table, " + name + " means Tocsin's own readings of that name, so no row applies to"
                            + " these results; choose another name, such as shop_" + name);
        }
    }

    private static boolean hasTypeOfItsOwn(String metric) {
        return metric.matches("throughput|check_duration")
                || Arrays.stream(ResourceType.values()).anyMatch(type -> metric.equals(type.wire() + "_usage"))
                || Arrays.stream(Percentile.values()).anyMatch(one -> metric.equals("latency_" + one.wire()));
    }

    private static void checkUrl(ConfigSection entry) {
        String url = entry.text("url");
        if (url == null) {
            return;
        }
        // a password with a slash in it would pass for a port and a path
        Optional<String> problem = url.matches("[^?@]*+@.*")
                ? Optional.of("contains a user name or password; write them in username and password")
                : HttpDiscoverySettings.problem(url);
        problem.ifPresent(why -> entry.problem("url", why));
        entry.show("url", problem.isPresent() ? null : HttpDiscoverySettings.shown(url));
    }
}
