package io.tocsin.night;

import io.tocsin.monitor.simulate.PlannedNotifications;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** Writes a night as a scenario file, which {@code ./tocsin test} runs. */
final class ScenarioText {
    private ScenarioText() {}

    /** A case that expects what was decided around a violation, without the unwanted notification or with the missing one. */
    static String failing(Night night, Transcript transcript, Violation violation) {
        List<JsonObject> expected = new ArrayList<>();
        for (Notification one : planned(transcript, violation.during())) {
            Notification unwanted =
                    violation.unwanted() == null ? null : violation.unwanted().sent();
            if (unwanted == null
                    || !one.alertId().equals(unwanted.alertId())
                    || !one.receiver().equals(unwanted.receiver())) {
                expected.add(fields(one, transcript));
            }
        }
        if (violation.unwanted() == null) {
            expected.add(missing(night, transcript, violation));
        }
        return text(night, transcript, violation.toString(), violation.during(), expected);
    }

    /** A case that expects all that was decided in the night. */
    static String asPlayed(Night night, Transcript transcript) {
        Span all = new Span(0, night.end());
        List<JsonObject> expected = planned(transcript, all).stream()
                .map(one -> fields(one, transcript))
                .toList();
        return text(night, transcript, "as played", all, expected);
    }

    private static JsonObject missing(Night night, Transcript transcript, Violation violation) {
        Manual manual = new Manual(night, transcript);
        String receiver = night.installation().receivers().stream()
                .filter(one -> violation.receiver() != null
                        && manual.leadsTo(
                                violation.receiver(), one, violation.during().until()))
                .findFirst()
                .orElse("log");
        return new JsonObject().put("receiver", receiver);
    }

    /** The notifications that a scenario compares, from the first to the last second of a span. */
    private static List<Notification> planned(Transcript transcript, Span span) {
        return transcript.planned.stream()
                .filter(one -> PlannedNotifications.includes(one) && one.reason() != ChangeReason.CONSEQUENCES)
                .filter(one -> new Span(span.from(), span.until() + 1).contains(Span.second(one.createdAt())))
                .toList();
    }

    private static JsonObject fields(Notification one, Transcript transcript) {
        return new JsonObject()
                .put("receiver", one.receiver())
                .put("change", one.change().wire())
                .mergeIn(transcript.alerts.get(one.alertId()).fields());
    }

    private static String text(
            Night night, Transcript transcript, String name, Span compared, List<JsonObject> expected) {
        StringBuilder text = new StringBuilder("description: night " + night.seed() + " of the simulation\n");
        night.events().forEach(event -> text.append("# " + event + "\n"));
        transcript.messages.forEach(one -> text.append("# " + one + (one.shown() ? "\n" : ", not shown\n")));
        transcript.refusals.forEach(one -> text.append("# " + one + ", refused\n"));
        text.append("cases:\n- name: " + Json.encode(name) + "\n");
        new ProductSettings(night)
                .declaration()
                .forEach(key -> text.append("  " + key.getKey() + ": " + flow(key.getValue()) + "\n"));
        text.append("  timeline:\n");
        addInputs(text, transcript, new Span(0, compared.from()));
        if (compared.from() > 0) {
            // an expectation compares what has happened since the previous one
            text.append(entry(compared.from() - 1, "expect", new JsonObject().put("recoveries", List.of())));
        }
        addInputs(text, transcript, new Span(compared.from(), compared.until() + 1));
        text.append("  - at: " + compared.until() + "s\n    expect:\n      notifications:");
        expected.forEach(one -> text.append("\n      - " + flow(one)));
        return text.append(expected.isEmpty() ? " []\n" : "\n").toString();
    }

    private static void addInputs(StringBuilder text, Transcript transcript, Span span) {
        transcript.inputs.stream()
                .filter(input -> span.contains(input.at()))
                .forEach(input -> text.append(entry(input.at(), input.action(), input.value())));
    }

    private static String entry(int at, String action, Object value) {
        StringBuilder entry = new StringBuilder("  - at: " + at + "s  # " + Span.clock(at) + "\n    " + action + ":");
        if (value instanceof String table) {
            return entry + " |\n" + table.indent(6);
        }
        if (value instanceof List<?> items) {
            items.forEach(item -> entry.append("\n    - ").append(flow(item)));
            return entry + "\n";
        }
        return entry + " " + flow(value) + "\n";
    }

    /** JSON is YAML; it reads better with blanks, and without the quotes around plain words. */
    private static String flow(Object value) {
        return Json.encode(value)
                .replace("\":", "\": ")
                .replace(",\"", ", \"")
                .replaceAll("\"([a-zA-Z][\\w-]*)\"", "$1");
    }
}
