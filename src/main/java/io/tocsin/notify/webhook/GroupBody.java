package io.tocsin.notify.webhook;

import io.tocsin.display.AlertLinks;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.Limit;
import io.tocsin.model.SentLabels;
import io.tocsin.notify.AlertmanagerFingerprint;
import io.tocsin.notify.GroupReceiver.Group;
import io.tocsin.notify.MessageLinks;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a group as version 4 of Alertmanager's webhook, https://prometheus.io/docs/alerting/latest/configuration/#webhook_config. */
final class GroupBody {
    @Limit("characters of the alerts in a message about a whole group")
    private static final int MAX_CHARACTERS = 8_000_000;

    /** What an alert takes beside its labels, annotations and link. */
    private static final int FRAME = 200;

    private static final String NO_END = "0001-01-01T00:00:00Z";

    /** Alertmanager quotes the name of a receiver for use in a regular expression. */
    private static final Pattern SPECIAL = Pattern.compile("[\\\\.+*?()|\\[\\]{}^$]");

    /** As in Alertmanager: by job and instance, and then by all labels. */
    private static final Comparator<Entry> ORDER = byLabel("job")
            .thenComparing(byLabel("instance"))
            .thenComparingInt(one -> one.labels.size())
            .thenComparing(Entry::labels, GroupBody::compare);

    private final String receiver;
    private final MessageLinks links;
    private final int maxAlerts;

    private record Entry(Alert alert, Map<String, String> labels, Map<String, String> annotations, String link) {
        int characters() {
            return FRAME + link.length() + characters(labels) + characters(annotations);
        }

        private static int characters(Map<String, String> texts) {
            return texts.entrySet().stream()
                    .mapToInt(one -> one.getKey().length() + one.getValue().length())
                    .sum();
        }

        JsonObject json() {
            return new JsonObject()
                    .put("status", status(alert.open()))
                    .put("labels", labels)
                    .put("annotations", annotations)
                    .put("startsAt", alert.since().toString())
                    .put(
                            "endsAt",
                            alert.open() ? NO_END : alert.resolution().at().toString())
                    .put("generatorURL", link)
                    .put("fingerprint", AlertmanagerFingerprint.of(labels));
        }
    }

    /** @param maxAlerts the most alerts that a body lists; 0 for all */
    GroupBody(String receiver, MessageLinks links, int maxAlerts) {
        this.receiver = SPECIAL.matcher(receiver).replaceAll("\\\\$0");
        this.links = links;
        this.maxAlerts = maxAlerts == 0 ? Integer.MAX_VALUE : maxAlerts;
    }

    /** How many of these changes, from the first, are within the size of a body. */
    int fitting(List<Notification> changes) {
        return fitting(changes.stream().map(one -> entry(one.alert()))).size();
    }

    private static List<Entry> fitting(Stream<Entry> all) {
        List<Entry> fitting = new ArrayList<>();
        long characters = 0;
        for (Entry one : all.toList()) {
            characters += one.characters();
            if (characters > MAX_CHARACTERS && !fitting.isEmpty()) {
                break;
            }
            fitting.add(one);
        }
        return fitting;
    }

    /** The body. If it cannot list all alerts, the changed ones go first, and the status is still that of the whole group. */
    JsonObject of(Group group, List<Notification> changes, List<Alert> others) {
        Stream<Entry> all = Stream.concat(
                changes.stream().map(one -> entry(one.alert())).sorted(ORDER),
                others.stream().map(this::entry).sorted(ORDER));
        List<Entry> listed = fitting(all.limit(maxAlerts));
        listed.sort(ORDER);
        boolean fires = !others.isEmpty()
                || changes.stream().anyMatch(one -> one.alert().open());
        return new JsonObject()
                .put("receiver", receiver)
                .put("status", status(fires))
                .put("alerts", new JsonArray(listed.stream().map(Entry::json).toList()))
                .put("notification_reason", fires ? reason(changes, others) : "all alerts resolved")
                .put("groupLabels", new TreeMap<>(group.labels()))
                .put("commonLabels", common(listed, Entry::labels))
                .put("commonAnnotations", common(listed, Entry::annotations))
                .put("externalURL", links.page().orElse("").replaceFirst("/$", ""))
                .put("version", "4")
                .put("groupKey", key(group))
                .put("truncatedAlerts", changes.size() + others.size() - listed.size());
    }

    private static String status(boolean fires) {
        return fires ? "firing" : "resolved";
    }

    private static String reason(List<Notification> changes, List<Alert> others) {
        Predicate<Notification> isNew = one -> one.alert().open() && (one.first() || one.change() == ChangeKind.FIRED);
        if (changes.stream().anyMatch(isNew)) {
            return others.isEmpty() && changes.stream().allMatch(isNew) ? "first notification" : "new alerts added";
        }
        return changes.stream().allMatch(one -> one.alert().open())
                ? "repeat interval elapsed"
                : "some alerts resolved";
    }

    private static String key(Group group) {
        return new TreeMap<>(group.labels())
                .entrySet().stream()
                        .map(label -> LabelMatcher.equal(label.getKey(), label.getValue())
                                .toString())
                        .collect(Collectors.joining(", ", group.route() + ":{", "}"));
    }

    /** An alert of Tocsin's own has its message as the summary, and links to the web UI. */
    private Entry entry(Alert alert) {
        Map<String, String> posted = alert.symptom().annotations();
        Map<String, String> annotations = new TreeMap<>(posted == null ? Map.of("summary", alert.message()) : posted);
        if (posted == null) {
            links.runbook(alert).ifPresent(url -> annotations.put("runbook_url", url));
        }
        String link = AlertLinks.generator(alert)
                .orElseGet(() -> posted == null ? links.alert(alert).orElse("") : "");
        return new Entry(alert, SentLabels.all(alert), annotations, link);
    }

    private static Map<String, String> common(List<Entry> all, Function<Entry, Map<String, String>> part) {
        Map<String, String> common = new TreeMap<>(part.apply(all.get(0)));
        all.forEach(one -> common.entrySet().retainAll(part.apply(one).entrySet()));
        return common;
    }

    private static Comparator<Entry> byLabel(String name) {
        return Comparator.comparing(one -> one.labels.get(name), Comparator.nullsLast(Comparator.naturalOrder()));
    }

    private static int compare(Map<String, String> one, Map<String, String> other) {
        Set<String> names = new TreeSet<>(one.keySet());
        names.addAll(other.keySet());
        return names.stream()
                .mapToInt(name -> one.getOrDefault(name, "").compareTo(other.getOrDefault(name, "")))
                .filter(order -> order != 0)
                .findFirst()
                .orElse(0);
    }
}
