package io.tocsin.cli.sources;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.FreePorts;
import io.tocsin.KeptRules;
import io.tocsin.Slow;
import io.tocsin.cli.CliFixture.Result;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.it.LocalAppliance;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.Order;
import io.tocsin.oncall.service.RotaJson;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.RotaLookup;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code add --person} and {@code remove --person}. It is Friday, 2 January 2026, 03:04 UTC. */
@Slow
class AddPersonTest {
    private static final String NEW = "time_zone: Europe/Vienna\n";

    private final int port = FreePorts.free();
    private SmallSite site;

    @BeforeEach
    void start(@TempDir Path home) throws Exception {
        site = new SmallSite(home);
        Path escalation = Files.createDirectories(site.rules.resolve("escalation"));
        for (String file : new String[] {"ladder_critical.drl", "ladder_warning.drl"}) {
            Files.copy(Path.of("rules/escalation", file), escalation.resolve(file));
        }
        KeptRules.keep(site.rules);
        TestStores.sqlite(home.resolve("data")).close();
        site.cli.env.put("TOCSIN__STORE__URL", "sqlite:" + home.resolve("data/tocsin.db"));
        site.config(NEW);
        site.serve(
                "127.0.0.1",
                port,
                exchange ->
                        SmallSite.respond(exchange, 200, "application/json", "{\"id\":\"a\",\"topic\":\"s3cret\"}"));
    }

    @AfterEach
    void stop() {
        site.close();
    }

    private String topic(String person) {
        return "http://127.0.0.1:" + port + "/s3cret-" + person;
    }

    /** The lines of a receiver, below {@code receivers}. */
    private String phone(String person, String keys) {
        return "  %s-phone: {type: webhook, preset: ntfy, url: \"%s\"%s}\n".formatted(person, topic(person), keys);
    }

    private String run(String line, int code) {
        Result result = site.run(line, "");
        assertThat(result.code()).as(result.toString()).isEqualTo(code);
        assertThat(result.out() + result.err()).doesNotContain("s3cret");
        return site.shown(result.out() + result.err());
    }

    private String add(String person) {
        return run("add ntfy " + topic(person) + " --person " + person, 0);
    }

    private String refused(String line, int code) throws IOException {
        String before = site.config();
        String text = run(line, code);
        assertThat(site.config()).isEqualTo(before);
        return text;
    }

    private String refusedToAdd(String person) throws IOException {
        return refused("add ntfy " + topic(person) + " --person " + person, 1);
    }

    private void table(String text) throws IOException {
        Files.writeString(site.rules.resolve("routing/teams.csv"), text);
    }

    @Test
    void firstPhoneIsTakenOverAndTheSecondPersonJoinsAndLeaves() throws IOException {
        run("add ntfy " + topic("ann"), 0);
        assertThat(add("ann"))
                .contains("ntfy is the contact method of ann.", "key \"alerts\" is removed", "nobody else gets it");
        String alone = site.config();
        assertThat(alone).isEqualTo(NEW + """

                receivers:
                  ntfy:
                    type: webhook
                    preset: ntfy
                    url_file: secrets/ntfy-url
                    ack_topic_file: secrets/ntfy-ack-topic

                oncall:
                  people:
                    ann: {receivers: [ntfy]}
                  rotas:
                    oncall: {people: [ann], every: "1w", handover: "mon 09:00", test_page: true}
                """);

        assertThat(add("bob"))
                .contains(
                        "A critical alert now goes to ann (ntfy) at once.",
                        "If nobody acknowledges it, it goes to bob (bob-phone) after 15 minutes.",
                        "A warning reaches the person on duty only after 15 minutes without an acknowledgement, and not during 22:00-07:00 Europe/Vienna.",
                        "The rota oncall hands over from ann to bob on Mon 2026-01-05 09:00 CET.");
        assertThat(site.config()).contains("ack_topic_file: secrets/bob-phone-ack-topic");
        assertThat(run("route test severity=critical --quiet", 0).lines()).containsExactly("log", "ntfy");
        assertThat(add("bob")).contains("of bob already", "Nothing was changed.");
        assertThat(run("add ntfy " + topic("bob"), 0)).contains("belongs to bob");

        assertThat(run("remove --person bob", 0)).contains("the receiver bob-phone", "bob-phone-url is no longer used");
        assertThat(site.config()).isEqualTo(alone);
        assertThat(refused("remove --person ann", 1)).contains("would reach nobody", "give ntfy the key alerts");
    }

