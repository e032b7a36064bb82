package io.tocsin.oncall;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Route;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.recipients.ContactMethodKind;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecipientsTest {
    private static final Instant NOW = Instant.parse("2026-03-02T10:00:00Z");

    private static Recipients alike(Map<String, String> routedLike) {
        return new Recipients(
                Set.of("log", "mail", "ntfy", "slack"),
                OnCallFixtures.onCallSettings(routedLike, Map.of(), Map.of()),
                List.of());
    }

    private static Set<String> receivers(Recipients recipients, String... names) {
        return recipients.of(null, List.of(names), NOW).keySet();
    }

    @Test
    void nameLeadsToItsReceiverAndToThoseThatAreRoutedLikeIt() {
        Recipients recipients = alike(Map.of("mail", "slack", "ntfy", "pagerduty"));
        assertThat(receivers(recipients, "log", "slack")).containsExactly("log", "mail", "slack");
        assertThat(receivers(recipients, "pagerduty")).containsExactly("ntfy");
        assertThat(receivers(recipients, "boss@example.org")).isEmpty();
        assertThat(recipients.unreached(Set.of("pagerduty", "teams"), NOW)).containsExactly("teams");
    }

    @Test
    void receiverThatIsRoutedLikeAnotherOneGetsWhatThatOneGets() {
        Recipients recipients = alike(Map.of("mail", "ntfy", "ntfy", "slack", "log", "mail"));
        assertThat(receivers(recipients, "slack")).containsExactly("log", "mail", "ntfy", "slack");
        Recipients circle = alike(Map.of("mail", "ntfy", "ntfy", "mail"));
        assertThat(receivers(circle, "mail")).containsExactly("mail", "ntfy");
    }

    @Test
    void receiverWithoutConfigurationGetsNothing() {
        assertThat(receivers(alike(Map.of("teams", "slack")), "slack")).containsExactly("slack");
    }

    @Test
    void receiverThatPeopleShareNamesNoPerson() {
        OnCallSettings.Contact shared = new OnCallSettings.Contact("slack", Duration.ZERO);
        OnCallSettings people = OnCallFixtures.onCallSettings(
                Map.of(),
                Map.of(
                        "ann", List.of(new OnCallSettings.Contact("ntfy", Duration.ZERO), shared),
                        "bob", List.of(shared)),
                Map.of());
        Recipients recipients = new Recipients(Set.of("ntfy", "slack", "mail"), people, List.of());
        assertThat(recipients.personOf("ntfy")).contains("ann");
        assertThat(recipients.personOf("slack")).isEmpty();
        assertThat(recipients.personOf("mail")).isEmpty();
    }

    private static Recipients rota(Set<String> receivers, String... people) {
        OnCallSettings.Layer layer = OnCallFixtures.layer(
                List.of(people), LocalDateTime.parse("2026-03-02T09:00"), Duration.ofDays(7), true, List.of());
        OnCallSettings.Rota rota = new OnCallSettings.Rota("oncall", ZoneOffset.UTC, List.of(layer));
        return new Recipients(
                receivers,
                OnCallFixtures.onCallSettings(
                        Map.of(),
                        Map.of("ann", List.of(new OnCallSettings.Contact("ann-phone", Duration.ZERO))),
                        Map.of("oncall", rota)),
                List.of());
    }

    @Test
    void personWithoutAReceiverIsPassedOver() {
        Recipients recipients = rota(Set.of("log", "bob"), "ann", "cid", "bob");
        assertThat(receivers(recipients, "oncall")).containsExactly("bob");
        assertThat(recipients.text(List.of("oncall", "ann"), NOW)).isEqualTo("oncall (bob), ann (without a receiver)");
        Recipients gone = rota(Set.of("log"), "ann", "bob");
        assertThat(gone.unreached(Set.of("log", "oncall"), NOW)).containsExactly("oncall");
        assertThat(gone.text(List.of("oncall"), NOW)).isEqualTo("oncall (no one is on call)");
    }

    @Test
    void groupsOfAPersonAreThoseOfTheirReceivers() {
        OnCallSettings people = OnCallFixtures.onCallSettings(
                Map.of(), Map.of("ann", List.of(new OnCallSettings.Contact("mail", Duration.ZERO))), Map.of());
        assertThat(new Recipients(Set.of("mail"), people, List.of())
                        .grouped(null, Set.of(new Route("1", "ann").grouped("30s")), NOW))
                .containsExactly(new Route("1", "mail", Duration.ofSeconds(30)));
    }

    @Test
    void groupsOfANameAreThoseOfItsReceivers() {
        Route route = new Route("1", "slack").grouped("30s");
        assertThat(alike(Map.of("mail", "slack")).grouped(null, Set.of(route), NOW))
                .containsExactlyInAnyOrder(route, new Route("1", "mail", Duration.ofSeconds(30)));
    }

    @Test
    void receiverKeepsItsDelayWhileItsPersonHasSetUpNoWay() {
        // as the configuration reads "receivers: [mail after 5m]": with the default ways
        List<Contact> contacts =
                List.of(new Contact("ann/push", Duration.ZERO), new Contact("mail", Duration.ofMinutes(5)));
        PersonSettings ann =
                OnCallFixtures.personSettings(null, contacts, null, ZoneOffset.UTC, Set.of(ContactMethodKind.PUSH));
        OnCall onCall = new OnCall(
                Set.of("ann/push", "mail"),
                OnCallFixtures.onCallSettings(Map.of(), Map.of("ann", contacts), Map.of(), Map.of("ann", ann)));
        assertThat(onCall.get().of(null, Set.of("ann"), NOW)).isEqualTo(Map.of("mail", Duration.ofMinutes(5)));

        onCall.put("ann", StoredWays.NONE.with(ContactMethodKind.PUSH, new StoredWays.Report("has expired", null)));
        assertThat(onCall.get().of(null, Set.of("ann"), NOW)).isEqualTo(Map.of("mail", Duration.ZERO));
    }

    @Test
    void receiverOfAPersonIsPersonalWithEachValueOfItsLabel() {
        Recipients recipients = new Recipients(
                Set.of("mail", "mail:team=db"),
                OnCallFixtures.onCallSettings(
                        Map.of(), Map.of("ann", List.of(new Contact("mail", Duration.ZERO))), Map.of()),
                List.of());
        assertThat(recipients.isPersonal("mail:team=db")).isTrue();
        assertThat(recipients.personOf("mail:team=db")).contains("ann");
    }
}
