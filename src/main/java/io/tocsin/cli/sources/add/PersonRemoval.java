package io.tocsin.cli.sources.add;

import io.tocsin.cli.output.Exit;
import io.tocsin.cli.sources.add.FirstPages.Delay;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.routes.RouteRow;
import io.tocsin.model.Text;
import io.tocsin.oncall.DefaultRoute;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.Recipients;
import io.tocsin.platform.settings.KindKeys;
import io.tocsin.recipients.ContactMethodKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Takes a person out of the configuration, with the receivers that serve nothing else. It leaves no critical alert with nobody. */
public final class PersonRemoval {
    private static final String ONCALL = "oncall";
    private static final String PEOPLE = "people";
    private static final String RECEIVERS = "receivers";

    /** No contact method may wait longer, so an alert that does is waiting for the next shift, or for good. */
    private static final Duration LONGEST_WAIT = Duration.ofHours(1);

    private final ConfigEdit edit;
    private final String person;
    private DutySummary summary;
    private LeaverAcks acks;

    /** For one command. */
    public PersonRemoval(ConfigEdit edit, String person) {
        PersonAddition.checkName(person);
        this.edit = edit;
        this.person = person;
    }

    /** Changes the edit. Compiles the rules, so it blocks. Ends the command if the person is unknown, or still needed. */
    public Outcome remove(RunningMember member, Instant now) {
        StoredOnCall stored = StoredOnCall.read(edit.loaded().settings(), member, person);
        ConfiguredRouting before = ConfiguredRouting.of(edit.loaded(), stored, now);
        Set<String> people = before.configured().people();
        if (!people.contains(person)) {
            throw Exit.negative(edit.file() + " has no person " + Text.cut(person, 80)
                    + (people.isEmpty() ? "" : "; configured: " + String.join(", ", people)));
        }
        stored.requireFor("others would have to take the pages of " + person);
        try (RuleSet rules =
                ReceiverAddition.rules(edit.loaded().settings().rules().path())) {
            Map<String, String> named = namedIn(rules);
            List<String> removed = new ArrayList<>(List.of("the person"));
            List<String> notes = new ArrayList<>();
            if (edit.entries(ONCALL, PEOPLE).containsKey(person)) {
                edit.remove(List.of(ONCALL, PEOPLE, person));
            }
            for (String receiver : receivers(before)) {
                Optional<String> use = otherUse(receiver, before, named);
                if (use.isPresent()) {
                    notes.add(receiver + " stays, as " + use.get());
                } else {
                    notes.addAll(new Removal(edit).removeReceiver(receiver).notes());
                    removed.add("the receiver " + receiver);
                }
            }
            new RotaEdit(edit, before).leave(person);
            ConfiguredRouting after = before.under(edit.checked());
            refuseRemains(before, after, named);
            notes.addAll(successors(before, after));
            acks = new LeaverAcks(member, person, name -> signs(name, before.configured()));
            notes.addAll(acks.list());
            if (edit.loaded().settings().http().accounts().required()) {
                notes.add("an account of that name can still log in, until you run ./tocsin user remove " + person);
            }
            new Leftovers(person, before.storedWays(person)).atRemoval().ifPresent(notes::add);
            notes.addAll(laterPage(rules, before, after));
            before.rotasOf(person)
                    .forEach(rota -> removed.add(
                            (after.onCall().rotas().containsKey(rota) ? "the turns in " : "the rota ") + rota));
            summary = new DutySummary(rules, after, person, before.rotasOf(person));
            return new Outcome(
                    person, Outcome.Result.REMOVED, "removed " + KindKeys.listed(removed, " and "), null, notes);
        }
    }

    /** Who is notified from now on; after {@link #remove}. */
    public DutySummary summary() {
        return summary;
    }

    /** What the person has acknowledged; after {@link #remove}. */
    public LeaverAcks acks() {
        return acks;
    }

    /** Whether a name is the person's, as {@code Bob@laptop} is, or that of a receiver which only the person has. */
    private boolean signs(String name, Recipients recipients) {
        return person.equals(recipients.personOf(name).orElseGet(() -> recipients.personMeant(name)));
    }

