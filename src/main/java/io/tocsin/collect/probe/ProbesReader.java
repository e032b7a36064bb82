package io.tocsin.collect.probe;

import io.tocsin.collect.TimeoutReader;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.KindKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads an entry of {@code collect.probes}: the keys that all probes have, and the target by its {@link ProbeKind}. */
public final class ProbesReader {
    private ProbesReader() {}

    /**
     * Reads one probe. Mistakes are reported to the entry, and the result is of no use then.
     *
     * @param kinds in the order in which error messages name them
     */
    public static ProbeSettings read(ConfigSection entry, List<ProbeKind<?>> kinds) {
        List<ProbeKind<?>> chosen =
                kinds.stream().filter(kind -> entry.has(kind.name())).toList();
        if (chosen.size() != 1) {
            entry.problem("set exactly one of " + KindKeys.listed(names(kinds), " and ") + ", found "
                    + (chosen.isEmpty() ? "none" : String.join(" and ", names(chosen))));
        }
        checkOptions(entry, kinds);
        ProbeSettings.Target target = null;
        Duration usualTimeout = ProbeKind.USUAL_TIMEOUT;
        for (ProbeKind<?> kind : kinds) {
            ProbeSettings.Target read = kind.read(entry);
            if (chosen.contains(kind)) {
                target = read;
                usualTimeout = kind.usualTimeout(entry);
            }
        }
        return entry.with("target", target)
                .with("timeout", TimeoutReader.read(entry, usualTimeout))
                .build(ProbeSettings.class);
    }

    /** Reports the keys that only probes of other kinds allow. */
    private static void checkOptions(ConfigSection entry, List<ProbeKind<?>> kinds) {
        Map<String, List<String>> allowedWith = new LinkedHashMap<>();
        for (ProbeKind<?> kind : kinds) {
            kind.options()
                    .forEach(key -> allowedWith
                            .computeIfAbsent(key, any -> new ArrayList<>())
                            .add(kind.name()));
        }
        allowedWith.forEach((key, names) -> {
            if (entry.has(key) && names.stream().noneMatch(entry::has)) {
                entry.problem(key, "is allowed only in a probe with " + String.join(": or ", names) + ":");
            }
        });
    }

    private static List<String> names(List<ProbeKind<?>> kinds) {
        return kinds.stream().map(ProbeKind::name).toList();
    }
}
