package io.tocsin.report;

import io.tocsin.model.Alert;
import io.tocsin.model.Headline;
import io.tocsin.model.Limit;
import io.tocsin.model.Wire;
import io.tocsin.store.AlertSummary;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The answers of {@code GET /api/v1/problems} and {@code GET /api/v1/report}. Instants are in UTC. */
final class ReportJson {
    @Limit("consequences that are listed under a past problem")
    private static final int MOST_CONSEQUENCES = 50;

    @Limit("interruptions that a report lists")
    private static final int MOST_INTERRUPTIONS = 500;

    @Limit("types of alerts that a report lists")
    private static final int MOST_TYPES = 500;

    /** Of one interruption. */
    private static final int MOST_ALERTS = 3;

    private static final int MOST_PAGES = 20;

    private ReportJson() {}

    /** Reads a few alerts whole, by their ids; blocks. */
    interface AlertReader extends Function<Collection<String>, Map<String, Alert>> {}

    static JsonObject problems(Reports.Past past, List<Problem> matching, int offset, int limit, AlertReader reader) {
        int end = (int) Math.min((long) offset + limit, matching.size());
        List<Problem> page = matching.subList(Math.min(offset, end), end);
        Map<String, Alert> alerts = reader.apply(page.stream()
                .flatMap(problem -> problem.alerts().limit(MOST_CONSEQUENCES + 1L))
                .map(AlertSummary::id)
                .toList());
        Map<String, Set<String>> paged = paged(past.messages(), page);
        Function<AlertSummary, JsonObject> encode = one -> alert(one, alerts.get(one.id()))
                .put("verdict", wire(past.verdicts().get(one.id())));
        return head(past)
                .put("total", matching.size())
                .put(
                        "alerts",
                        matching.stream()
                                .mapToLong(one -> one.consequences().size() + 1L)
                                .sum())
                .put(
                        "problems",
                        array(page.stream()
                                .map(problem -> encode.apply(problem.alert())
                                        .put(
                                                "paged",
                                                array(paged.get(problem.alert().id()).stream()))
                                        .put(
                                                "consequence_count",
                                                problem.consequences().size())
                                        .put(
                                                "consequences",
                                                array(problem.consequences().stream()
                                                        .limit(MOST_CONSEQUENCES)
                                                        .map(encode))))))
                .put("next_offset", end < matching.size() ? Integer.valueOf(end) : null);
    }

    /** By the id of each problem's cause, who was paged about it or one of its consequences. */
    private static Map<String, Set<String>> paged(List<Page> messages, List<Problem> problems) {
        Map<String, Set<String>> byAlert = new HashMap<>();
        for (Problem problem : problems) {
            Set<String> shared = new TreeSet<>();
            problem.alerts().forEach(one -> byAlert.put(one.id(), shared));
        }
        for (Page page : messages) {
            for (String id : page.woke() ? page.message().alertIds() : List.<String>of()) {
                if (byAlert.containsKey(id)) {
                    byAlert.get(id).add(page.addressee());
                }
            }
        }
        return byAlert;
    }

    /** @param whole null if it has been deleted meanwhile */
    private static JsonObject alert(AlertSummary one, Alert whole) {
        return new JsonObject()
                .put("id", one.id())
                .put("cluster", one.key().cluster())
                .put("alert_type", one.key().alertType())
                .put("subject", one.key().subject())
                .put("node", one.node())
                .put("severity", one.severity().wire())
                .put("state", one.handling().state().wire())
                .put("title", whole == null ? one.key().alertType() : Headline.lasting(whole))
                .put("labels", new JsonObject(new TreeMap<String, Object>(whole == null ? Map.of() : whole.labels())))
                .put("fired_at", text(one.firedAt()))
                .put("resolved_at", text(one.resolvedAt()))
                .put(
                        "resolved_because",
                        whole == null || whole.resolution() == null
                                ? null
                                : whole.resolution().because())
                .put("acted_by", one.handling().actedBy())
                .put(
                        "acknowledged_for_teams_by",
                        array(Stream.ofNullable(whole)
                                .flatMap(alert -> alert.teamAcks().given().stream())
                                .map(given -> given.ack().by())
                                .distinct()))
                .put("silenced", one.isSilenced());
    }

