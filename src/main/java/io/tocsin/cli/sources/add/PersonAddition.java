package io.tocsin.cli.sources.add;

import io.tocsin.cli.output.Exit;
import io.tocsin.cli.sources.add.FirstPages.Delay;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.oncall.DefaultRoute;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.StoredWays;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Makes a receiver the contact method of a person, and gives that person a place in a rota. No first page becomes later by it. */
public final class PersonAddition {
    private static final String MANAGER = "manager";
    private static final String ONCALL = "oncall";
    private static final String PEOPLE = "people";
    private static final String RECEIVERS = "receivers";
    private static final String TIME_ZONE = "time_zone";

    /** The keys by which a receiver gets alerts whoever is on duty. */
    private static final List<String> OWN_ROUTES = List.of("alerts", "routed_like");

    private final ConfigEdit edit;
    private final Service service;
    private final ReceiverAddition addition;
    private final String person;
    private final List<String> lines = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private DutySummary summary;

    /** @param addition enters the receiver */
    public PersonAddition(ConfigEdit edit, Service service, ReceiverAddition addition, String person) {
        this.edit = edit;
        this.service = service;
        this.addition = addition;
        this.person = person;
    }

    /**
     * Ends the command if its options contradict each other. This needs no secret, so it comes before the user is asked for one.
     *
     * @param alerts the value of {@code --alerts}; null if it was not given
     */
    public static void checkOptions(Service service, String person, String alerts) {
        checkName(person);
        if (service == Service.PAGERDUTY) {
            throw Exit.failure(
                    "--person does not apply to pagerduty, as PagerDuty decides by its own schedules whom it wakes;"
                            + " leave --person out");
        }
        if (alerts != null) {
            throw Exit.failure(
                    "give either --person or --alerts, as the rota and the escalation decide what a person gets");
        }
    }

    /** The value is not repeated, as it is the secret URL after {@code add ntfy --person URL}. */
    static void checkName(String person) {
        if (person.isBlank() || person.contains("/")) {
            throw Exit.failure("--person needs the name of a person, as in --person ann");
        }
    }

    /** Changes the edit. Compiles the rules, so it blocks. Ends the command if a critical alert would be paged later. */
    public ReceiverAddition.Plan plan(RunningMember member, Instant now) {
        lines.clear();
        notes.clear();
        StoredOnCall stored = StoredOnCall.read(edit.loaded().settings(), member, person);
        ConfiguredRouting before = ConfiguredRouting.of(edit.loaded(), stored, now);
        refuseOtherOwner(before.configured());
        String receiver = addition.enterWithoutRoute(usualName());
        refuseTakenName(before.configured(), receiver);
        enterPerson(before, receiver);
        takeOver(receiver);
        if (!person.equals(MANAGER) && before.rotasOf(person).isEmpty()) {
            new RotaEdit(edit, before).join(person);
            lines.add(
                    before.onCall().rotas().containsKey(DefaultRoute.ROTA)
                            ? person + " joins the rota oncall."
                            : person + " is the first in the new rota oncall, whose shifts last a week.");
        }
        ConfiguredRouting after = before.under(edit.checked());
        refuseSideEffects(before, after, receiver);
        if (!withOwnRoute(after.onCall()).containsAll(withOwnRoute(before.onCall()))) {
            stored.requireFor(receiver + " would lose its own alerts");
        }
        if (stored.problem() != null) {
            notes.add("warning: " + receiver + " may stay silent: " + stored.problem() + ". " + StoredOnCall.REMEDY);
        }
        try (RuleSet rules =
                ReceiverAddition.rules(after.config().settings().rules().path())) {
            FirstPages pages = new FirstPages(rules, before, after);
            if (!pages.delays().isEmpty()) {
                Delay delay = pages.delays().get(0);
                throw Exit.negative(List.of(
                        pages.text(delay) + ConfigEdit.UNCHANGED,
                        remedy(delay, before, after) + " Then repeat the command."));
            }
            summary = new DutySummary(rules, after, person, after.rotasOf(person));
            advise(rules, after, receiver, pages.reach(receiver));
            return new ReceiverAddition.Plan(
                    receiver,
                    after.config(),
                    summary.critical(),
                    String.join("\n", lines),
                    pages.reach(receiver) && stored.problem() == null);
        }
    }

    /** What else the user should know, a line each; after {@link #plan}. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Who is notified from now on; after {@link #plan}. */
    public DutySummary summary() {
        return summary;
    }

    /** {@code ann-phone} or {@code zoe-slack}, as the names of receivers have no accents. */
    private String usualName() {
        String plain = Normalizer.normalize(person, Normalizer.Form.NFD).replaceAll("\\p{M}", "");
        return Names.of(plain + "-" + (service == Service.NTFY ? "phone" : service.wire()));
    }

