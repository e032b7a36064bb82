package io.tocsin.cli.run.check;

import io.tocsin.config.LoadedConfig;
import io.tocsin.config.Settings;
import io.tocsin.config.reload.ReceiverNames;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.tables.ExternalReference;
import io.tocsin.evaluate.tables.ExternalReference.Kind;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.OwnContacts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Names the people of a rota with {@code test_page} who get none. */
public final class TestPageCheck {
    private TestPageCheck() {}

    /**
     * A warning for each such person.
     *
     * @param references what the rules and routing tables name
     */
    public static List<RuleProblem> untested(LoadedConfig loaded, List<ExternalReference> references) {
        Set<String> routed = references.stream()
                .filter(one -> Set.of(Kind.ROUTE, Kind.ROW, Kind.ESCALATION).contains(one.kind()))
                .map(ExternalReference::name)
                .collect(Collectors.toSet());
        Settings settings = loaded.settings();
        Set<String> confirming = ReceiverNames.confirmingTests(
                settings.receivers(), settings.http().answerLinks());
        OwnContacts contacts = new OwnContacts(ReferenceCheck.recipients(loaded), routed);
        Set<String> seen = new HashSet<>();
        List<RuleProblem> found = new ArrayList<>();
        Set<String> rotas = new TreeSet<>(settings.testedRotas());
        rotas.retainAll(settings.onCall().rotas().keySet());
        for (String rota : rotas) {
            for (String person : settings.onCall().rotas().get(rota).members()) {
                if (seen.add(person) && contacts.testable(person, confirming).isEmpty()) {
                    List<String> shared = contacts.recipients().contacts(person).stream()
                            .map(Contact::receiver)
                            .filter(confirming::contains)
                            .toList();
                    found.add(warning(loaded, rota, person, shared));
                }
            }
        }
        return found;
    }

    /** @param shared the contact methods of the person that could respond, but are not the person's alone */
    private static RuleProblem warning(LoadedConfig loaded, String rota, String person, List<String> shared) {
        return ReferenceCheck.warning(
                loaded,
                "oncall.rotas." + rota + ".test_page",
                person + " gets no test page, because "
                        + (shared.isEmpty()
                                ? "no contact method of theirs can respond"
                                : "others may read " + String.join(" and ", shared) + " too"),
                shared.isEmpty()
                        ? "add one with a button, a link, a reply or a key, unless " + person
                                + " has set one up in the web UI; see ./tocsin help guides/test-pages"
                        : "list it only under " + person + ", without alerts or routed_like, and name " + person
                                + " in routes");
    }
}
