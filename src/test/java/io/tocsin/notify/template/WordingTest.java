package io.tocsin.notify.template;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.notify.LogCapture;
import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.ReceiverSettings.Mistake;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("no other line may be logged")
class WordingTest {
    private static final Notification FIRED = SampleNotifications.notification("team", "n1", 1, ChangeKind.FIRED);

    private static Wording wording(String title, String text) {
        return new Wording("team", TemplateFixtures.wordingSettings(title, text), MessageLinks.of(null));
    }

    @Test
    void titleAndTextAreWrittenByTemplates() {
        Wording wording = wording("[prod] {{type}}\n on {{node}}", "{{message}}\nzone {{labels.cluster}}\n");
        assertThat(wording.title(FIRED)).contains("[prod] memory_usage on n1");
        assertThat(wording.text(FIRED)).contains("memory at 96 %\nzone default");
        assertThat(wording("{{title}}!", null).title(FIRED)).contains("n1: memory at 96 %!");
        assertThat(Wording.BUILT_IN.title(FIRED)).isEmpty();
        assertThat(Wording.BUILT_IN.text(FIRED)).isEmpty();
    }

    /** A message of an alert with a line end in it writes no line of its own. */
    @Test
    void valuesStayInTheirLine() {
        var alert = SampleNotifications.alert(
                "n1", Severity.CRITICAL, AlertState.FIRING, 1, "full\nSubject: forged <b>{{id}}</b>", Map.of());
        assertThat(wording(null, "{{message}}").text(SampleNotifications.notification("team", alert, ChangeKind.FIRED)))
                .hasValueSatisfying(text -> assertThat(text.lines()).hasSize(1))
                .hasValueSatisfying(text -> assertThat(text).endsWith("Subject: forged <b>{{id}}</b>"));
    }

    @Test
    void builtInTextTakesThePlaceOfATemplateThatFails() {
        String loop = "{{#labels}}".repeat(8) + "x" + "{{/labels}}".repeat(8);
        try (LogCapture log = LogCapture.open()) {
            Wording wording = wording("{{#open}}", loop);
            assertThat(wording.title(FIRED)).isEmpty();
            assertThat(wording.text(FIRED)).isEmpty();
            assertThat(wording.text(FIRED)).isEmpty();
            assertThat(wording("{{resolution}}", null).title(FIRED))
                    .as("a title without text")
                    .isEmpty();
            assertThat(log.lines())
                    .satisfiesExactly(
                            first -> assertThat(first).contains("receivers.team.title: the template fails"),
                            second -> assertThat(second)
                                    .contains("receivers.team.text: the template fails", "10,000 times"));
        }
    }

    @Test
    void mistakesAreFoundByTheCheck() {
        assertThat(TemplateFixtures.wordingSettings("{{titel}}", "a\n{{#link}}b")
                        .mistakes(Map.of()))
                .satisfiesExactly(
                        title -> assertThat(title)
                                .isEqualTo(new Mistake("title", 1, "unknown field {{titel}}; did you mean {{title}}?")),
                        text -> assertThat(text.key()).isEqualTo("text"));
        assertThat(TemplateFixtures.wordingSettings("{{fields.team}}", "{{text}}")
                        .mistakes(Map.of("team", Secret.of("storage"))))
                .isEmpty();
    }
}
