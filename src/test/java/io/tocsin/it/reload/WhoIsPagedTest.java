package io.tocsin.it.reload;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a reload says about the people whom a critical alert reaches. No alert fires, so the receivers are never called. */
@Slow
class WhoIsPagedTest {
    @TempDir
    Path folder;

    private EditedRules rules;
    private LocalAppliance tocsin;

    @BeforeEach
    void start() {
        rules = EditedRules.only(
                folder.resolve("rules"),
                "threshold/memory",
                "routing/log",
                "routing/slack",
                "routing/oncall_rota",
                "escalation/ladder_critical");
        tocsin = new LocalAppliance(folder, rules.folder()).set("rules.watch=false");
        configure("ann");
        tocsin.start();
    }

    @AfterEach
    void end() {
        tocsin.close();
    }

    private void configure(String onCall) {
        tocsin.config("""
                receivers:
                  phone: {type: webhook, url: 'http://127.0.0.1:9/phone'}
                  other: {type: webhook, url: 'http://127.0.0.1:9/other'}
                oncall:
                  people: {ann: {receivers: [phone]}, bob: {receivers: [other]}}
                  rotas: {oncall: {people: [%s]}}
                """.formatted(onCall));
    }

    private String reload() {
        return tocsin.run("reload", "--force").all();
    }

    @Test
    void pageThatComesLaterOrReachesAnotherPersonIsShownBeforeAndAfter() {
        rules.edit("routing/oncall_rota.drl", "@fallback", "enabled false @fallback");
        assertThat(reload())
                .contains(
                        "who is paged for a critical alert has changed",
                        "  before: oncall (ann) at once; oncall (ann) after 5m",
                        "  now:    oncall (ann) after 5m");
        assertThat(tocsin.output()).contains("Before: oncall (ann) at once");

        configure("bob");
        assertThat(reload()).contains("  before: oncall (ann) after 5m", "  now:    oncall (bob) after 5m");
        assertThat(reload()).doesNotContain("who is paged");
    }

    @Test
    void onlyAnEditThatCannotConcernCriticalAlertsIsSaidToChangeNothing() throws IOException {
        Path table = rules.folder().resolve("routing/teams.csv");
        rules.edit("threshold/memory.drl", "limit(85)", "limit(86)");
        Files.writeString(table, "labels,severity,receivers\nteam=db,warning,bob\n");
        assertThat(reload()).contains("who is paged for a critical alert has not changed");

        Files.writeString(table, "labels,severity,receivers\nteam=db,critical,bob\n");
        assertThat(reload()).contains("for others it may have, as you edited routing/teams.csv;");
    }

    @Test
    void editOfAFunctionOrFactThatARouteUsesIsNoticed() throws IOException {
        Path fact = Files.writeString(rules.folder().resolve("facts.drl"), """
                package rules;
                import io.tocsin.model.*;
                declare Urgent alertId : String end
                function String second() { return "phone"; }
                rule "urgent" when $a : Alert(node == "none") then insertLogical(new Urgent($a.id())); end
                """);
        Files.writeString(rules.folder().resolve("routing/own.drl"), """
                package rules;
                import io.tocsin.model.*;
                rule "second" when $u : Urgent() then insertLogical(new Route($u.alertId(), second())); end
                """);
        reload();

        Files.writeString(fact, Files.readString(fact).replace("node == \"none\"", "node != \"none\""));
        assertThat(reload()).contains("  now:    oncall (ann), phone at once");
        Files.writeString(fact, Files.readString(fact).replace("phone", "other"));
        assertThat(reload()).contains("  now:    oncall (ann), other at once");
    }

    @Test
    void unknownReceiverOfARouteOrAnEscalationIsNamed() throws IOException {
        Files.writeString(rules.folder().resolve("routing/own.drl"), """
                import io.tocsin.model.*;
                import java.util.List;
                rule "mine" when $a : Alert(node == "n1") then insertLogical(new Route($a.id(), "mine")); end
                rule "late" when $a : Alert(node == "n1", level == 0)
                then insertLogical(new Escalation($a.id(), 1, Rules.minutes(1), List.of("Bob", "oncall/next"), "late")); end
                """);

        assertThat(reload())
                .contains(
                        "warning: routing/own.drl:3 names mine, which is not a receiver, rota or person",
                        "warning: routing/own.drl:5 names Bob, which is not a receiver, rota or person; nothing is sent there; did you mean bob?")
                .doesNotContain("names slack", "names manager", "names oncall");
    }
}
