package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Releases;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.Severity;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.NotificationState;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The cause and routing rules of the last release have no marks, and leave no team without a message all the same. */
class ReleasedCausesTest extends SharedRulesFixture {
    @Override
    public RuleSet rules() throws Exception {
        Map<String, String> texts = new HashMap<>();
        for (String file :
                List.of("threshold/external", "cause/instance_down", "cause/node_failure", "routing/slack")) {
            texts.put(file + ".drl", Files.readString(Releases.rules("ccae0988").resolve(file + ".drl")));
        }
        texts.put("routing/teams.csv", "labels,receivers,escalate\nteam=lab,nobody,never\nteam=shop,shop,never\n");
        texts.put("site/broken_disk.drl", MonitorFixture.HEADER + """
                rule "a broken disk explains slow writes" @notify_affected
                when $cause : Alert(alertType == "DiskBroken", $n : node) $a : Alert(alertType == "SlowWrites", node == $n)
                then insertLogical(new Consequence($a.id(), $cause.id())); end
                """);
        return RuleSet.of(texts);
    }

    @BeforeEach
    void receivers() {
        fixture.configure(new Recipients(Set.of("slack", "shop")), 0);
    }

    /** @param repeatedBy null for an alert that does not come from Prometheus */
    private void fire(double second, String type, String team, String instance, String repeatedBy) {
        Head head = Head.of("default", "h1", MonitorFixture.at(second), Duration.ofHours(1))
                .labelled(Map.of("team", team, "instance", instance));
        fixture.put(second, new ExternalAlert(head, type, Severity.CRITICAL, "down", Map.of(), repeatedBy, false));
    }

    private List<String> sent() {
        return fixture.notifications.stream()
                .filter(one -> one.state() == NotificationState.PENDING)
                .map(one -> one.receiver() + " " + one.alert().alertType())
                .toList();
    }

    @Test
    void alertOfPrometheusIsNotTheCauseOfAnother() {
        fire(0, "InstanceDown", "lab", "h1:9100", "prometheus");
        fire(30, "AppServerDown", "shop", "h1:8080", "prometheus");
        fixture.restart(40);
        assertThat(fixture.alert("AppServerDown").suppression()).isNull();
        assertThat(sent()).containsExactly("shop AppServerDown");
    }

    @Test
    void ruleOfAUserLinksTwoAlertsOfPrometheusAndNotifiesTheAffectedTeam() {
        fire(0, "DiskBroken", "storage", "h1:9100", "prometheus");
        fire(30, "SlowWrites", "shop", "h1:8080", "prometheus");
        fixture.restart(40);
        assertThat(fixture.alert("SlowWrites").suppression().id())
                .isEqualTo(fixture.alert("DiskBroken").id());
        assertThat(sent()).containsExactly("slack DiskBroken", "shop DiskBroken");
    }

    @Test
    void failedNodeReachesTheTeamOfItsConsequence() {
        fire(0, "node_failure", "lab", "h1:9100", null);
        fire(30, "AppServerDown", "shop", "h1:8080", "prometheus");
        assertThat(sent()).containsExactly("shop node_failure");
    }
}
