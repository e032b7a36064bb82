package io.tocsin.cli.rules.draft;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.tocsin.model.Alert;
import io.tocsin.model.Limit;
import io.tocsin.model.Severity;
import io.tocsin.replay.ReplayedAlert;
import io.tocsin.tracking.StoredFinding;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The answer of {@code try}, which is also its JSON. Texts are as users and senders have written them.
 *
 * @param from the beginning of the readings that it reports on; null if there were only the newest ones
 * @param to their end; null if the draft needs none
 * @param comparison null unless the draft replaces a file or has exceptions
 * @param routes for the open or described alerts, if the draft routes or escalates
 * @param warnings in the form of {@code check}
 * @param notes what limits the answer
 */
record Report(
        Instant from,
        Instant to,
        List<Rule> rules,
        Comparison comparison,
        List<Routed> routes,
        List<String> warnings,
        List<String> notes) {
    @Limit("alerts, changes or facts in a list of try -o json")
    static final int MAX_LISTED = 1000;

    /**
     * One rule or row.
     *
     * @param name null for a bare pattern
     * @param reasons why it finds nothing, or less than it seems to
     * @param alerts null if it raises none by its nature
     * @param facts those that match a bare pattern, or that the rule concludes
     * @param omitted how many more alerts or facts there are
     */
    record Rule(
            String name,
            String place,
            List<Element> patterns,
            List<String> reasons,
            List<Raised> alerts,
            List<Map<String, Object>> facts,
            int omitted) {}

    /** A pattern with the number of its facts at the end of the period. */
    record Element(String text, int facts, String says, List<Constraint> constraints) {}

    /** A constraint with the number of facts that pass it and all before it. */
    record Constraint(String text, int matches, String says) {}

    /**
     * An alert that would exist.
     *
     * @param state {@code firing}, {@code pending} or {@code resolved}
     * @param since when it fired, or began if it is pending
     * @param until when it resolved, or will fire if it is pending; null if it is firing
     * @param keptBy the series by which {@code staysWhile} or {@code clear} holds it, if nothing else does
     * @param notifies null beyond the first few alerts
     */
    record Raised(
            String state,
            About alert,
            Instant since,
            Instant until,
            String keptBy,
            @JsonIgnore Sparklines.Bars bars,
            List<Notice> notifies) {
        /** The means of its series in equal parts of the period, with null for a part without readings. */
        @JsonProperty
        List<Double> values() {
            return bars.means();
        }
    }

    /** What tells an alert from others, and what it says. */
    record About(String cluster, String alertType, String subject, String node, String severity, String message) {
        static About of(Alert alert) {
            return of(alert, alert.severity(), alert.message());
        }

        static About of(ReplayedAlert alert) {
            return of(
                    alert.last(),
                    alert.worst(),
                    alert.reasons().stream()
                            .filter(one -> one.severity() == alert.worst())
                            .map(StoredFinding::message)
                            .findFirst()
                            .orElse(alert.last().message()));
        }

        private static About of(Alert alert, Severity severity, String message) {
            return new About(
                    alert.cluster(), alert.alertType(), alert.subject(), alert.node(), severity.wire(), message);
        }
    }

    /**
     * Who is notified at one time after an alert has fired.
     *
     * @param every null unless it is repeated
     * @param unreached the names that lead to nobody, each with the reason
     * @param suppressed why nothing is sent; null if something is
     */
    record Notice(String after, String every, List<String> to, List<String> unreached, String suppressed) {}

    /** @param before without the draft; null if that is not known */
    record Routed(About alert, List<Notice> notifies, List<Notice> before) {}

    /** @param replaces the file of the site; null if the draft only adds exceptions */
    record Comparison(String replaces, List<Changed> changes, long omitted, long unchanged) {}

    /** @param how in the words of {@code replay}, such as {@code gone} or {@code later} */
    record Changed(List<String> how, About alert, Instant firedAt) {}

    JsonNode json() {
        return new ObjectMapper()
                .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                .registerModule(new SimpleModule().addSerializer(Instant.class, ToStringSerializer.instance))
                .valueToTree(this);
    }
}
