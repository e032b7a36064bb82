package io.tocsin.monitor.readings;

import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Total;
import io.tocsin.model.Window;
import io.tocsin.tracking.StoredFinding;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The series that the reason of an alert knows, as readings. After a restart, nothing else may know them. Of a window, a total or a sum
 * only the names of the series are stored, so a reading without a value stands in for each.
 */
final class KnownReadings {
    private static final Pattern SUBJECT = Pattern.compile("([^/]*)/([^{]+)(?:\\{(.*)})?");
    private static final Pattern KEY = Pattern.compile("[^|]*\\|metric\\|([^|]*)\\|([^|]+)\\|\\{(.*)}");

    private KnownReadings() {}

    static Stream<Reading> of(StoredFinding because, String cluster) {
        List<String> counted =
                because.counted() == null ? List.of() : because.counted().readings();
        return Stream.concat(
                because.facts().stream().flatMap(fact -> ofFact(fact, cluster)),
                counted.stream().map(key -> parsed(KEY.matcher(key), cluster)).filter(Objects::nonNull));
    }

    private static Stream<Reading> ofFact(Object fact, String cluster) {
        if (fact instanceof Window window) {
            return Stream.of(standIn(cluster, window.node(), window.metric(), window.labels(), window.key()));
        } else if (fact instanceof Total total) {
            return of(total, cluster).stream();
        }
        return fact instanceof Reading reading ? Stream.of(reading) : Stream.empty();
    }

    /** The series that add most to a total; none unless all of them are known. */
    static List<Reading> of(Total total, String cluster) {
        List<Reading> all = total.contributors().keySet().stream()
                .map(subject -> parsed(SUBJECT.matcher(subject), cluster))
                .toList();
        return all.stream().allMatch(Objects::nonNull) ? all : List.of();
    }

    /** Null unless the text is exactly the key or subject of the result, which it is not if a name had to be escaped or cut. */
    private static Reading parsed(Matcher text, String cluster) {
        if (!text.matches()) {
            return null;
        }
        Map<String, String> labels = new HashMap<>();
        for (String label : Objects.toString(text.group(3), "").split(", ")) {
            String[] parts = label.split("=", 2);
            if (parts.length == 2) {
                labels.put(parts[0], parts[1]);
            }
        }
        Reading reading = standIn(cluster, text.group(1).isEmpty() ? null : text.group(1), text.group(2), labels, null);
        return text.group().equals(reading.key()) || text.group().equals(reading.subject()) ? reading : null;
    }

    private static Reading standIn(String cluster, String node, String name, Map<String, String> labels, String key) {
        return new Metric(
                new Head(cluster, node, Instant.EPOCH, Instant.EPOCH, labels, null, false, key), name, Double.NaN);
    }
}