    static JsonObject report(Report report, AlertReader reader) {
        List<Interruption> listed =
                report.interruptions().stream().limit(MOST_INTERRUPTIONS).toList();
        Map<String, Alert> alerts = reader.apply(listed.stream()
                .flatMap(one -> one.alertIds().stream().limit(MOST_ALERTS))
                .distinct()
                .toList());
        JsonObject totals = new JsonObject()
                .put("problems", report.past().problems().size())
                .put("silenced", report.silencedProblems())
                .put("alerts", report.alerts())
                .put("alert_types", report.noise().size())
                .put("messages", report.messages())
                .put("interruptions", report.interruptions().size())
                .put("at_night", report.atNight())
                .put("at_weekend", report.atWeekend());
        return head(report.past())
                .put("recorded_since", text(report.recordedSince()))
                .put("totals", totals)
                .put("people", array(report.people().stream().map(ReportJson::person)))
                .put("interruptions", array(listed.stream().map(one -> interruption(one, alerts))))
                .put(
                        "receivers",
                        array(report.receivers().entrySet().stream()
                                .map(one -> new JsonObject()
                                        .put("receiver", one.getKey())
                                        .put("messages", one.getValue().messages())
                                        .put("failed", one.getValue().failed()))))
                .put(
                        "fix_first",
                        report.fixFirst()
                                .map(type ->
                                        JsonObject.of("alert_type", type.alertType, "because", Report.evidence(type)))
                                .orElse(null))
                .put("noise", array(report.noise().stream().limit(MOST_TYPES).map(type -> noise(type, report))));
    }

    private static JsonObject head(Reports.Past past) {
        return new JsonObject()
                .put("since", text(past.period().from()))
                .put("until", text(past.period().until()))
                .put("time_zone", past.period().zone().getId())
                .put("complete_since", text(past.completeSince()))
                .put("cut_short", past.cutShort());
    }

    private static JsonObject person(PersonLoad load) {
        return new JsonObject()
                .put("name", load.name)
                .put("is_person", load.person)
                .put("hours_on_call", load.hoursOnCall())
                .put("interruptions", load.interruptions)
                .put("at_night", load.atNight)
                .put("at_weekend", load.atWeekend)
                .put("pages", load.pages)
                .put("messages", load.allMessages())
                .put("by_method", new JsonObject(new TreeMap<String, Object>(load.messages)));
    }

    private static JsonObject interruption(Interruption one, Map<String, Alert> alerts) {
        Page first = one.first();
        List<String> ids = one.alertIds();
        return new JsonObject()
                .put("name", first.addressee())
                .put("at", text(first.message().at()))
                .put(
                        "local_time",
                        DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                                first.localTime().truncatedTo(ChronoUnit.SECONDS)))
                .put("night", first.atNight())
                .put("weekend", first.atWeekend())
                .put("page_count", one.pages().size())
                .put(
                        "pages",
                        array(one.pages().stream()
                                .limit(MOST_PAGES)
                                .map(page -> new JsonObject()
                                        .put("at", text(page.message().at()))
                                        .put("method", page.method())
                                        .put("outcome", page.message().outcome().wire()))))
                .put("alert_count", ids.size())
                .put(
                        "alerts",
                        array(ids.stream()
                                .limit(MOST_ALERTS)
                                .map(alerts::get)
                                .filter(alert -> alert != null)
                                .map(alert -> JsonObject.of(
                                        "id",
                                        alert.id(),
                                        "alert_type",
                                        alert.alertType(),
                                        "title",
                                        Headline.lasting(alert)))));
    }

    private static JsonObject noise(TypeNoise type, Report report) {
        return new JsonObject()
                .put("alert_type", type.alertType)
                .put("fired", type.fired)
                .put("consequences", type.consequences)
                .put("silenced", type.silenced)
                .put("problems", type.problems)
                .put("paged", type.paged)
                .put("paged_at_night", type.pagedAtNight)
                .put("ended_by_itself", type.brief)
                .put("nobody_acted", type.nobodyActed)
                .put("marked_noise", type.markedNoise)
                .put("marked_real", type.markedReal)
                .put("needless", type.needless)
                .put("needless_paged", type.needlessPaged)
                .put("example_id", type.example)
                .put("external", report.foreignTypes().contains(type.alertType))
                .put("tune", report.tuneCommand(type));
    }

    private static JsonArray array(Stream<?> values) {
        return new JsonArray(values.toList());
    }

    private static String text(Instant at) {
        return at == null ? null : at.toString();
    }

    private static String wire(Wire constant) {
        return constant == null ? null : constant.wire();
    }
}
