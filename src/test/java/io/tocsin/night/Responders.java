package io.tocsin.night;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Incident;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.monitor.simulate.ClusterSimulator;
import io.tocsin.night.Transcript.Acknowledgement;
import io.tocsin.night.Transcript.History;
import io.tocsin.night.Transcript.Message;
import io.tocsin.night.Transcript.Sight;
import io.tocsin.silence.AccountScope;
import io.tocsin.tracking.ChangeKind;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Plays what people do about their messages, and notes in the transcript how long each acknowledgement is meant to last. */
final class Responders {
    private static final int BUTTON_SILENCE = 120 * Span.MINUTE;

    private final Night night;
    private final Installation installation;
    private final ClusterSimulator simulator;
    private final Transcript transcript;

    Responders(Night night, ClusterSimulator simulator, Transcript transcript) {
        this.night = night;
        this.installation = night.installation();
        this.simulator = simulator;
        this.transcript = transcript;
    }

    /** A person acknowledges an alert, by name or, if the message went to a chat or a pager, as that receiver. */
    void answer(Event.Answer answer, int at) {
        List<Message> calls = transcript.messages.stream()
                .filter(one -> one.calls() && one.shown())
                .filter(one -> one.alert().isOpen(at) && !one.alert().at(at).acknowledged())
                .toList();
        if (!calls.isEmpty()) {
            Message call = choose(calls, answer.choice(), at);
            acknowledge(call.alert(), call.receiver(), answer.lasts(), answer.lasts() > 0, at);
        }
    }

    /**
     * Somebody on its own route acknowledges the message of an alert that has resolved. That counts for the open alert of its episode, or ends the episode
     * between two returns. It is noted whether or not the product accepts it.
     */
    void answerLate(Event.LateAnswer answer, int at) {
        Manual manual = new Manual(night, transcript);
        Episodes episodes = manual.episodes;
        List<Message> calls = transcript.messages.stream()
                .filter(one -> one.calls() && one.shown() && !one.alert().isOpen(at))
                .filter(one -> awaitsResponse(episodes.of(one.alert()), at))
                // the acknowledgement of an affected team may have ended the episode
                .filter(one -> transcript.acknowledgements.stream()
                        .noneMatch(ack -> episodes.of(one.alert()).contains(ack.alert())))
                .filter(one -> manual.moments(one.decidedAt(), at).stream()
                        .allMatch(since -> manual.standing(one.alert(), since).routes().stream()
                                .anyMatch(route -> route.receivers().stream()
                                        .anyMatch(name -> manual.leadsTo(name, one.receiver(), since)))))
                .toList();
        if (calls.isEmpty()) {
            return;
        }
        Message call = choose(calls, answer.choice(), at);
        List<History> episode = episodes.of(call.alert());
        History last = episode.get(episode.size() - 1);
        String person = Installation.person(call.receiver());
        Command command = PortFixtures.acknowledge(call.alert().first.id(), person, "", null, null);
        isAccepted(command, "ack", last.fields().put("by", person), at);
        if (last.isOpen(at)) {
            transcript.acknowledgements.add(new Acknowledgement(new Span(at, Span.NEVER), last, call.receiver()));
        } else {
            transcript.lateAnswers.add(new Transcript.LateAnswer(at, last, call.receiver()));
        }
    }

    private Message choose(List<Message> calls, int choice, int at) {
        List<Message> named = calls.stream()
                .filter(one -> night.events().contains(chosen(one, at))
                        || night.events().contains(new Event.Chosen(new Span(at, at), one.receiver(), null)))
                .toList();
        List<Message> among = named.isEmpty() ? calls : named;
        Message usual = calls.get(choice % calls.size());
        Message call = among.contains(usual) ? usual : among.get(choice % among.size());
        transcript.chosen.add(chosen(call, at));
        return call;
    }

    private static Event.Chosen chosen(Message call, int at) {
        return new Event.Chosen(new Span(at, at), call.receiver(), call.alert().toString());
    }

    /** Whether all alerts of an episode were critical and notified for themselves, and it may still go on. */
    private static boolean awaitsResponse(List<History> episode, int at) {
        History last = episode.get(episode.size() - 1);
        return at - last.endedAt < Episodes.RETURN
                && !last.at(at).acknowledged()
                && !last.endedAcknowledged()
                && episode.stream()
                        .flatMap(alert -> alert.revisions.stream().map(History.Revision::alert))
                        .allMatch(one -> one.severity() == Severity.CRITICAL
                                && (one.suppression() == null
                                        || one.suppression().kind() == Suppression.Kind.FLAPPING));
    }