    /** Whoever finishes a shift of the person, and hears of it from Tocsin only if notices about shifts are on. */
    private List<String> successors(ConfiguredRouting before, ConfiguredRouting after) {
        return before.rotasOf(person).stream()
                .filter(after.onCall().rotas()::containsKey)
                .filter(rota -> person.equals(before.recipients().person(rota, before.now())))
                .flatMap(rota -> Stream.ofNullable(after.recipients().person(rota, after.now()))
                        .filter(next -> !next.equals(person))
                        .map(next -> next + " takes over the running shift in " + rota + " at once"
                                + (after.onCall().shiftNotices() ? "" : ", so tell them")))
                .toList();
    }

    private List<String> receivers(ConfiguredRouting before) {
        return before.configured().contacts(person).stream()
                .map(Contact::receiver)
                .filter(edit.entries(RECEIVERS)::containsKey)
                .distinct()
                .toList();
    }

    /** The names that the user's rows and rules notify, each with what names it. The default rules do without theirs. */
    private static Map<String, String> namedIn(RuleSet rules) {
        Map<String, String> named = new LinkedHashMap<>();
        for (RouteRow row : rules.routes().rows()) {
            row.target()
                    .names()
                    .forEach(name ->
                            named.putIfAbsent(name, "the row " + row.rule().place()));
        }
        rules.receiversOfRules(false).forEach(name -> named.putIfAbsent(name, "a rule"));
        return named;
    }

    private Optional<String> otherUse(String receiver, ConfiguredRouting before, Map<String, String> named) {
        if (named.containsKey(receiver)) {
            return Optional.of(named.get(receiver) + " names it");
        }
        if (before.configured().personOf(receiver).isEmpty()) {
            return Optional.of("somebody else has it too");
        }
        if (before.onCall().defaultRoutes().containsKey(receiver)
                || before.onCall().routedLike().containsKey(receiver)
                || DefaultRoute.NAMES.contains(receiver)) {
            return Optional.of("it gets alerts of its own; ./tocsin remove --receiver " + receiver + " takes it out");
        }
        if (edit.loaded().settings().report().to().contains(receiver)) {
            return Optional.of("it gets the weekly report");
        }
        return edit.entries(RECEIVERS).keySet().stream()
                .filter(other -> Stream.of("like", "routed_like")
                        .anyMatch(key ->
                                receiver.equals(edit.entries(RECEIVERS, other).get(key))))
                .findFirst()
                .map(other -> "the receiver " + other + " refers to it");
    }

    private void refuseRemains(ConfiguredRouting before, ConfiguredRouting after, Map<String, String> named) {
        if (after.onCall().people().containsKey(person)
                || !after.rotasOf(person).isEmpty()) {
            throw Exit.negative("a variable or an option still names " + person + " below oncall" + ConfigEdit.UNCHANGED
                    + ". Take the name out there first");
        }
        Recipients was = before.recipients();
        named.forEach((name, where) -> {
            if (!was.possibleReceivers(null, List.of(name)).isEmpty()
                    && after.recipients().possibleReceivers(null, List.of(name)).isEmpty()) {
                throw Exit.negative(List.of(
                        where + " names " + name + ", which would lead to nobody" + ConfigEdit.UNCHANGED,
                        (name.equals(person)
                                        ? "Name somebody else there."
                                        : "Add somebody to that rota, or name another one there.")
                                + " Then repeat the command."));
            }
        });
    }

    /** A warning if a first page is later. It is no reason to refuse, as people do leave, unless nobody at all gets the alert. */
    private List<String> laterPage(RuleSet rules, ConfiguredRouting before, ConfiguredRouting after) {
        FirstPages pages = new FirstPages(rules, before, after);
        for (Delay delay : pages.delays()) {
            if (!delay.ofPeople() && (delay.is() == null || delay.is().after().compareTo(LONGEST_WAIT) > 0)) {
                String kept = ContactMethodKind.isWay(delay.was().receiver())
                        ? "a receiver"
                        : delay.was().receiver();
                throw Exit.negative(List.of(
                        "without " + person + ", " + pages.text(delay) + ConfigEdit.UNCHANGED,
                        "First add somebody else with ./tocsin add ntfy URL --person NAME, or give "
                                + kept
                                + " the key alerts: critical, so that it stays and needs no rota."));
            }
        }
        return pages.delays().stream()
                .limit(1)
                .map(delay -> "warning: without " + person + ", " + pages.text(delay))
                .toList();
    }
}
