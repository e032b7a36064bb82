package io.tocsin.simulate;

import io.tocsin.model.DidYouMean;
import io.tocsin.model.Finding;
import io.tocsin.model.Head;
import io.tocsin.model.LabelMatcher;
import io.tocsin.model.Limit;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.model.WeekTime;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The alert that a {@link RoutePreview} is about.
 *
 * @param cluster its monitored cluster
 * @param finding its type, node, severity and labels
 */
public record AssumedAlert(String cluster, Finding finding) {
    @Limit("labels of a route test")
    private static final int MOST_LABELS = 64;

    /** Makes a label of a name that stands for a field of the alert. */
    private static final String LABEL = "label.";

    private static final List<String> SEVERITIES = List.of("info", "warning", "critical");
    private static final Pattern WALL_CLOCK =
            Pattern.compile("(?:([A-Za-z]+)\\s+|(\\d{4}-\\d\\d-\\d\\d)[T\\s]+)?(\\d{1,2}:\\d\\d)");

    /**
     * Reads words such as {@code team=db}. {@code severity}, {@code cluster}, {@code node} and {@code alertname} or {@code type}
     * are the alert's own fields, by default a warning of type {@code test} about the default cluster; all others are labels.
     *
     * @throws IllegalArgumentException naming what was found and what is allowed
     */
    public static AssumedAlert of(List<String> words) {
        Map<String, String> labels = labels(words);
        String cluster = Objects.requireNonNullElse(labels.remove("cluster"), Head.DEFAULT_CLUSTER);
        String type = Objects.requireNonNullElse(
                labels.remove(labels.containsKey("alertname") ? "alertname" : "type"), "test");
        String node = labels.remove("node");
        Finding finding = (node == null ? Finding.ofCluster(type, cluster) : Finding.of(type, node))
                .severity(severity(labels.remove("severity")), "a test of the routes");
        for (Map.Entry<String, String> label : labels.entrySet()) {
            String name = label.getKey();
            finding = finding.label(name.startsWith(LABEL) ? name.substring(LABEL.length()) : name, label.getValue());
        }
        return new AssumedAlert(cluster, finding);
    }

    private static Map<String, String> labels(List<String> words) {
        if (words.size() > MOST_LABELS) {
            throw new IllegalArgumentException("found " + words.size() + " labels; allowed: at most " + MOST_LABELS);
        }
        Map<String, String> labels = new TreeMap<>();
        for (String word : words) {
            if (!word.matches("(?s)[^=!~]+=(?![=~])[^=\"]*|[^=!~]+=\\s*\".*\"")) {
                throw new IllegalArgumentException("found " + Text.quoted(word, 60)
                        + "; allowed: one name=value such as team=db, with \" around a value that contains =");
            }
            LabelMatcher label = LabelMatcher.parse(word);
            if (labels.put(label.name(), label.value()) != null) {
                throw new IllegalArgumentException(
                        Text.quoted(label.name(), 60) + " is given twice; an alert has one value");
            }
        }
        labels.values().removeIf(String::isEmpty);
        return labels;
    }

    private static Severity severity(String word) {
        if (word != null && !SEVERITIES.contains(word)) {
            throw new IllegalArgumentException("severity: found " + Text.quoted(word, 60)
                    + DidYouMean.hintWithAll(word, SEVERITIES) + "; for a label of that name write label.severity=");
        }
        return word == null ? Severity.WARNING : Severity.valueOf(word.toUpperCase(Locale.ROOT));
    }

    /**
     * Reads when the alert fires: {@code 03:00} and {@code sat 03:00} are the next such times.
     *
     * @param text also {@code 2026-03-01 03:00}, or a time with its offset; null for now
     * @param zone that of a time without an offset
     * @throws IllegalArgumentException naming what was found and what is allowed
     */
    public static Instant time(String text, Instant now, ZoneId zone) {
        if (text == null) {
            return now.truncatedTo(ChronoUnit.SECONDS);
        }
        Matcher parts = WALL_CLOCK.matcher(text.strip());
        try {
            Instant at = parts.matches()
                    ? next(parts, now, zone)
                    : OffsetDateTime.parse(text.strip()).toInstant();
            if (at.isBefore(Instant.EPOCH) || at.atZone(zone).getYear() > 9000) {
                throw new DateTimeException("out of range");
            }
            return at.truncatedTo(ChronoUnit.SECONDS);
        } catch (DateTimeException | IllegalArgumentException invalid) {
            throw new IllegalArgumentException(
                    "at: found " + Text.quoted(text, 60) + "; allowed: times such as 03:00, \"sat 03:00\","
                            + " \"2026-03-01 03:00\" or 2026-03-01T03:00:00+01:00",
                    invalid);
        }
    }

    private static Instant next(Matcher parts, Instant now, ZoneId zone) {
        LocalTime time = WeekTime.time(parts.group(3));
        if (parts.group(2) != null) {
            return LocalDate.parse(parts.group(2)).atTime(time).atZone(zone).toInstant();
        }
        LocalDate day = now.atZone(zone).toLocalDate();
        if (day.atTime(time).atZone(zone).toInstant().isBefore(now.truncatedTo(ChronoUnit.MINUTES))) {
            day = day.plusDays(1);
        }
        if (parts.group(1) != null) {
            day = day.with(TemporalAdjusters.nextOrSame(WeekTime.day(parts.group(1))));
        }
        return day.atTime(time).atZone(zone).toInstant();
    }
}
