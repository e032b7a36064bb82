package io.tocsin.monitor.paging;

import io.tocsin.model.Severity;
import io.tocsin.monitor.paging.AlertFacts.State;
import io.tocsin.monitor.paging.Message.Kind;
import io.tocsin.monitor.paging.Moment.Answer;
import io.tocsin.monitor.paging.Moment.Fact;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Plays a history to a pager, every 30 seconds. Seventeen minutes after the last event, everything is repaired. */
final class Play {
    static final int TICK = 30;
    private static final Set<Kind> WITH_BUTTON = Set.of(Kind.RING, Kind.TRIGGER, Kind.QUIET, Kind.PARTLY_RESOLVED);

    private final History history;
    private final Mutant mutant;
    private Pager pager = new Pager(SiteRow::keepsIncidents);

    /** The second from which each alert is open. */
    private final Map<String, Integer> firing = new LinkedHashMap<>();

    /** The words such as {@code calm:db} that are in force. */
    private final Set<String> switches = new HashSet<>();

    private final List<Message> sent = new ArrayList<>();
    private final List<Response> responses = new ArrayList<>();
    private final List<Answer> answers = new ArrayList<>();
    private int downUntil = -1;

    private Play(History history, Mutant mutant) {
        this.history = history;
        this.mutant = mutant;
    }

    static List<Moment> of(History history, Mutant mutant) {
        Play play = new Play(history, mutant);
        List<Moment> moments = new ArrayList<>();
        int end = history.events().getLast().at() + 1020;
        for (int at = 0; at <= end + TICK; at += TICK) {
            for (History.Event event : history.events()) {
                if (event.at() == at) {
                    play.act(event.word(), at);
                }
            }
            if (at > play.downUntil) {
                moments.add(play.decide(at, at < end ? play.facts(at) : Map.of()));
            }
        }
        return moments;
    }

    private void act(String word, int at) {
        String subject = word.substring(word.indexOf(':') + 1);
        switch (word.split(":")[0]) {
            case "ack" -> respond(buttons(subject).reversed(), at, Integer.MAX_VALUE);
            case "old" -> respond(buttons(subject), at, Integer.MAX_VALUE);
            case "brief" -> respond(buttons(subject).reversed(), at, at + 180);
            case "undo" -> undo(at);
            case "restart" -> {
                downUntil = at + TICK;
                pager = mutant == Mutant.FORGETS_THE_LEDGER ? new Pager(SiteRow::keepsIncidents) : pager;
            }
            case "rise", "calm", "mute", "edit" -> {
                if (word.startsWith("rise") && firing.putIfAbsent(subject, at) == null || !switches.remove(word)) {
                    switches.add(word);
                }
            }
            default -> toggle(word, at);
        }
    }

    private void toggle(String word, int at) {
        for (String key : word.replace("~", "").split("\\+")) {
            if (firing.putIfAbsent(key, word.startsWith("~") ? at + 60 : at) != null && !word.contains("+")) {
                firing.remove(key);
                switches.removeAll(Set.of("calm:" + key, "rise:" + key));
            }
        }
    }

    private List<Message> buttons(String receiver) {
        return sent.stream()
                .filter(message -> message.page().receiver().equals(receiver) && WITH_BUTTON.contains(message.kind()))
                .sorted(Comparator.comparing(Message::at).thenComparing(Message::title))
                .toList();
    }

    private void respond(List<Message> messages, int at, int until) {
        if (!messages.isEmpty() && (downUntil < 0 || at > downUntil + TICK)) {
            Message pressed = mutant.pressed(messages.getFirst(), facts(at));
            Response response = new Response(
                    pressed,
                    "person-" + answers.size(),
                    Instant.ofEpochSecond(at),
                    Instant.ofEpochSecond(until),
                    _ -> false,
                    _ -> true);
            answers.add(new Answer(answers.size(), messages.getFirst(), until));
            responses.add(response);
            pager.respond(response);
        }
    }

    private void undo(int at) {
        if (!answers.isEmpty()) {
            Answer last = answers.removeLast();
            int earliest = (int) responses.getLast().at().getEpochSecond() + TICK;
            answers.add(new Answer(last.number(), last.message(), Math.min(last.until(), Math.max(at, earliest))));
        }
    }

    private Map<String, Fact> facts(int at) {
        Map<String, Fact> facts = new LinkedHashMap<>();
        firing.forEach((key, since) -> {
            History.Problem problem = history.site().get(key);
            State whenOpen = switches.contains("calm:" + key) ? State.CALM : State.FAILING;
            facts.put(
                    key,
                    new Fact(
                            switches.contains("rise:" + key) ? Severity.WARNING : Severity.CRITICAL,
                            at < since ? State.PENDING : whenOpen,
                            switches.contains("mute:" + key),
                            switches.contains("edit:" + key) ? List.of(SiteRow.SHOP, SiteRow.DAY) : problem.rows(),
                            problem.links(),
                            problem.group()));
        });
        return facts;
    }

    private Moment decide(int at, Map<String, Fact> facts) {
        Instant now = Instant.ofEpochSecond(at);
        for (Answer answer : answers) {
            Response response = responses.get(answer.number());
            if (answer.until() <= at && response.until().getEpochSecond() > answer.until()) {
                pager.withdraw(response, Set.of(), now);
            }
        }
        history.site().keySet().stream().filter(key -> !facts.containsKey(key)).forEach(key -> pager.remove(key, now));
        facts.forEach((key, fact) -> pager.put(key, mutant.told(fact.at(at), facts.keySet())));
        List<Message> messages = new ArrayList<>(mutant.delivered(pager.decide(now), sent));
        for (int round = 0; pager.nextDue().filter(due -> !due.isAfter(now)).isPresent(); round++) {
            if (round == 10) {
                throw new IllegalStateException("the pager does not come to rest at " + at + " in " + history);
            }
            messages.addAll(mutant.delivered(pager.decide(now), sent));
        }
        sent.addAll(messages);
        Map<String, Answer> covers = new HashMap<>();
        for (String key : history.site().keySet()) {
            pager.responseTo(key).ifPresent(one -> covers.put(key, answers.get(responses.indexOf(one))));
        }
        Set<String> answered = new HashSet<>();
        responses.stream()
                .filter(one -> one.at().getEpochSecond() == at)
                .forEach(one -> answered.addAll(one.message().names().keySet()));
        return new Moment(at, facts, covers, messages, answered);
    }
}
