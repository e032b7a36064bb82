package io.tocsin.api.answer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.api.access.AccountsSettings;
import io.tocsin.api.access.SessionKey;
import io.tocsin.api.answer.AnswerLinks.Link;
import io.tocsin.connect.SecretFilter;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.notify.NamedAlerts;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AnswerLinksTest {
    private static final Instant NOW = SampleNotifications.T0;
    private static final Alert ALERT = SampleNotifications.alert("n1", Severity.CRITICAL, AlertState.FIRING, 2);

    @TempDir
    Path folder;

    private AnswerLinks links(String key, Duration valid, Instant now) {
        Secret secret = key == null ? null : Secret.of(key.repeat(32));
        AccountsSettings accounts =
                new AccountsSettings(null, null, secret, folder.resolve("session.key"), AccountsSettings.SESSION, null);
        return new AnswerLinks(
                SessionKey.of(accounts), valid, () -> now, name -> name.equals("ann-phone") ? "ann" : name);
    }

    private static String token(AnswerLinks links, Alert alert) {
        return links.path(SampleNotifications.notification("mail", alert, ChangeKind.FIRED))
                .orElseThrow()
                .substring(AnswerLinks.PATH.length());
    }

    @Test
    void linkNamesAlertReceiverAndExpiryOnEveryMemberWithTheKey() {
        String token = token(links("a", Duration.ofHours(24), NOW), ALERT);
        Link expected = new Link(ALERT.id() + "|2|mail", ALERT.id(), "mail", NOW.plus(Duration.ofHours(24)));
        assertThat(links("a", Duration.ofHours(1), NOW).read(token)).contains(expected);
        assertThat(links("b", Duration.ofHours(24), NOW).read(token)).isEmpty();
        assertThat(links("a", Duration.ZERO, NOW).read(token)).as("turned off").isEmpty();
        assertThat(token).matches("[A-Za-z0-9_-]+\\.[0-9a-f]{32}").hasSizeLessThan(120);
    }

    @Test
    void linkThatAReleaseHasSentStillWorks() {
        String sent = "MDEyMzQ1Njc4OWFiLTF8MnxtYWlsfDE4MDAwMDAwMDA.804d9a198ddca190d6fe8e54b5de81d7";
        assertThat(links("a", Duration.ofHours(24), NOW).read(sent))
                .contains(new Link(
                        "0123456789ab-1|2|mail", "0123456789ab-1", "mail", Instant.ofEpochSecond(1_800_000_000)));
    }

    @Test
    void linkForSeveralAlertsIsShortEnoughForPushoverAndCannotBeChanged() {
        Map<String, Severity> twenty = new LinkedHashMap<>();
        IntStream.range(0, 20).forEach(i -> twenty.put("0123456789ab-" + (100 + i), Severity.values()[i % 3]));
        NamedAlerts named = new NamedAlerts("ann-phone", NOW.plusNanos(1500), twenty);
        AnswerLinks links = links("a", Duration.ofHours(24), NOW);
        String token = links.path(named).orElseThrow().substring(AnswerLinks.PATH.length());

        assertThat(links.read(token).orElseThrow())
                .returns(named, Link::several)
                .returns("ann", Link::by);
        assertThat("https://tocsin.example.org/answer/" + token).hasSizeLessThanOrEqualTo(512);
        assertThat(links("b", Duration.ofHours(24), NOW).read(token)).isEmpty();
        assertThat(links("a", Duration.ZERO, NOW).read(token)).as("turned off").isEmpty();
        for (int at = 0; at < token.length(); at++) {
            assertThat(links.read(token.substring(0, at))).as("cut at %s", at).isEmpty();
            assertThat(links.read(token.substring(0, at) + token.substring(at + 1)))
                    .as("without %s", at)
                    .isEmpty();
        }
        assertThat(new SecretFilter(List.of()).quote("refused: /answer/" + token, 1000))
                .doesNotContain(token.substring(token.lastIndexOf('.') + 1));
    }

    @Test
    void tokenIsLeftOutWhereAServiceQuotesTheMessage() {
        String token = token(links("a", Duration.ofHours(24), NOW), ALERT);
        assertThat(new SecretFilter(List.of())
                        .quote("{\"input\":\"https:\\/\\/t.example.org\\/answer\\/" + token + "\"}", 200))
                .contains("***\"}")
                .doesNotContain(token, token.substring(0, 20));
    }

    @Test
    void receiverOfOnePersonAnswersInThatName() {
        AnswerLinks links = links("a", Duration.ofHours(24), NOW);
        String path = links.path(SampleNotifications.notification("ann-phone", ALERT, ChangeKind.FIRED))
                .orElseThrow();
        assertThat(links.read(path.substring(AnswerLinks.PATH.length()))
                        .orElseThrow()
                        .by())
                .isEqualTo("ann");
    }

    @Test
    void generatedKeyOutlivesARestart() {
        String token = token(links(null, Duration.ofHours(24), NOW), ALERT);
        assertThat(links(null, Duration.ofHours(24), NOW).read(token)).isPresent();
    }

    @Test
    void laterRepetitionOfAMessageHasTheSameLinkWithALaterExpiry() {
        Link first = links("a", Duration.ofHours(24), NOW)
                .read(token(links("a", Duration.ofHours(24), NOW), ALERT))
                .orElseThrow();
        Link later = links("a", Duration.ofHours(24), NOW)
                .read(token(links("a", Duration.ofHours(24), NOW.plusSeconds(60)), ALERT))
                .orElseThrow();
        assertThat(later.name()).isEqualTo(first.name());
        assertThat(later.expires()).isEqualTo(first.expires().plusSeconds(60));
    }

    @Test
    void changedTokensAreInvalid() {
        AnswerLinks links = links("a", Duration.ofHours(24), NOW);
        String token = token(links, ALERT);
        for (int end = 0; end < token.length(); end++) {
            assertThat(links.read(token.substring(0, end))).as("cut at %s", end).isEmpty();
        }
        String signature = token.substring(token.indexOf('.'));
        String payload = new String(
                Base64.getUrlDecoder().decode(token.substring(0, token.indexOf('.'))), StandardCharsets.UTF_8);
        for (String other : new String[] {
            payload.replace("mail", "boss"), payload.replace("|2|", "|3|"), payload + "9", payload + "|1", "", "|||"
        }) {
            String forged =
                    Base64.getUrlEncoder().withoutPadding().encodeToString(other.getBytes(StandardCharsets.UTF_8));
            assertThat(links.read(forged + signature)).as(other).isEmpty();
        }
        for (String nonsense :
                new String[] {"", ".", "a.b", token + "0", token + token, "\u0000.00", "%2e.%2e", "ä.ö"}) {
            assertThat(links.read(nonsense)).as(nonsense).isEmpty();
        }
        assertThat(links.read("x".repeat(100_000) + ".00")).isEmpty();
    }

    @Test
    void resolvedAlertHasNoLinkUnlessItIsATest() {
        AnswerLinks links = links("a", Duration.ofHours(24), NOW);
        Alert over = SampleNotifications.alert("n1", Severity.CRITICAL, AlertState.RESOLVED, 3);
        assertThat(links.path(SampleNotifications.notification("mail", over, ChangeKind.RESOLVED)))
                .isEmpty();
        assertThat(links("a", Duration.ZERO, NOW)
                        .path(SampleNotifications.notification("mail", ALERT, ChangeKind.FIRED)))
                .isEmpty();
    }
}
