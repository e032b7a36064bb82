package io.tocsin.night;

import java.time.ZoneId;
import java.util.List;
import java.util.Map;

/** Something that happens in a night. */
sealed interface Event {
    Span span();

    /**
     * Servers cannot be reached: one has died, or their switch.
     *
     * @param prometheus whether a Prometheus sends {@code InstanceDown} for them too
     */
    record Outage(Span span, List<String> nodes, boolean prometheus) implements Event {}

    /** A server refuses the connections to its exporter. */
    record LostExporter(Span span, String node, boolean prometheus) implements Event {}

    /** A value on the page of a server's exporter is bad. */
    sealed interface Gauge extends Event {
        String node();
    }

    /** A disk is above the limit of a warning, and from a time on above the critical one. */
    record FullDisk(Span span, String node, int criticalFrom) implements Gauge {}

    /**
     * Prometheus sends an alert.
     *
     * @param node null if it has no label {@code instance}
     */
    record Firing(Span span, String name, String node, Map<String, String> labels) implements Event {}

    /**
     * A gauge is above the {@linkplain SiteRules user's limit}.
     *
     * @param leaves whether its series leaves the page afterwards, where otherwise it falls
     */
    record Backlog(Span span, String node, boolean leaves) implements Gauge {}

    /**
     * An array lacks a disk, and is whole again afterwards.
     *
     * @param leavesAt when it leaves the exporter's page for the rest of the span; may be {@link Span#NEVER}
     */
    record DegradedRaid(Span span, String node, int leavesAt) implements Gauge {}

    /** A disk is above the limit of a warning, and will be full in about 200 minutes. */
    record FillingDisk(Span span, String node) implements Gauge {}

    /** A layer of a server is down, or its work fails. */
    record LayerFault(Span span, String node, Chains.Layer layer) implements Gauge {}

    /** All night, the exporter of a server has the label {@code depends_on}. */
    record DependsOn(Span span, String node, List<String> upstream) implements Event {}

    /** All night, each firing alert and each bad gauge is reported again every few seconds, whether or not it changes. */
    record SteadyScrapes(Span span, int every) implements Event {}

    /**
     * A row of the table of exceptions, which applies all night to all alerts of a type.
     *
     * @param limitMib null if the limit stays
     * @param hold in seconds; null if it stays
     */
    record RuleException(Span span, String type, Integer limitMib, Integer hold) implements Event {}

    record Silence(Span span, List<Match> matchers) implements Event {}

    record Takeover(Span span, String rota, String person) implements Event {}

    record Absence(Span span, String person) implements Event {}

    /** The Monday of the night is listed under {@code holidays}. */
    record Holiday(Span span) implements Event {}

    /** The rows and the maintenance window with some hours apply only on the days that a word names, such as {@code mon-fri}. */
    record Days(Span span, Span hours, String days) implements Event {}

    /** A rota has a second layer for the days that a word names, with its people in the opposite order. */
    record SecondLayer(Span span, String rota, String days) implements Event {}

    /** A person has a second contact method all night, which waits for some seconds. */
    record LaterCall(Span span, String person, int after) implements Event {}

    /**
     * A person has a contact method all night.
     *
     * @param after the seconds that it waits for an acknowledgement
     * @param every the seconds after which it is repeated; 0 for never
     */
    record ContactMethod(Span span, String receiver, int after, int every, boolean onlyCritical) implements Event {
        String person() {
            return Installation.person(receiver);
        }
    }

    /** A person wants only critical alerts. */
    record QuietHours(Span span, String person) implements Event {}

    /** A person lives in another time zone, and writes quiet hours by its clock. */
    record Abroad(Span span, String person, ZoneId zone) implements Event {}

    /** A contact method refuses what is sent to it. Tocsin learns that, and the end of it, only by trying. */
    record DeadMethod(Span span, String receiver) implements Event {}

    /**
     * A receiver carries out each request only after a while, and answers some with an error that is worth a retry.
     *
     * @param seconds the longest that a request takes
     * @param failing percent of the requests
     */
    record SlowReceiver(Span span, String receiver, int seconds, int failing) implements Event {}

    /** The label {@code team} of a server's exporter changes. */
    record Relabel(Span span, String node, String team) implements Event {}

    /** The table is edited and reloaded. */
    record Edit(Span span, List<Row> rows) implements Event {}

    /**
     * Saved files go into force.
     *
     * @param rows the table; null if it stays
     * @param renamed the receiver that the configuration {@linkplain Renames renames}; null if it stays
     */
    record Reload(Span span, List<Row> rows, String renamed) implements Event {}

    /** All night, timers fire up to a second late, and what is due when readings arrive is committed in one step with them. */
    record LateClock(Span span, int millis) implements Event {}

    /** All night, the {@link StepRules} stand beside the other rules. */
    record RulesAddSteps(Span span) implements Event {}

    /** The site has switched off the rule that pages the default rota at once, so only the escalation reaches it. */
    record RotaWaits(Span span) implements Event {}

    /** The default rules are those of an earlier release. */
    record ReleasedRules(Span span, String release) implements Event {}

    /**
     * The response of this second is to a message that a receiver has got about an alert, whatever its {@code choice} says. A kept
     * night so tells the same story when the product sends more messages or fewer.
     *
     * @param alert null for any
     */
    record Chosen(Span span, String receiver, String alert) implements Event {}

    /** The process is killed and starts again. */
    record Restart(Span span) implements Event {}

    /**
     * Somebody acknowledges the alert of a message that they have got.
     *
     * @param choice picks one of the messages that wait for an answer
     * @param lasts seconds until the acknowledgement expires; 0 for never
     */
    record Answer(Span span, int choice, int lasts) implements Event {}

    /**
     * Somebody presses a button in a message that they have got.
     *
     * @param silences whether it is the button that silences for two hours; otherwise it acknowledges
     * @param choice picks one of the messages that wait for an answer
     * @param late the seconds for which the press has been under way, as when ntfy has kept it
     */
    record Press(Span span, boolean silences, int choice, int late) implements Event {}

    /**
     * Somebody acknowledges an old message about a critical problem, whose alert has resolved since.
     *
     * @param choice picks one of those messages
     */
    record LateAnswer(Span span, int choice) implements Event {}

    /**
     * Somebody responds to a message about an outage.
     *
     * @param span how long a silence lasts
     * @param choice picks one of those messages
     */
    record OutageResponse(Span span, Kind kind, int choice) implements Event {
        enum Kind {
            ACKNOWLEDGE,
            /** With an account that is limited to the team of the first server. */
            ACKNOWLEDGE_FOR_A_TEAM,
            /** By its subject, as the button does; also after its end. */
            SILENCE,
            RESOLVE
        }
    }

    /**
     * Somebody who has acknowledged an alert has second thoughts.
     *
     * @param choice picks one of the acknowledgements, and the colleague
     * @param lasts the new duration in seconds; 0 for no limit
     */
    record HandBack(Span span, Kind kind, int choice, int lasts) implements Event {
        enum Kind {
            WITHDRAW,
            CHANGE_DURATION,
            PASS_ON
        }
    }
}
