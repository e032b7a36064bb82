package io.tocsin.night;

import io.tocsin.model.Alert;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Incident;
import io.tocsin.model.Suppression;
import io.tocsin.night.Transcript.Message;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A transcript as lines without ids, so that {@code diff} can compare what two builds make of a night. */
final class TranscriptText {
    private record Line(int at, String text) {}

    private TranscriptText() {}

    /** What people did and what receivers got. */
    static String of(Transcript played) {
        return text(Stream.concat(actions(played), messages(played)));
    }

    /** The same with each change of an alert. */
    static String withAlerts(Transcript played) {
        Stream<Line> changes = played.alerts.values().stream()
                .flatMap(alert -> alert.revisions.stream()
                        .map(one -> new Line(
                                one.at(),
                                "  (" + alert + " " + one.change().wire() + state(played, one.alert()) + ")")));
        return text(Stream.of(actions(played), changes, messages(played)).flatMap(some -> some));
    }

    private static String state(Transcript played, Alert alert) {
        Suppression by = alert.suppression();
        return ", " + alert.severity().wire()
                + (by == null ? "" : ", " + by.kind() + part(" of ", played.alerts.get(by.id())));
    }

    private static String text(Stream<Line> lines) {
        return lines.sorted(Comparator.comparing(Line::at))
                .map(line -> "%tT %s\n".formatted(Span.clock(line.at), line.text))
                .collect(Collectors.joining());
    }

    private static Stream<Line> actions(Transcript played) {
        return Stream.concat(
                played.inputs.stream()
                        .filter(one -> !one.action().equals("send"))
                        .map(one -> new Line(
                                one.at(),
                                "> " + one.action() + (one.value() instanceof JsonObject fields ? " " + fields : ""))),
                played.guardReleases.stream().map(at -> new Line(at, "> the guard acts")));
    }

    private static Stream<Line> messages(Transcript played) {
        Map<String, List<String>> incidents = new HashMap<>();
        List<Line> lines = new ArrayList<>();
        for (Message one : played.messages) {
            List<String> known = incidents.computeIfAbsent(one.receiver(), any -> new ArrayList<>());
            if (!known.contains(one.thread())) {
                known.add(one.thread());
            }
            String incident =
                    Installation.isPager(one.receiver()) ? ", incident " + (known.indexOf(one.thread()) + 1) : "";
            lines.add(new Line(one.at(), words(one) + incident));
        }
        played.refusals.forEach(one -> lines.add(new Line(one.at(), words(one) + ", refused")));
        return lines.stream().sorted(Comparator.comparing(line -> line.text.split(":")[0]));
    }

    private static String words(Message one) {
        Alert sent = one.sent().alert();
        Incident incident = Incident.of(sent);
        return one.receiver() + ": " + one.change().wire() + " " + one.alert() + ", "
                + sent.severity().wire()
                + part(", ", one.sent().reason())
                + (one.shown() ? "" : ", not shown")
                + (incident.consequences().isEmpty() ? "" : ", names " + incident.consequences())
                + (incident.more() == 0 ? "" : " and " + incident.more() + " more")
                + part(", says ", GroupLink.of(sent).afterword());
    }

    private static String part(String before, Object value) {
        return value == null ? "" : before + value;
    }
}