    private static List<String> receiversOf(String person, Recipients recipients) {
        return recipients.people().contains(person)
                ? recipients.contacts(person).stream().map(Contact::receiver).toList()
                : List.of();
    }

    private void refuseOtherOwner(Recipients recipients) {
        String meant = recipients.personMeant(person);
        if (!meant.equals(person)) {
            throw Exit.negative("there is a person " + meant + " already" + ConfigEdit.UNCHANGED + ". Write --person "
                    + meant + ", or choose a name that differs more");
        }
        for (String receiver : addition.known()) {
            for (String other : recipients.people()) {
                if (!other.equals(person) && receiversOf(other, recipients).contains(receiver)) {
                    throw Exit.negative(
                            List.of(
                                    "this URL is that of " + receiver + ", which belongs to " + other
                                            + ConfigEdit.UNCHANGED,
                                    "Give " + person + " a " + (service == Service.NTFY ? "topic" : "URL")
                                            + " of their own. Otherwise both would get every page, and a response would name neither."));
                }
            }
        }
    }

    /** In rules, such a name would lead to something else than the person, or the person would get what is meant for a service. */
    private void refuseTakenName(Recipients recipients, String receiver) {
        boolean taken = recipients.receivers().contains(person) && !person.equals(receiver)
                || recipients.schedules().containsKey(person)
                || DefaultRoute.NAMES.contains(person)
                || Set.of(DefaultRoute.ROTA, "nobody").contains(person);
        if (taken && !recipients.people().contains(person)) {
            throw Exit.failure("--person " + person + ": in routes, that name stands for a receiver, a rota or nobody"
                    + ConfigEdit.UNCHANGED + ". Choose another name");
        }
    }

    private void enterPerson(ConfiguredRouting before, String receiver) {
        List<String> former = receiversOf(person, before.configured());
        if (former.contains(receiver)) {
            lines.add(receiver + " is a contact method of " + person + " already.");
            return;
        }
        if (before.onCall().people().containsKey(person)) {
            edit.append(List.of(ONCALL, PEOPLE, person, RECEIVERS), List.of(receiver));
            if (!edit.entries(ONCALL, PEOPLE, person).containsKey(TIME_ZONE)) {
                ownZone(receiver).ifPresent(zone -> edit.put(List.of(ONCALL, PEOPLE, person), Map.of(TIME_ZONE, zone)));
            }
        } else {
            new Leftovers(person, before.storedWays(person)).atAddition().ifPresent(notes::add);
            Map<String, Object> keys = new LinkedHashMap<>();
            // a name in a rota that has no entry stands for the receiver of that name
            keys.put(
                    RECEIVERS,
                    Stream.concat(former.stream(), Stream.of(receiver)).toList());
            ownZone(receiver).ifPresent(zone -> keys.put(TIME_ZONE, zone));
            edit.put(List.of(ONCALL, PEOPLE), Map.of(person, new YamlEdit.Inline(keys)));
        }
        lines.add(
                former.isEmpty()
                        ? receiver + " is the contact method of " + person + "."
                        : person + " exists already, and gets " + receiver + " in addition to "
                                + String.join(", ", former) + ".");
    }

    /** The quiet hours are the person's from now on, so they need the zone of the phone if that is not the usual one. */
    private Optional<Object> ownZone(String receiver) {
        Object usual = edit.entries(ONCALL).getOrDefault("zone", edit.entries().get(TIME_ZONE));
        return Optional.ofNullable(edit.entries(RECEIVERS, receiver).get(TIME_ZONE))
                .filter(zone -> !zone.equals(usual));
    }

    private void takeOver(String receiver) {
        for (String key : OWN_ROUTES) {
            if (edit.entries(RECEIVERS, receiver).containsKey(key)) {
                edit.remove(List.of(RECEIVERS, receiver, key));
                lines.add("Its key \"" + key + "\" is removed, so the rota and the escalation decide when it rings.");
            }
        }
    }

    private void refuseSideEffects(ConfiguredRouting before, ConfiguredRouting after, String receiver) {
        if (!receiversOf(person, after.configured()).contains(receiver)
                || !person.equals(MANAGER) && after.rotasOf(person).isEmpty()) {
            throw Exit.negative("a variable or an option overrides what " + edit.file() + " says below oncall"
                    + ConfigEdit.UNCHANGED + ". Enter " + person + " there, or move these settings into the file");
        }
        // the keys like and routed_like make a receiver depend on the route of another one
        Set<String> cutOff = withOwnRoute(before.onCall());
        boolean takenOver =
                cutOff.remove(receiver) && !withOwnRoute(after.onCall()).contains(receiver);
        cutOff.removeIf(other -> withOwnRoute(after.onCall()).contains(other)
                && !receiver.equals(after.onCall().routedLike().get(other)));
        if (takenOver && isLeftOut(receiver, after)) {
            throw Exit.negative(List.of(
                    receiver + " would never ring again, as " + leftOutBy() + ConfigEdit.UNCHANGED,
                    resetAdvice(person, before) + " Then repeat the command."));
        }
        if (takenOver && !cutOff.isEmpty()) {
            String others = String.join(", ", cutOff);
            throw Exit.negative(List.of(
                    others + " would get no more alerts, as these come by way of " + receiver + ConfigEdit.UNCHANGED,
                    "Give " + others + " the key alerts, without routed_like. Then repeat the command."));
        }
    }

