package io.tocsin.api.answer;

import io.tocsin.bus.Failure;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.NotifiedAlert;
import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.tocsin.notify.Digest;
import io.tocsin.notify.NamedAlerts;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Carries out a press on a message about several alerts. Each alert of its {@link DigestScope} gets the command and the audit entry of a
 * single press, so teams, durations and returns count as they do there. A press can be repeated. For the event loop of the API.
 */
public final class DigestAnswers {
    /** So many commands are under way at a time, so that they share commits and leave room for others. */
    private static final int AT_ONCE = 50;

    /** People can respond while the store is unavailable. */
    private static final long STORE_TIMEOUT_MS = 3_000;

    private static final int NAMED_IN_NOTICE = 3;
    private static final int TITLE_IN_NOTICE = 100;

    private final Answers answers;
    private final Queries queries;
    private final Function<List<String>, Future<List<StoredAlert>>> stored;
    private final Supplier<Instant> now;

    /**
     * For one member.
     *
     * @param stored reads the alerts with some ids, as far as they are stored
     */
    public DigestAnswers(
            Answers answers,
            Queries queries,
            Function<List<String>, Future<List<StoredAlert>>> stored,
            Supplier<Instant> now) {
        this.answers = answers;
        this.queries = queries;
        this.stored = stored;
        this.now = now;
    }

    /**
     * The present state of the alerts of a message.
     *
     * @param unanswered the ids of the named alerts that may be open although no member has reported them, as during a failover.
     *     Their groups are missing from the scope
     * @param unknown those of them that are missing from it themselves, as the store is unavailable too
     */
    public record State(DigestScope scope, Set<String> unanswered, Set<String> unknown) {}

    /**
     * What a press has done.
     *
     * @param before the state that it has met
     * @param acknowledged how many alerts it has acknowledged
     * @param complete whether it has reached all alerts; if not, it should be repeated
     */
    public record Result(State before, String by, int acknowledged, boolean complete) {
        /** What the person is told, without what is left. */
        public String notice() {
            String done = by + " has acknowledged " + alerts(acknowledged) + ".";
            if (!complete) {
                return (acknowledged == 0 ? "" : done + " ")
                        + "Tocsin could not reach all alerts of this message. Try again; repeating is safe.";
            }
            return acknowledged == 0 ? "Nothing was changed: no alert of this message waits for you any more." : done;
        }

        /** The same with the most urgent alerts that are left, for a place that shows no list. */
        public String noticeWithRest() {
            List<DigestScope.Left> left = before.scope.left();
            if (left.isEmpty()) {
                return notice();
            }
            int more = left.size() - NAMED_IN_NOTICE;
            return notice() + " Not acknowledged: "
                    + left.stream()
                            .limit(NAMED_IN_NOTICE)
                            .map(one -> Text.cut(one.alert().title(), TITLE_IN_NOTICE) + " (" + one.why() + ")")
                            .collect(Collectors.joining("; "))
                    + (more > 0 ? "; and " + Digest.number(more) + " more." : ".");
        }
    }

    /** {@code 1 alert}, {@code 300 alerts}. */
    static String alerts(int count) {
        return Digest.number(count) + (count == 1 ? " alert" : " alerts");
    }

    /** Never fails. */
    public Future<State> read(NamedAlerts message) {
        List<String> ids = List.copyOf(message.severities().keySet());
        return stored.apply(ids)
                .timeout(STORE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .map(Optional::of)
                .otherwise(Optional.empty())
                .compose(lives -> {
                    List<String> types = lives.orElse(List.of()).stream()
                            .map(life -> life.alert().alertType())
                            .toList();
                    return queries.ask(Query.notified(message.receiver(), ids, types))
                            .otherwise(new JsonArray())
                            .map(open -> state(message, open, lives));
                });
    }

    /** @param lives the named alerts as they are stored; empty if the store is unavailable */
    private State state(NamedAlerts message, JsonArray open, Optional<List<StoredAlert>> lives) {
        List<NotifiedAlert> present = new ArrayList<>();
        present.addAll(JsonBinder.listFromJson(open, NotifiedAlert.class));
        Set<String> unreported = new HashSet<>(message.severities().keySet());
        present.forEach(alert -> unreported.remove(alert.namedAs()));
        Set<String> unanswered = lives.isEmpty() ? unreported : new HashSet<>();
        List<NotifiedAlert> ended = new ArrayList<>();
        for (StoredAlert life : lives.orElse(List.of())) {
            String id = life.alert().id();
            // only an open alert has routes, so one that has resolved stands for no group of a group_by
            NotifiedAlert alert = NotifiedAlert.of(life, message.receiver(), id, "", Duration.ZERO);
            if (unreported.contains(id) && (life.alert().open() || life.awaitsReturn(now.get()))) {
                present.add(alert);
                if (life.alert().open()) {
                    unanswered.add(id);
                }
            } else if (!life.alert().open()) {
                ended.add(alert);
            }
        }
        return new State(DigestScope.of(message, present, ended), unanswered, lives.isEmpty() ? unreported : Set.of());
    }

    /**
     * Acknowledges the alerts of a message. Never fails.
     *
     * @param response an acknowledgement, with or without a duration
     */
    public Future<Result> acknowledge(NamedAlerts message, LinkResponse response, Responder by) {
        return read(message).compose(state -> acknowledge(state, response, by));
    }

    /** The same for a state that was just read. */
    Future<Result> acknowledge(State state, LinkResponse response, Responder by) {
        Press press = new Press(response, by, state);
        Future<?> done = Future.succeededFuture();
        for (int from = 0; from < press.ids.size(); from += AT_ONCE) {
            List<String> some = press.ids.subList(from, Math.min(from + AT_ONCE, press.ids.size()));
            done = done.transform(
                    any -> Future.join(some.stream().map(press::give).toList()));
        }
        return done.transform(any -> Future.succeededFuture(
                new Result(state, by.name(), press.acknowledged, !press.failed && press.unanswered.isEmpty())));
    }

    /** The progress of one press. */
    private final class Press {
        private final LinkResponse response;
        private final Responder by;
        private final List<String> ids = new ArrayList<>();
        private final Set<String> unanswered;
        private int acknowledged;
        private boolean failed;

        Press(LinkResponse response, Responder by, State state) {
            this.response = response;
            this.by = by;
            this.unanswered = new HashSet<>(state.unanswered);
            state.scope.waiting().forEach(alert -> ids.add(alert.id()));
            ids.addAll(state.unknown);
        }

        Future<?> give(String id) {
            return answers.give(response, id, by).andThen(done -> {
                if (done.succeeded()) {
                    acknowledged += by.name().equals(done.result().getString("acknowledged_by")) ? 1 : 0;
                } else if (Refusals.code(done.cause()) == Failure.CONFLICT
                        || Refusals.code(done.cause()) == Failure.NOT_FOUND) {
                    unanswered.remove(id); // it is over, which is why no member has reported it
                } else {
                    failed = true;
                }
            });
        }
    }
}