    private void acknowledge(History alert, String receiver, int seconds, boolean setsDuration, int at) {
        String person = Installation.person(receiver);
        Command.Acknowledge command = PortFixtures.acknowledge(alert.first.id(), person, "", null, null);
        JsonObject written = alert.fields().put("by", person);
        if (setsDuration) {
            command = command.lasting(seconds == 0 ? null : Duration.ofSeconds(seconds));
            written.put("for", seconds == 0 ? "forever" : seconds + "s");
        }
        if (!isAccepted(command, "ack", written, at)) {
            return;
        }
        int until = seconds == 0 ? Span.NEVER : at + seconds;
        if (setsDuration) {
            // the account of a team has made an acknowledgement of its own, also if it has read the same message
            end(alert, one -> one.receiver().equals(receiver) && one.sight().team() == null, until, at);
        }
        transcript.acknowledgements.add(new Acknowledgement(new Span(at, until), alert, receiver));
    }

    /**
     * A person presses a button in the latest message about an alert. The API refuses a late press if the alert has got worse or was handed
     * back meanwhile, so such a message is not chosen.
     *
     * @param silence puts a silence in force
     */
    void press(Event.Press press, Consumer<Event.Silence> silence) {
        int at = press.span().from();
        int pressed = at - press.late();
        List<Message> got = transcript.messages.stream()
                .filter(one -> one.at() <= pressed && one.shown() && one.tells())
                .toList();
        List<Message> calls = got.stream()
                .filter(one -> one.alert().isOpen(at)
                        && !one.alert().at(at).acknowledged()
                        && one.change() != ChangeKind.ACKNOWLEDGED)
                .filter(one -> one.isCritical() == one.alert().isCritical(at))
                .filter(one -> one.alert().revisions.stream()
                        .noneMatch(change -> change.at() > pressed && change.change() == ChangeKind.ACK_EXPIRED))
                .filter(one -> got.stream()
                        .noneMatch(later -> later.alert() == one.alert()
                                && later.receiver().equals(one.receiver())
                                && later.at() > one.at()))
                .toList();
        if (calls.isEmpty()) {
            return;
        }
        Message call = choose(calls, press.choice(), at);
        History alert = call.alert();
        String via = call.receiver();
        String person = Installation.person(via);
        JsonObject written = alert.fields().put("by", person);
        Sight sight = new Sight(at, via, pressed, null);
        if (!press.silences()) {
            Instant asOf = press.late() == 0 ? null : Span.instant(pressed);
            Instant shownAt = press.late() == 0 ? null : call.sent().createdAt();
            if (isAccepted(
                    new Command.Acknowledge(alert.first.id(), person, "", null, null, false, via, false, asOf, shownAt),
                    "ack",
                    written,
                    at)) {
                transcript.acknowledgements.add(
                        new Acknowledgement(new Span(at, Span.NEVER), alert, via, Span.NEVER, sight));
            }
            return;
        }
        // somebody who is only affected by a cause acknowledges it for the team instead
        Span span = new Span(at, at + BUTTON_SILENCE);
        Command forTeam = new Command.AcknowledgeForTeam(new Command.Acknowledge(
                alert.first.id(), person, "", Duration.ofSeconds(BUTTON_SILENCE), null, false, via));
        if (Incident.of(alert.at(at)).count() > 0
                && isAccepted(forTeam, "ack", written.put("for", BUTTON_SILENCE + "s"), at)) {
            transcript.acknowledgements.add(new Acknowledgement(span, alert, via, span.until(), sight));
        } else {
            // a silence from an earlier release, or from the command line, may name an outage without its severity
            silence(alert, span, press.choice() % 2 == 0 || !Manual.standsForServers(alert), silence);
        }
    }

    /** @param bySeverity whether a warning is silenced only as a warning */
    private void silence(History alert, Span span, boolean bySeverity, Consumer<Event.Silence> silence) {
        List<Match> matchers = new ArrayList<>(Match.of("alertname", alert.type()));
        matchers.addAll(Match.of("subject", alert.first.subject()));
        if (bySeverity && !alert.isCritical(span.from())) {
            matchers.addAll(Match.of("severity", "info", "warning"));
        }
        Event.Silence made = new Event.Silence(span, matchers);
        transcript.pressedSilences.add(new Transcript.PressedSilence(made, alert));
        silence.accept(made);
    }

