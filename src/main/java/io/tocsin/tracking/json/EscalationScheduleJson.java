package io.tocsin.tracking.json;

import io.tocsin.bus.Choices;
import io.tocsin.bus.Fields;
import io.tocsin.bus.Times;
import io.tocsin.model.Ack;
import io.tocsin.model.Severity;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.Episode;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.RoutingRowEnds;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The stored form of an alert's {@link EscalationSchedule}, affected teams and {@link Episode}. Alerts of earlier releases may lack each. */
final class EscalationScheduleJson {
    private static final Choices<Severity> SEVERITY = Choices.of(Severity.values());

    private EscalationScheduleJson() {}

    /** Adds them to the stored form of the tracking, unless there is nothing to say. */
    static void write(LifecycleState tracking, JsonObject json) {
        if (!tracking.schedule().equals(EscalationSchedule.NONE)) {
            json.put("schedule", json(tracking.schedule()));
        }
        if (!tracking.affected().isEmpty()) {
            json.put(
                    "affected",
                    new JsonArray(tracking.affected().stream()
                            .map(EscalationScheduleJson::json)
                            .toList()));
        }
        if (tracking.episode() != null) {
            json.put("episode", json(tracking.episode()));
        }
    }

    private static JsonObject json(Episode episode) {
        JsonObject json = new JsonObject()
                .put("first_id", episode.firstId())
                .put("earlier_incident", episode.earlierIncident())
                .put("repeats", episode.repeats())
                .put("resumed_at", Times.text(episode.resumedAt()));
        Episode.Interruption kept = episode.interruption();
        return kept == null
                ? json
                : json.put("interrupted_at", Times.text(kept.at()))
                        .put("level", kept.level())
                        .put("level_since", Times.text(kept.levelSince()))
                        .put("schedule", json(kept.schedule()))
                        .put("escalated_to", sorted(kept.escalatedTo()))
                        .put("waiting", PagingStateJson.json(kept.waiting()));
    }

    private static JsonObject json(EscalationSchedule schedule) {
        JsonArray rows = new JsonArray();
        schedule.rows()
                .forEach(row -> rows.add(new JsonObject()
                        .put("key", row.key())
                        .put("names", sorted(row.names()))
                        .put("since", Times.text(row.since()))
                        .put("done_ms", row.doneMillis())
                        .put("spared", sorted(row.spared()))
                        .put("waits", row.waits())));
        JsonObject json = new JsonObject()
                .put("origin", Times.text(schedule.origin()))
                .put("rows", rows)
                .put("escalated", json(schedule.escalated()))
                .put("left", json(schedule.left()))
                .put("ladder_behind", schedule.ladder().behind())
                .put("ladder_since", Times.text(schedule.ladder().since()));
        if (schedule.ends().last() != null) {
            json.put("row_ended_at", Times.text(schedule.ends().last()))
                    .put("steps_ended_at", Times.text(schedule.ends().lastWithSteps()));
        }
        EscalationSchedule.Rise rise = schedule.rise();
        return rise == null ? json : json.put("risen_from", rise.from().wire()).put("risen_at", Times.text(rise.at()));
    }

    private static JsonObject json(AffectedTeam team) {
        JsonObject json = new JsonObject()
                .put("key", team.key())
                .put("consequence", team.route().consequenceId())
                .put("severity", team.route().severity().wire())
                .put("receivers", sorted(team.route().receivers()))
                .put("step_names", sorted(team.route().stepNames()))
                .put("running", team.running())
                .put("level", team.level())
                .put("level_since", Times.text(team.levelSince()))
                .put("schedule", json(team.schedule()))
                .put("acked_from", sorted(team.ackedFrom()));
        if (team.interruptedAt() != null) {
            json.put("interrupted_at", Times.text(team.interruptedAt()));
        }
        Ack ack = team.ack();
        return ack == null
                ? json
                : json.put(
                        "ack",
                        new JsonObject()
                                .put("at", Times.text(ack.at()))
                                .put("by", ack.by())
                                .put("message", ack.message())
                                .put("expires_at", Times.text(ack.expiresAt()))
                                .put("auto", ack.auto())
                                .put("via", ack.via()));
    }

    private static JsonObject json(Map<String, Instant> times) {
        JsonObject json = new JsonObject();
        new TreeMap<>(times).forEach((name, at) -> json.put(name, Times.text(at)));
        return json;
    }

    private static List<String> sorted(Set<String> names) {
        return List.copyOf(new TreeSet<>(names));
    }

    /** The schedule in the stored form of a tracking or a team. */
    static EscalationSchedule schedule(Fields owner) {
        if (owner.get("schedule") == null) {
            return EscalationSchedule.NONE;
        }
        Fields f = owner.object("schedule");
        List<EscalationSchedule.Row> rows = f.objects("rows").stream()
                .map(row -> new EscalationSchedule.Row(
                        row.text("key"),
                        Set.copyOf(row.names("names")),
                        row.time("since"),
                        ((Number) row.get("done_ms")).longValue(),
                        Set.copyOf(row.names("spared")),
                        row.flag("waits")))
                .toList();
        return new EscalationSchedule(
                f.time("origin"),
                rows,
                times(f, "escalated"),
                times(f, "left"),
                new EscalationSchedule.Ladder(f.required("ladder_behind").intValue(), f.time("ladder_since")),
                f.get("risen_at") == null
                        ? null
                        : new EscalationSchedule.Rise(f.choice("risen_from", SEVERITY), f.time("risen_at")),
                new RoutingRowEnds(f.time("row_ended_at"), f.time("steps_ended_at")));
    }

    /** The teams in the stored form of a tracking. */
    static List<AffectedTeam> affected(Fields tracking) {
        return tracking.get("affected") == null
                ? List.of()
                : tracking.objects("affected").stream()
                        .map(EscalationScheduleJson::team)
                        .toList();
    }

    private static AffectedTeam team(Fields f) {
        return new AffectedTeam(
                f.text("key"),
                new AffectedTeam.TeamRoute(
                        f.text("consequence"),
                        f.choice("severity", SEVERITY),
                        Set.copyOf(f.names("receivers")),
                        Set.copyOf(f.names("step_names"))),
                f.flag("running"),
                f.required("level").intValue(),
                f.time("level_since"),
                schedule(f),
                f.get("ack") == null ? null : ack(f.object("ack")),
                Set.copyOf(f.names("acked_from")),
                f.time("interrupted_at"));
    }

    /** The episode in the stored form of a tracking; null if it has none. */
    static Episode episode(Fields tracking) {
        if (tracking.get("episode") == null) {
            return null;
        }
        Fields f = tracking.object("episode");
        Episode.Interruption kept = f.get("interrupted_at") == null
                ? null
                : new Episode.Interruption(
                        f.time("interrupted_at"),
                        f.required("level").intValue(),
                        f.time("level_since"),
                        schedule(f),
                        Set.copyOf(f.names("escalated_to")),
                        PagingStateJson.waiting(f));
        return new Episode(
                f.text("first_id"), f.text("earlier_incident"), f.flag("repeats"), f.time("resumed_at"), kept);
    }

    private static Ack ack(Fields f) {
        return new Ack(
                f.time("at"), f.text("by"), f.text("message"), f.time("expires_at"), f.flag("auto"), f.text("via"));
    }

    private static Map<String, Instant> times(Fields owner, String field) {
        Map<String, Instant> times = new HashMap<>();
        ((Map<?, ?>) owner.get(field)).forEach((name, at) -> times.put((String) name, Instant.parse((String) at)));
        return times;
    }
}