    /** Whether the person has a stored choice without the receiver. A choice replaces all contact methods of the file. */
    private boolean isLeftOut(String receiver, ConfiguredRouting routing) {
        StoredWays.Choice choice = routing.storedWays(person).choice();
        return choice != null
                && choice.contacts().stream().map(Contact::receiver).noneMatch(receiver::equals);
    }

    private String leftOutBy() {
        return "the choice that " + person + " has saved under How to reach me lacks it, and wins over the file";
    }

    /** A member changes only the choices of people whom it knows. */
    private static String resetAdvice(String name, ConfiguredRouting before) {
        return (before.onCall().people().containsKey(name)
                        ? "Reset"
                        : "Write " + name + ": {} below oncall.people, and reset")
                + " the saved choice with ./tocsin oncall ways " + name + " --reset.";
    }

    private static Set<String> withOwnRoute(OnCallSettings settings) {
        Set<String> receivers = new TreeSet<>(settings.defaultRoutes().keySet());
        receivers.addAll(settings.routedLike().keySet());
        return receivers;
    }

    /** What to write so that the page is not later. */
    private String remedy(Delay delay, ConfiguredRouting before, ConfiguredRouting after) {
        Optional<String> rota = Stream.concat(after.rotasOf(person).stream(), after.onCall().rotas().keySet().stream())
                .filter(name -> name.equals(DefaultRoute.ROTA) || !person.equals(MANAGER))
                .findFirst();
        if (rota.isEmpty()) {
            return "Only the escalation notifies manager, so first add somebody who is on duty, with --person NAME.";
        }
        String name = rota.get();
        String onDuty = Optional.ofNullable(after.recipients().person(name, delay.at()))
                .orElseGet(() -> after.configured().person(name, delay.at()));
        if (onDuty == null) {
            return "Nobody is on duty in " + name + " at that time. Take restrict and from out of oncall.rotas." + name
                    + ", or write a layer for these hours.";
        }
        if (after.recipients().contacts(onDuty).stream()
                .noneMatch(one -> one.after().isZero())) {
            return after.storedWays(onDuty).choice() != null
                    ? resetAdvice(onDuty, before)
                    : "Give " + onDuty
                            + ", who is on duty then, a contact method that works and has no after, in oncall.people."
                            + onDuty + ".";
        }
        Path folder = after.config().settings().rules().path();
        if (RuleFolder.isTable(delay.was().file())) {
            String row = delay.row() == null
                    ? delay.was().file() + ":" + delay.was().line()
                    : delay.row().rule().place();
            return "Write " + name + " into the column receivers of " + folder + "/" + row + ".";
        }
        Path rule = folder.resolve(DefaultRoute.ROTA_FILE);
        return name.equals(DefaultRoute.ROTA) && !Files.exists(rule)
                ? "The default rule " + rule + " pages the rota, so restore it with ./tocsin init."
                : "Route these alerts to " + name
                        + " at once, by a row of a routing table; see ./tocsin help guides/route-to-a-team.";
    }

    private void advise(RuleSet rules, ConfiguredRouting after, String receiver, boolean reached) {
        List<Page> pages = after.pages(summary.critical());
        pages.stream()
                .filter(page -> page.receiver().equals(receiver)
                        && page.person().isEmpty()
                        && page.step().isZero())
                .filter(page -> !person.equals(MANAGER))
                .findFirst()
                .ifPresent(page ->
                        notes.add("warning: " + receiver + " still gets every critical alert, whoever is on duty, by "
                                + page.file() + ":" + page.line() + ". ./tocsin check says what to change."));
        if (isLeftOut(receiver, after)) {
            notes.add("warning: " + receiver + " stays silent, as " + leftOutBy()
                    + ". Choose it too with ./tocsin oncall ways " + person + ", or add --reset to that command.");
        } else if (!reached) {
            String name = after.rotasOf(person).stream().findFirst().orElse(person);
            notes.add("warning: your rules route no critical alert to " + name + ", so " + receiver
                    + " stays silent. Name " + name + " in a routing table; see ./tocsin help guides/route-to-a-team.");
        }
    }
}
