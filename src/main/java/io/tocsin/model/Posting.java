package io.tocsin.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How an {@link ExternalAlert} was posted to Alertmanager's API or to a webhook.
 *
 * @param startsAt when the alert began, by the clock of its sender; null if it does not say
 * @param repeated whether its sender is known to repeat it; otherwise a person may resolve it at any time
 * @param senders the systems that have promised to repeat it by an {@code endsAt}: in a message the one that has sent it, in a
 *     fact all that have not ended it, by name. Empty if there is no such promise; an end then counts for all senders
 * @param sent those of the labels {@link SentLabels#FILLED_IN} that it was posted with; null if that is unknown
 * @param annotations those that it was posted with; null if that is unknown
 */
public record Posting(
        Instant startsAt,
        boolean repeated,
        List<Sender> senders,
        Map<String, String> sent,
        Map<String, String> annotations) {
    public Posting {
        senders = List.copyOf(senders);
        sent = sent == null ? null : Map.copyOf(sent);
        annotations = annotations == null ? null : Map.copyOf(annotations);
    }

    /**
     * A system that repeats an alert.
     *
     * @param name as {@link ExternalAlert#repeatedBy}
     * @param late whether its clock is so far behind that {@code endsAt} has passed while the alert fires
     * @param doubted for an end: it may be a repetition by a wrong clock instead. For a fact: another sender has ended the
     *     alert since this one repeated it
     */
    public record Sender(String name, boolean late, boolean doubted) {}

    /** The senders of a fact; empty unless it is an alert that has some. */
    public static List<Sender> sendersOf(Object fact) {
        return fact instanceof ExternalAlert alert && alert.posting() != null ? alert.posting().senders : List.of();
    }

    /** Whether a fact is a posted alert that is not known to be repeated, so that it says nothing of the present. */
    public static boolean isSingle(Object fact) {
        return fact instanceof ExternalAlert alert && alert.posting() != null && !alert.posting().repeated;
    }

    /** Whether a fact is a posted alert that its sender is known to repeat. */
    public static boolean isRepeated(Object fact) {
        return fact instanceof ExternalAlert alert && alert.posting() != null && alert.posting().repeated;
    }

    /** The annotations of the posted alert of this type among the facts of a rule; null if there is none. */
    public static Map<String, String> annotationsOf(String alertType, List<Object> facts) {
        for (Object fact : facts) {
            if (fact instanceof ExternalAlert alert
                    && alert.posting() != null
                    && alert.alertType().equals(alertType)) {
                return alert.posting().annotations;
            }
        }
        return null;
    }

    /** The same with other senders. */
    public Posting with(List<Sender> others) {
        return new Posting(startsAt, repeated, others, sent, annotations);
    }

    /** The form in which it is stored and recorded: texts, flags, lists and maps. */
    public Map<String, Object> encode() {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (startsAt != null) {
            fields.put("starts_at", startsAt.toString());
        }
        fields.put("repeated", repeated);
        List<Object> all = new ArrayList<>();
        for (Sender sender : senders) {
            Map<String, Object> one = new LinkedHashMap<>();
            one.put("name", sender.name);
            one.put("late", sender.late);
            one.put("doubted", sender.doubted);
            all.add(one);
        }
        fields.put("senders", all);
        if (sent != null) {
            fields.put("sent", new TreeMap<>(sent));
        }
        if (annotations != null) {
            fields.put("annotations", new TreeMap<>(annotations));
        }
        return fields;
    }

    /** The inverse of {@link #encode}; null for anything but a map with its fields. */
    public static Posting decode(Object encoded) {
        if (!(encoded instanceof Map<?, ?> fields && fields.get("senders") instanceof List<?> all)) {
            return null;
        }
        List<Sender> senders = new ArrayList<>();
        for (Object sender : all) {
            if (sender instanceof Map<?, ?> one && one.get("name") instanceof String name) {
                senders.add(new Sender(name, flag(one, "late"), flag(one, "doubted")));
            }
        }
        Instant startsAt = fields.get("starts_at") instanceof String text ? Instant.parse(text) : null;
        return new Posting(
                startsAt,
                flag(fields, "repeated"),
                senders,
                labels(fields.get("sent")),
                labels(fields.get("annotations")));
    }

    private static Map<String, String> labels(Object encoded) {
        if (!(encoded instanceof Map<?, ?> entries)) {
            return null;
        }
        Map<String, String> labels = new TreeMap<>();
        entries.forEach((name, value) -> labels.put(String.valueOf(name), Text.shared(String.valueOf(value))));
        return labels;
    }

    private static boolean flag(Map<?, ?> fields, String name) {
        return Boolean.TRUE.equals(fields.get(name));
    }
}
