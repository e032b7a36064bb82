package io.tocsin.monitor.paging;

import io.tocsin.evaluate.routes.EscalationStep;
import io.tocsin.monitor.paging.AlertFacts.Link;
import io.tocsin.monitor.paging.AlertFacts.Row;
import io.tocsin.monitor.paging.Message.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A fault that is put around the pager, to show that a judge can fail. */
enum Mutant {
    NONE(null),
    /** The steps of a consequence come two minutes late, as by the clock of a later cause. */
    CONSEQUENCES_LAG(Judges.Promise.NOTHING_IS_LATE),
    /** One page pays for any number of steps in five minutes. */
    SHARES_TWICE(Judges.Promise.NOTHING_IS_LATE),
    /** A cause pages for all its consequences, also for those with other routes. */
    CAUSE_HIDES(Judges.Promise.ITS_ROUTE_HEARS_OF_IT),
    /** A response covers whatever is there now. */
    COVERS_THE_INCIDENT(Judges.Promise.RESPONSE_COVERS_WHAT_WAS_SHOWN),
    NEVER_RELEASES(Judges.Promise.FAULT_OUTLASTS_NO_RESOLUTION),
    RESOLVES_WITH_THE_TITLE(Judges.Promise.FAULT_OUTLASTS_NO_RESOLUTION),
    /** A restart loses what was stored. */
    FORGETS_THE_LEDGER(Judges.Promise.NO_PAGE_IS_NEEDLESS),
    /** An incident whose alerts have all rung anew is not resolved. */
    LEAVES_INCIDENTS(Judges.Promise.EVERY_PAGE_ENDS);

    final Judges.Promise breaks;

    Mutant(Judges.Promise breaks) {
        this.breaks = breaks;
    }

    /** What the pager is told of an alert, given the keys of all that are there. */
    AlertFacts told(AlertFacts facts, Set<String> present) {
        boolean hasCause = facts.links().stream().map(Link::cause).anyMatch(present::contains);
        List<Row> rows = facts.rows();
        List<Link> links = facts.links();
        if (this == CAUSE_HIDES && hasCause) {
            rows = List.of();
        } else if (this == CONSEQUENCES_LAG && hasCause) {
            rows = rows.stream().map(Mutant::twoMinutesLater).toList();
        } else if (this == NEVER_RELEASES) {
            links = links.stream()
                    .map(link -> new Link(link.cause(), link.certainty(), Duration.ofDays(1), true))
                    .toList();
        }
        return new AlertFacts(
                facts.severity(),
                facts.coming(),
                facts.state(),
                facts.muted(),
                rows,
                facts.people(),
                links,
                facts.drain(),
                facts.group());
    }

    private static Row twoMinutesLater(Row row) {
        List<EscalationStep> steps = row.steps().stream()
                .map(step -> new EscalationStep(step.to(), step.after().plusMinutes(2), step.every()))
                .toList();
        return new Row(row.names(), steps, row.delay(), row.opened(), row.fallback());
    }

    /** The message to which the pager takes somebody to have responded. */
    Message pressed(Message read, Map<String, Moment.Fact> facts) {
        Map<String, Rank> names = new HashMap<>(read.names());
        if (this == COVERS_THE_INCIDENT) {
            facts.keySet().forEach(key -> names.put(key, Rank.CRITICAL));
        }
        return new Message(
                read.at(),
                read.page(),
                read.kind(),
                read.occasion(),
                read.title(),
                names,
                read.headings(),
                read.failing());
    }

    /** What arrives of the messages that the pager has decided on. */
    List<Message> delivered(List<Message> decided, List<Message> earlier) {
        return decided.stream()
                .filter(message -> !drops(message, earlier))
                .map(one -> this == RESOLVES_WITH_THE_TITLE && one.kind() == Kind.PARTLY_RESOLVED
                        ? new Message(
                                one.at(),
                                one.page(),
                                Kind.RESOLVED,
                                one.occasion(),
                                one.title(),
                                one.names(),
                                one.headings(),
                                one.failing())
                        : one)
                .toList();
    }

    private boolean drops(Message message, List<Message> earlier) {
        return switch (this) {
            case LEAVES_INCIDENTS ->
                message.kind() == Kind.RESOLVED && message.names().isEmpty();
            case SHARES_TWICE ->
                message.kind() == Kind.RING
                        && earlier.stream()
                                .anyMatch(one -> one.page()
                                                .receiver()
                                                .equals(message.page().receiver())
                                        && one.names().equals(message.names())
                                        && Moment.second(one) >= Moment.second(message) - 300);
            default -> false;
        };
    }
}