    @Test
    void whoeverIsOnDutyStaysSoBeforeTocsinHasEverRun() throws IOException {
        for (String person : new String[] {"ann", "bob", "cy", "dee"}) {
            assertThat(add(person)).contains("now goes to ann (ann-phone) at once");
        }
        assertThat(run("route test severity=critical --quiet", 0).lines()).containsExactly("log", "ann-phone");
        assertThat(run("remove --person cy", 0)).contains("now goes to ann (ann-phone) at once");
        assertThat(run("remove --person ann", 0)).doesNotContain("goes to ann");
    }

    /** Counted by the file alone, this week would be Ann's with two people, and Cy's with three. */
    @Test
    void storedShiftGoesOnWhileTocsinIsStoppedAndTheListKeepsItsOrder() throws Exception {
        site.config(NEW + "receivers:\n" + phone("ann", "") + phone("bob", "") + """
                oncall:
                  people: {ann: {receivers: ann-phone}, bob: {receivers: bob-phone}}
                  rotas: {oncall: {people: [ann, bob]}}
                """);
        Rota configured = ConfigLoader.load(site.file, Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .onCall()
                .rotas()
                .get("oncall");
        Layer bobsWeek = configured
                .layers()
                .get(0)
                .with(new Order.Continued(Instant.parse("2026-01-01T00:00:00Z"), List.of("bob", "ann"), 0));
        JsonObject rota = JsonBinder.toJson(RotaJson.of(new Rota("oncall", configured.zone(), List.of(bobsWeek))));
        try (Store store = TestStores.sqlite(site.home.resolve("data"))) {
            store.documents(DocumentKind.ON_CALL)
                    .update(
                            RotaLookup.ROTAS,
                            none -> JsonObject.of("rotas", JsonObject.of("oncall", rota))
                                    .encode())
                    .toCompletableFuture()
                    .join();
        }
        assertThat(add("cy")).contains("now goes to bob (bob-phone) at once", "hands over from bob to cy");
        assertThat(site.config()).contains("people: [ann, bob, cy]");
        assertThat(run("remove --person bob", 0))
                .contains("ann takes over the running shift in oncall", "now goes to ann (ann-phone) at once");
    }

    /** Stores what a save under How to reach me does. */
    private void choose(String person, String way, String number) throws Exception {
        JsonObject choice =
                JsonObject.of("zone", "UTC", "contacts", JsonBinder.toJsonArray(List.of(Contact.parse(way, "way"))));
        try (Store store = TestStores.sqlite(site.home.resolve("data"))) {
            store.documents(DocumentKind.ON_CALL)
                    .update(
                            "person/" + person,
                            none -> JsonObject.of("choice", choice, "phone", number)
                                    .encode())
                    .toCompletableFuture()
                    .join();
        }
    }

    @Test
    void phoneIsNotTakenOverByAPersonWhoseChoiceLacksIt() throws Exception {
        site.config(NEW + "receivers:\n" + phone("ann", ", alerts: critical") + phone("old", "")
                + "oncall: {people: {ann: {receivers: old-phone}}, rotas: {oncall: {people: ann}}}\n");
        choose("ann", "old-phone after 5m", null);
        assertThat(refusedToAdd("ann")).contains("ann-phone would never ring again", "oncall ways ann --reset");
    }

    private String annWithAPhoneThatIsNotHersYet() {
        return NEW + "receivers:\n" + phone("ann", ", alerts: critical") + phone("old", "")
                + "oncall: {people: {ann: {receivers: old-phone}}, rotas: {oncall: {people: ann}}}\n";
    }

    @Test
    void configurationOfTheServiceLeadsToItsData() throws Exception {
        choose("ann", "old-phone", null);
        site.cli.env.remove("TOCSIN__STORE__URL");
        Path data = Files.move(
                site.home.resolve("data"),
                Files.createDirectories(site.home.resolve("var/lib")).resolve("tocsin"));
        site.config(annWithAPhoneThatIsNotHersYet());
        assertThat(run("add ntfy " + topic("ann") + " --person ann --data " + data, 1))
                .contains("would never ring again");

        Path file = Files.copy(
                site.file,
                Files.createDirectories(site.home.resolve("etc/tocsin/config")).resolve("tocsin.yaml"));
        assertThat(site.cli
                        .run("add", "ntfy", topic("ann"), "--person=ann", "--config=" + file)
                        .err())
                .contains("would never ring again");
    }

    @Test
    void runningMemberIsAskedIfItsDataIsElsewhere(@TempDir Path elsewhere) throws Exception {
        site.config(annWithAPhoneThatIsNotHersYet());
        site.cli.env.put("TOCSIN__STORE__URL", "sqlite:" + site.home.resolve("none.db"));
        try (LocalAppliance tocsin = new LocalAppliance(elsewhere, site.rules)
                .config(annWithAPhoneThatIsNotHersYet())
                .start()) {
            String add = "add ntfy " + topic("ann") + " --person ann --dry-run --url " + tocsin.url();
            assertThat(run(add, 0)).contains("\"alerts\" is removed");
            assertThat(tocsin.run("oncall", "ways", "ann", "old-phone").code()).isZero();
            assertThat(run(add, 1)).contains("would never ring again");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing.db", "damaged.db"})
    void commandThatCanReadNeitherStoreNorMemberTakesNoRouteAway(String database) throws Exception {
        site.config(annWithAPhoneThatIsNotHersYet());
        Files.writeString(site.home.resolve("damaged.db"), "this is no database");
        site.cli.env.put("TOCSIN__STORE__URL", "sqlite:" + site.home.resolve(database));
        assertThat(refusedToAdd("ann")).contains("ann-phone would lose its own alerts", database, "--data");
        assertThat(run("remove --person ann", 1)).contains(database);
        assertThat(site.file).hasContent(annWithAPhoneThatIsNotHersYet());

        assertThat(run("add ntfy " + topic("new") + " --person ann --name new", 1))
                .contains("new may stay silent");
        assertThat(site.config()).contains("alerts: critical", "new:");
    }

    @Test
    void peopleAreAddedBeforeTheFirstStart() throws Exception {
        site.config(NEW + "receivers:\n" + phone("ann", ", alerts: critical"));
        site.cli.env.put("TOCSIN__STORE__URL", "sqlite:" + site.home.resolve("none.db"));
        assertThat(add("ann") + add("bob")).doesNotContain("unknown");
    }

    @Test
    void newcomerIsToldWhatALeaverOfThatNameHasStored() throws Exception {
        site.config(NEW + "receivers:\n" + phone("ann", "") + phone("old", "") + """
                oncall:
                  people: {ann: {receivers: ann-phone}, bob: {receivers: old-phone}}
                  rotas: {oncall: {people: [ann, bob]}}
                """);
        choose("bob", "old-phone", "+436602222222");
        assertThat(run("remove --person bob", 0))
                .contains(
                        "keeps a choice of contact methods and a phone number", "./tocsin alerts --state acknowledged");
        assertThat(run("add ntfy " + topic("bob") + " --person bob", 1))
                .contains("bob-phone stays silent", "oncall ways bob --reset", "oncall phone bob --remove")
                .doesNotContain("your rules route no", "2222");
    }

    @Test
    void personIsNotRemovedIfTheOtherHasOnlyPushWithoutADevice() throws IOException {
        site.config(NEW + "receivers:\n" + phone("bob", "") + """
                http: {link: "https://tocsin.example.org"}
                oncall:
                  people: {ann: {ways: [push]}, bob: {receivers: bob-phone}}
                  rotas: {oncall: {people: [ann, bob]}}
                """);
        assertThat(refused("remove --person bob", 1)).contains("would reach nobody");
    }

    @Test
    void testPageIsAnnouncedInTheZoneOfThePhoneAlsoForAPersonWhoExists() throws IOException {
        site.config(NEW + "receivers:\n" + phone("old", "") + """
                oncall:
                  people:
                    bob: {}
                    ann: {receivers: old-phone}
                  rotas: {oncall: {people: [ann, bob], test_page: true}}
                """);
        assertThat(run("add ntfy " + topic("bob") + " --person bob --time-zone America/New_York", 0))
                .contains(
                        "bob gets a test page as loud as a critical alert, but not during 22:00-07:00 America/New_York.");
        assertThat(site.config()).contains("[bob-phone], time_zone: America/New_York}");
    }

    @Test
    void managerJoinsNoRotaAndCannotBeTheOnlyOne() throws IOException {
        site.config(NEW + "receivers:\n" + phone("manager", ", alerts: critical"));
        assertThat(refusedToAdd("manager")).contains("only after 15 minutes", "first add somebody who is on duty");
        add("ann");
        assertThat(add("manager")).contains("it goes to manager (manager-phone) after 15 minutes");
        assertThat(site.config()).contains("people: [ann]");
        assertThat(run("remove --person ann", 0)).contains("warning: without ann", "only after 15 minutes");
    }

    @Test
    void rulesWithoutTheDefaultRouteTakeNoPhoneOver() throws IOException {
        Files.delete(site.rules.resolve("routing/oncall_rota.drl"));
        site.config(NEW + "receivers:\n" + phone("ann", ", alerts: critical_and_warnings"));
        assertThat(refusedToAdd("ann")).contains("only after 5 minutes", "routing/oncall_rota.drl");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bob-phone          | {people: [bob], restrict: "00:00-20:00"} | at 2026-01-02 20:00 CET | Nobody is on duty in oncall
            bob-phone after 5m | {people: [ann, bob]}                     | only after 5 minutes    | Give bob, who is on duty then
            bob-phone          | {layers: [{people: [bob]}]}              | has layers              | Write ann into people of a layer
            """)
    void rotaThatWouldPageLaterAtAnyTimeIsRefused(String contact, String rota, String reason, String remedy)
            throws IOException {
        site.config(NEW + "receivers:\n" + phone("ann", ", alerts: critical") + phone("bob", "")
                + "oncall: {people: {bob: {receivers: [" + contact + "]}}, rotas: {oncall: " + rota + "}}\n");
        assertThat(refusedToAdd("ann")).contains(reason, remedy);
    }

    @Test
    void layersTakeAPersonWhomTheyListAndLetOneGo() throws IOException {
        String layers = """
                  rotas:
                    oncall:
                      layers:
                        - people: [bob, ann]  # always
                        - people: ann
                          restrict: "sat,sun"
                """;
        String start =
                NEW + "receivers:\n" + phone("bob", "") + "oncall:\n  people:\n    bob: {receivers: bob-phone}\n";
        site.config(start + layers);
        add("ann");
        assertThat(site.config()).endsWith(layers);
        run("remove --person ann", 0);
        assertThat(site.config())
                .isEqualTo(start + "  rotas:\n    oncall:\n      layers:\n        - people: [bob]  # always\n");
    }

    @Test
    void personWhoAloneCoversSomeHoursIsNotRemoved() throws IOException {
        site.config(NEW + "receivers:\n" + phone("ann", "") + phone("bob", "") + """
                oncall:
                  people: {ann: {receivers: ann-phone}, bob: {receivers: bob-phone}}
                  rotas: {oncall: {layers: [{people: ann}, {people: bob, restrict: mon-fri}]}}
                """);
        assertThat(refused("remove --person ann", 1)).contains("at 2026-01-03 00:00 CET would reach nobody");
    }

    @Test
    void rowsOfATableAreTriedToo() throws IOException {
        site.config(NEW + "receivers:\n" + phone("ann", ", routed_like: ops") + "  ops: {type: slack, url: \""
                + topic("ops") + "\"}\n");
        table("node,receivers,escalate\ndb-*,ops,oncall after 10m every 1h\n,ops oncall,\n");
        assertThat(refusedToAdd("ann"))
                .contains(
                        "of the row routing/teams.csv:2 would reach a person only after 10 minutes",
                        "Write oncall into the column receivers of rules/routing/teams.csv:2");
        table("node,receivers,escalate\ndb-*,ops oncall,never\n,ops oncall,\n");
        assertThat(add("ann")).contains("key \"routed_like\" is removed", "the person on duty at once");
        assertThat(refused("remove --person ann", 1)).contains("routing/teams.csv:2 names oncall");
    }

    @Test
    void personOfATeamIsToldWhichRowReachesTheRota() throws IOException {
        site.config(NEW + "receivers:\n" + phone("ann", "") + phone("carol", "") + """
                oncall:
                  people: {ann: {receivers: [ann-phone]}, carol: {receivers: [carol-phone]}}
                  rotas: {oncall: {people: [ann]}, dba: {people: [carol]}}
                """);
        table("labels,severity,receivers,escalate\nteam=dba,critical,dba,never\nteam=dba,warning,dba,never\n");
        assertThat(add("carol"))
                .contains(
                        "The rota dba gets the critical alerts that match routing/teams.csv:2.",
                        "A critical alert without labels now goes to ann (ann-phone) at once.");
    }

    @Test
    void personWhomNoRuleReachesIsAddedWithAWarning() throws IOException {
        site.config(NEW + "receivers:\n" + phone("ops", ""));
        table("receivers,escalate\nops-phone,never\n");
        assertThat(run("add ntfy " + topic("ann") + " --person ann", 1)).contains("ann-phone stays silent");
        assertThat(site.config()).contains("people: [ann]");
    }

    @Test
    void receiverThatFollowsThePhoneIsNotCutOff() throws IOException {
        site.config(
                NEW + "receivers:\n" + phone("ann", ", alerts: critical") + phone("spare", ", routed_like: ann-phone"));
        assertThat(refusedToAdd("ann")).contains("spare-phone would get no more alerts");
    }

    @Test
    void handWrittenSectionKeepsItsCommentsAndLayout() throws IOException {
        String written = NEW + "receivers:\n" + phone("ann", "") + phone("bob", "") + """
                oncall:   # ask Ann
                  rotas:
                    oncall:
                      people:
                      - ann   # since May
                      - bob
                      # every: 2w
                      handover: 'fri 17:00'

                  people:
                    bob:
                      receivers: bob-phone  # the old one
                    ann: {receivers: [ann-phone]}
                """;
        site.config(written);
        String onDuty = run("route test severity=critical --quiet", 0);
        add("cy");
        assertThat(run("route test severity=critical --quiet", 0)).isEqualTo(onDuty);
        assertThat(site.config().lines()).containsAll(written.lines().toList()).contains("      - cy");
        assertThat(site.config()).doesNotContain("test_page");
        run("remove --person cy", 0);
        assertThat(site.config()).isEqualTo(written);

        assertThat(run("add slack " + topic("chat") + " --person bob --no-test", 0))
                .contains("bob exists already, and gets bob-slack in addition to bob-phone.");
        assertThat(site.config()).contains("receivers: [bob-phone, bob-slack]  # the old one");
    }

    @Test
    void personKeepsTheZoneOfThePhone() throws IOException {
        run("add ntfy " + topic("zoe") + " --person zoë --time-zone Asia/Tokyo", 0);
        assertThat(site.config()).contains("\"zoë\": {receivers: [zoe-phone], time_zone: Asia/Tokyo}");
    }

    @Test
    void runningTocsinSaysWhoIsOnDutyAsItKnowsTheOverrides() {
        add("ann");
        site.member.answer("/api/v1/oncall", 200, """
                {"people": [{"name": "ann"}, {"name": "bob"}], "rotas": [{"name": "oncall",
                 "now": {"person": "bob", "ends_at": "2026-01-02T17:00:00Z"}, "next": {"person": "ann"}}]}""");
        site.member.answer("/api/v1/routes/test", 200, """
                {"steps": [{"after": "0s", "to": [{"person": "bob", "receivers": [{"name": "bob-phone", "after": "0s"}]}]}]}""");
        assertThat(add("bob"))
                .contains("now goes to bob (bob-phone) at once", "from bob to ann on Fri 2026-01-02 18:00 CET")
                .doesNotContain("leaves out overrides");
    }

    /** Bob has acknowledged three alerts under three names, and one for his team. */
    private void bobHasAcknowledged() throws Exception {
        site.config(NEW + "receivers:\n" + phone("ann", "") + phone("bob", "") + """
                oncall:
                  people: {ann: {receivers: ann-phone}, bob: {receivers: bob-phone}}
                  rotas: {oncall: {people: [ann, bob]}}
                """);
        site.member.answer("/api/v1/alerts", 200, """
                {"alerts": [{"id": "a-1", "acknowledged_by": "Bob@laptop"}, {"id": "b-1", "acknowledged_by": "bob-phone"},
                  {"id": "c-1", "acknowledged_by": "Robert", "ack_via": "bob-phone"}, {"id": "e-1", "acknowledged_by": "bobby"},
                  {"id": "d-1", "incident": {"team_acks": [{"acknowledged_by": "ann"}, {"acknowledged_by": "bob"}]}}]}""");
    }

    @Test
    void acknowledgementsOfALeaverAreWithdrawnAndARefusedOneGetsItsCommand() throws Exception {
        bobHasAcknowledged();
        site.member.answer("/api/v1/members", 200, "{\"members\": [{}]}");
        List.of("a", "c", "d").forEach(id -> site.member.answer("/api/v1/alerts/" + id + "-1/unack", 200, "{}"));
        site.member.answer("/api/v1/alerts/b-1/unack", 409, "{\"error\": \"a member is too old\"}");

        assertThat(run("remove --person bob --dry-run", 0)).contains("has acknowledged a-1");
        assertThat(site.member.requests).noneMatch(one -> one.contains("unack"));
        assertThat(run("remove --person bob", 1))
                .contains("Withdrew 3 acknowledgements of bob", "a member is too old", "./tocsin unack b-1")
                .doesNotContain("unack a-1", "e-1");
        assertThat(site.member.requests).anyMatch(one -> one.contains("\"given_by\":\"Bob@laptop\""));
    }

    @Test
    void nothingIsWithdrawnWhileAnotherMemberStillHasTheLeaver() throws Exception {
        bobHasAcknowledged();
        site.member.answer(
                "/api/v1/members", 200, "{\"members\": [{}, {}], \"differences\": [{\"text\": \"m1 lacks bob\"}]}");

        assertThat(run("remove --person bob", 1))
                .contains("./tocsin unack a-1\n", "./tocsin unack d-1 --given-by bob\n");
        assertThat(site.member.requests).noneMatch(one -> one.contains("unack"));
    }

    @Test
    void receiverWithAlertsOfItsOwnOutlastsItsPerson() throws IOException {
        String receivers = NEW + "receivers:\n" + phone("ann", ", alerts: critical");
        site.config(receivers + "oncall: {people: {ann: {receivers: ann-phone}}, rotas: {oncall: {people: ann}}}\n");
        assertThat(run("remove --person ann", 0)).contains("ann-phone stays", "now goes to ann-phone at once");
        assertThat(site.config()).doesNotContain("ann:", "rotas").startsWith(receivers);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            add ntfy ANN --person bob                   | 1 | that of ann-phone, which belongs to ann
            add ntfy ANN/ --person bob                  | 1 | Give bob a topic of their own
            add ntfy BOB --person Ann                   | 1 | there is a person ann already
            add ntfy BOB --person oncall                | 2 | Choose another name
            add ntfy BOB --person ann-phone             | 2 | Choose another name
            add ntfy BOB --person b@b                   | 2 | the configuration would have errors
            add ntfy --person BOB                       | 2 | --person needs the name of a person
            add ntfy BOB --person bob --alerts critical | 2 | either --person or --alerts
            add pagerduty --person bob                  | 2 | decides by its own schedules
            add web-1 --person bob                      | 2 | --person applies only to a receiver
            remove --person bob                         | 1 | has no person bob; configured: ann
            remove --person ann web-1                   | 2 | needs a command of its own
            """)
    void badInputChangesNothing(String line, int code, String message) throws IOException {
        site.config(NEW + "receivers:\n" + phone("ann", "")
                + "oncall: {people: {ann: {receivers: ann-phone}}, rotas: {oncall: {people: ann}}}\n");
        assertThat(refused(line.replace("ANN", topic("ann")).replace("BOB", topic("bob")), code))
                .contains(message);
    }
}
