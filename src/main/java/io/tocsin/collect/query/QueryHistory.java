package io.tocsin.collect.query;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a query, or a server, has reported and has yet to end: its series, each with the number of answers that lacked it, and its
 * alerts. An ended series or alert stays until its cluster is known to have heard of the end. Does no I/O.
 */
final class QueryHistory {
    /** A series has ended when so many successful answers in a row lack it. */
    static final int ANSWERS_UNTIL_ENDED = 3;

    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private final Map<ResultSeries, Integer> missed = new HashMap<>();

    /** Whether each alert is still raised. */
    private final Map<QueryAlert, Boolean> alerts = new HashMap<>();

    private String matched;

    /**
     * The stored form.
     *
     * @param server decides which member ends what a removed query has left
     * @param matched identifies the expression that has had a result; null if none has
     */
    record Stored(String server, String matched, Set<Missed> series, Set<QueryAlert> alerts) {
        Stored {
            series = Set.copyOf(series);
            alerts = Set.copyOf(alerts);
        }

        static Stored decode(String document) throws JsonProcessingException {
            return JSON.readValue(document, Stored.class);
        }

        String encode() throws JsonProcessingException {
            return JSON.writeValueAsString(this);
        }
    }

    /** A series, and how many answers in a row have lacked it. */
    record Missed(ResultSeries series, int answers) {}

    /** Adds what an earlier process or another member has stored; what is known here is newer. */
    void restore(Stored stored) {
        matched = matched == null ? stored.matched() : matched;
        stored.series().forEach(one -> missed.putIfAbsent(one.series(), one.answers()));
        stored.alerts().forEach(alert -> alerts.putIfAbsent(alert, true));
    }

    /** What to store; null if there is nothing. */
    Stored stored(String server) {
        if (matched == null && missed.isEmpty() && alerts.isEmpty()) {
            return null;
        }
        Set<Missed> series = new HashSet<>();
        missed.forEach((one, answers) -> series.add(new Missed(one, answers)));
        return new Stored(server, matched, series, alerts.keySet());
    }

    /** Notes that an expression has had a result. */
    void matched(String expression) {
        matched = expression;
    }

    boolean hasMatched(String expression) {
        return expression.equals(matched);
    }

    /** Takes the series of a whole answer, which counts against those that it lacks. */
    void answered(Set<ResultSeries> present) {
        missed.replaceAll((series, answers) -> Math.min(ANSWERS_UNTIL_ENDED, answers + 1));
        present.forEach(series -> missed.put(series, 0));
    }

    /** How many series have not ended. */
    long liveSeries() {
        return missed.values().stream()
                .filter(answers -> answers < ANSWERS_UNTIL_ENDED)
                .count();
    }

    /** Sets the alerts that are raised; all others have ended. */
    void raise(Set<QueryAlert> raised) {
        alerts.replaceAll((alert, before) -> false);
        raised.forEach(alert -> alerts.put(alert, true));
    }

    boolean hasRaisedAlert() {
        return alerts.containsValue(true);
    }

    boolean hasRaised(String type) {
        return alerts.keySet().stream().anyMatch(alert -> alert.type().equals(type) && alerts.get(alert));
    }

    /** Ends all series and alerts. */
    void endAll() {
        matched = null;
        missed.replaceAll((series, answers) -> ANSWERS_UNTIL_ENDED);
        raise(Set.of());
    }

    List<ResultSeries> endedSeries() {
        return missed.keySet().stream()
                .filter(series -> missed.get(series) >= ANSWERS_UNTIL_ENDED)
                .toList();
    }

    List<QueryAlert> endedAlerts() {
        return alerts.keySet().stream().filter(alert -> !alerts.get(alert)).toList();
    }

    /** Forgets what the clusters know to have ended, unless it has begun again meanwhile. */
    void forget(List<ResultSeries> series, List<QueryAlert> ended) {
        series.forEach(one -> missed.remove(one, ANSWERS_UNTIL_ENDED));
        ended.forEach(alert -> alerts.remove(alert, false));
    }
}