    /** @param silence puts a silence in force */
    void respondToOutage(Event.OutageResponse event, Consumer<Event.Silence> silence) {
        int at = event.span().from();
        List<Message> calls = transcript.messages.stream()
                .filter(one -> one.calls() && one.alert().type().equals(Manual.OUTAGE))
                .filter(one -> one.alert().isOpen(at) || event.kind() == Event.OutageResponse.Kind.SILENCE)
                .toList();
        if (calls.isEmpty()) {
            return;
        }
        Message call = choose(calls, event.choice(), at);
        // a silence is about the subject, and so about the latest alert that has it
        History alert = transcript.alerts.values().stream()
                .filter(call.alert()::hasKeyOf)
                .reduce((earlier, later) -> later)
                .orElseThrow();
        String person = Installation.person(call.receiver());
        JsonObject written = alert.fields().put("by", person);
        switch (event.kind()) {
            case ACKNOWLEDGE -> acknowledge(alert, call.receiver(), 0, false, at);
            case ACKNOWLEDGE_FOR_A_TEAM -> {
                String team = installation.node(alert.first.namedNodes().get(0)).team();
                AccountScope account = AccountScope.of(person, List.of(List.of(LabelMatcher.equal("team", team))));
                Command ack =
                        Command.Limited.to(account, PortFixtures.acknowledge(alert.first.id(), person, "", null, null));
                if (isAccepted(ack, "ack", written.put("matchers", "team=" + team), at)) {
                    transcript.acknowledgements.add(new Acknowledgement(
                            new Span(at, Span.NEVER),
                            alert,
                            call.receiver(),
                            Span.NEVER,
                            new Sight(at, null, at, team)));
                }
            }
            case RESOLVE -> {
                if (isAccepted(new Command.Resolve(alert.first.id(), person, null), "resolve", written, at)) {
                    transcript.resolvedByHand.add(alert);
                }
            }
            case SILENCE -> silence(alert, event.span(), true, silence);
        }
    }

    void handBack(Event.HandBack event, int at) {
        List<Acknowledgement> standing = transcript.acknowledgements.stream()
                .filter(one -> one.span().contains(at) && one.alert().isOpen(at))
                .toList();
        if (standing.isEmpty()) {
            return;
        }
        Acknowledgement ack = standing.get(event.choice() % standing.size());
        History alert = ack.alert();
        String person = Installation.person(ack.receiver());
        JsonObject written = alert.fields().put("by", person);
        switch (event.kind()) {
            case CHANGE_DURATION -> acknowledge(alert, ack.receiver(), event.lasts(), true, at);
            case WITHDRAW -> {
                if (isAccepted(new Command.Withdraw(alert.first.id(), person, null), "unack", written, at)) {
                    end(alert, one -> one.receiver().equals(ack.receiver()), at, at);
                }
            }
            case PASS_ON -> {
                String to = installation
                        .people()
                        .get(event.choice() % installation.people().size());
                if (isAccepted(
                        new Command.NextPerson(alert.first.id(), person, to), "escalate", written.put("to", to), at)) {
                    end(alert, one -> one.receiver().equals(ack.receiver()), at, at);
                    transcript.passedOn.add(new Transcript.PassedOn(at, alert, person, to));
                } else {
                    transcript.refusedPasses.add(new Transcript.PassedOn(at, alert, person, to));
                }
            }
        }
    }

    /**
     * Gives a person's acknowledgement of an alert another end. Those of other people, and of alerts that share its messages, may have
     * been the same one.
     */
    private void end(History alert, Predicate<Acknowledgement> isOfThePerson, int until, int at) {
        transcript.acknowledgements.replaceAll(one -> {
            if (!one.span().contains(at)
                    || one.alert() != alert && !(sharesMessages(alert, at) && sharesMessages(one.alert(), at))) {
                return one;
            }
            boolean own = one.alert() == alert && isOfThePerson.test(one);
            return one.ending(until, own ? until : Math.max(until, one.span().until()));
        });
    }

    private static boolean sharesMessages(History alert, int at) {
        Incident incident = Incident.of(alert.at(at));
        return incident.continuedBy() != null || !incident.continues().isEmpty();
    }

    private boolean isAccepted(Command command, String action, JsonObject written, int at) {
        boolean accepted =
                simulator.monitor().execute(command, Span.instant(at)).reason() == null;
        if (accepted) {
            transcript.inputs.add(new Transcript.Input(at, action, written));
        }
        return accepted;
    }
}
