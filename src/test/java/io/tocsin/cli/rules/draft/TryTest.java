package io.tocsin.cli.rules.draft;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.RuleBlocker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command {@code try} on an hour of readings in a file, without a running Tocsin. */
@Slow
class TryTest {
    private static final Instant BEGIN = Instant.parse("2026-01-05T13:00:00Z");
    private static final String GROWS = "Window(metric == \"postfix_queue\", over == \"10m\", increase > 500)";
    private static final String LONG = "Metric(name == \"postfix_queue\", value > 600)";

    @TempDir
    Path folder;

    private Path rules;
    private Path readings;

    /** The queue of mx-1 grows from 13:45 on, and that of mx-2 has jumped at 13:12. */
    @BeforeEach
    void writeSite() throws IOException {
        rules = Drafts.site(folder.resolve("rules"));
        write("config/tocsin.yaml", """
                receivers:
                  slack: {url: "http://127.0.0.1:1/never-called"}
                  dba: {type: webhook, url: "http://127.0.0.1:1/never-called"}
                """);
        write("config/exporters/site.yaml", "drop: [noise_*]\n");
        StringBuilder csv = new StringBuilder("timestamp,type,cluster,node,name,value,labels.pool\n");
        for (int minute = 0; minute <= 60; minute++) {
            for (String row : List.of(
                    "default,mx-1,postfix_queue," + Math.max(0, minute - 45) * 150 + ",",
                    "default,mx-2,postfix_queue," + (minute < 12 ? 0 : minute < 58 ? 640 : 1050) + ",",
                    "default,mx-2,workers,0,spare",
                    "default,mx-1,pay_count_per_second,1,",
                    "default,mx-1,jobs_waiting,60,",
                    "west,mx-3,jobs_waiting,60,")) {
                csv.append(BEGIN.plusSeconds(60L * minute) + ",metric," + row + "\n");
            }
        }
        readings = write("hour.csv", csv.toString());
    }

    private void addSeries(String node, String metric, String pool, IntUnaryOperator atMinute) throws IOException {
        for (int minute = 0; minute <= 60; minute++) {
            Files.writeString(
                    readings,
                    "%s,metric,default,%s,%s,%s,%s\n"
                            .formatted(
                                    BEGIN.plusSeconds(60L * minute), node, metric, atMinute.applyAsInt(minute), pool),
                    StandardOpenOption.APPEND);
        }
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private String[] words(Object draft, String... more) {
        return Stream.concat(
                        Stream.of(
                                "try",
                                draft,
                                readings,
                                "--rules",
                                rules,
                                "--config",
                                folder.resolve("config/tocsin.yaml")),
                        Stream.of(more))
                .map(Object::toString)
                .toArray(String[]::new);
    }

    private PackagedJar.Result run(Object draft, String... more) {
        return LocalAppliance.command(Map.of(), words(draft, more));
    }

    private String answer(Object draft, String... more) {
        PackagedJar.Result result = run(draft, more);
        assertThat(result.code()).as(result.all()).isZero();
        return result.out();
    }

    @Test
    void draftShowsItsMatchesItsAlertsAndWhoWouldBeNotified() throws IOException {
        Path draft = write("queue.drl", Drafts.on(GROWS));

        assertThat(answer(draft)).startsWith("""
                "the queue is long"                                   on the last hour, up to 2026-01-05 14:00:00
                  Window(metric == "postfix_queue", over == "10m")    2 series
                    increase > 500                                    1 matches, and the next is mx-2 at 410

                  would fire now    critical  mx-1: mails wait   ▁▁▁▁▁▁▁▁▁███  since 13:49
                  would have fired  critical  mx-2: mails wait   ▁▁█▁▁▁▁▁▁▁▁▅  13:12, for 10 min
                  would notify      slack at once""").contains("Causes and alert groups are left out");
        assertThat(answer(draft, "--since", "5m"))
                .contains("on the last 5 min", "would fire now")
                .doesNotContain("would have fired", "fill only");
        assertThat(answer(draft, "-q")).isEqualTo("mx-1/postfix_queue\n");
        assertThat(io.tocsin.cli.output.Json.parse(answer(draft, "-o", "json"))
                        .at("/rules/0/alerts/0/since")
                        .asText())
                .isEqualTo("2026-01-05T13:49:00Z");
    }

    @Test
    void patternListsItsFactsWithTheirFields() {
        assertThat(answer("$m : Metric(name == \"workers\", value == 0)"))
                .contains("1 matches", "mx-2  0", "labels[\"pool\"]=spare");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Metric(name == "postfix_qeue")                            | no metric postfix_qeue; did you mean postfix_queue?
            Metric(name == "noise_level")                             | is dropped before rules see it; remove noise_*
            Metric(name == "pay_count")                               | arrives as its rate pay_count_per_second
            Metric(name == "up", value == 0)                          | HealthCheck
            Metric(name == "workers", labels["pol"] == "spare")       | no series has the label pol; they have pool
            Metric(name == "workers", labels["pool"] == "main")       | no series has the pool main; they have spare
            Metric(name matches "postfix_.*", value > 9000)           | none matches, and the nearest is mx-1 at 2250
            Window(metric == "workers", over == "4h", coverage > 0.9) | % of the window of workers over 4h
            Window(metric == "workers", over == "5m", where == "pool=~m.*") | no series has the labels of
            Window(metric == "workers", over == "5m", where == "pool=~m.*") | no series has pool=~"m.*"; they have spare
            Total(metric == "workers", where == "pol=~s.*")           | no series has the label pol; they have pool
            Total(metric == "workers", by == "node, pol")             | not split by pol, as no series has the label pol; they have pool
            Metric(name == "workers", label(this, "pol") != "")       | it is empty
            Total(metric == "jobs_waiting", sum > 100)                | stops at the cluster
            ComponentHealth()                                         | nothing sends ComponentHealth()
            """)
    void emptyResultIsExplained(String pattern, String reason) {
        assertThat(answer(pattern)).contains(reason);
    }

    @Test
    void patternSeesTheDefaultFactsThatTheSiteConcludes() throws IOException {
        write("rules/own.drl", """
                package rules;
                import io.tocsin.model.*;
                rule "the shop is a service" when then insertLogical(new KnownService("shop")); end
                """);

        assertThat(answer("KnownService(name == \"shop\")")).contains("name=shop");
    }

    @Test
    void patternLoadsTheRulesOfTheSiteOnlyIfItNeedsThem() throws IOException {
        write("rules/own.drl", "declare Idle node : String end\nfunction double none() { return 0; }");
        assertThat(answer("Metric(name == \"workers\", value == none())")).contains("1 matches");
        assertThat(answer("Idle()")).contains("Idle");

        write("rules/broken.drl", "rule \"broken\" when");
        assertThat(answer("Metric(name == \"workers\", value == 0)")).contains("1 matches");
    }

    @Test
    void copyReplacesItsFileAndAnActiveFileSaysThatItIsLive() throws IOException {
        Path active = write("rules/mail/queue.drl", Drafts.on(LONG));
        write("rules/jobs/queue.drl", Drafts.on(LONG).replace("queue", "jobs"));

        assertThat(answer(write("queue.drl", Drafts.on(LONG.replace("600", "2000")))))
                .contains("in place of " + active, "2 alerts would change")
                .containsPattern("gone +critical  mx-2")
                .containsPattern("later, shorter +critical  mx-1");
        assertThat(run(active).err()).contains("each save goes live", "cp " + active);
    }

    @Test
    void draftUsesTheFactsOfTheSiteAndNoOtherRuleRuns() throws IOException {
        write(
                "rules/facts.drl",
                Drafts.HEADER + "declare Idle\n node : String\nend\n"
                        + Drafts.rule("idle", "$m : Metric(name == \"workers\", value == 0)", "new Idle($m.node())")
                        + Drafts.rule(
                                "throws",
                                "$m : Metric(name == \"workers\")",
                                "Finding.of(\"x\", $m).info($m.node().substring(99))"));

        assertThat(answer(write(
                        "queue.drl",
                        Drafts.on("Idle($n : node) Metric(name == \"postfix_queue\", node == $n, value > 600)"))))
                .containsPattern("node == \\$n +1 matches")
                .contains("critical  mx-2")
                .doesNotContain("mx-1");
    }

    @Test
    void answerSaysThatItLacksTheAlertsOfOtherRules() throws IOException {
        String note = "this depends on other alerts";

        assertThat(answer(write("queue.drl", Drafts.on(LONG + " not Alert(severity == Severity.WARNING)"))))
                .contains("would fire now", note);
        assertThat(answer("Outage()")).contains(note);
        assertThat(answer(write("queue.drl", Drafts.on(LONG)))).doesNotContain(note);
    }

    @Test
    void tablesOfLimitsExceptionsAndRoutesCanBeTried() throws IOException {
        String limits =
                "metric,node,direction,limit,clear,hold,severity,runbook\npostfix_queue,*,max,2000,,0s,warning,none: a test\n";
        assertThat(answer(write("mail.csv", limits)))
                .contains("the next is mx-2 at 1050", "would fire now    warning   mx-1");

        write("rules/mail.csv", limits);
        assertThat(answer(write("exceptions.csv", "alert,node,becomes\npostfix_queue_high,mx-1,off\n")))
                .contains("would not fire", "exceptions.csv:2")
                .containsPattern("gone +warning   mx-1");
        assertThat(answer(write("teams.csv", "labels,receivers\nteam=db,dba\n"), "--alert", "team=db severity=warning"))
                .contains("fits 1 of 1 alert", "would notify      dba at once", "without it        slack at once");
    }

    @Test
    void escalationShowsItsStepOrThatItIsDisplaced() throws IOException {
        String when = "$a : Alert(severity == Severity.CRITICAL, state == AlertState.FIRING%s)";
        String step = Drafts.rule("dba", when.formatted(""), "Escalation.step($a).to(\"dba\").after(\"10m\")");
        String level = Drafts.rule(
                "dba",
                when.formatted(", level == 0"),
                "new Escalation($a.id(), 1, minutes(10), List.of(\"dba\"), \"late\")");

        assertThat(answer(write("dba.drl", Drafts.HEADER + step))).contains("dba after 10 min");
        assertThat(answer(write("dba.drl", Drafts.HEADER + level)))
                .contains("the draft changes nothing", "loses its step to dba");
    }

    @Test
    void seriesThatKeepsAnAlertOpenIsNamed() throws IOException {
        String text =
                Drafts.on(GROWS).replace("wait\")", "wait\").staysWhile(Metric(name == \"workers\", value == 0))");

        assertThat(answer(write("queue.drl", text)))
                .contains("kept open by mx-2/workers{pool=spare}", "so would any other pool")
                .doesNotContain("$kept");
    }

    @Test
    void savedScenarioPassesNoticesAnotherLimitAndIsNotOverwritten() throws IOException {
        Path draft = write("rules/site/queue.drl", Drafts.on(GROWS));
        Path scenario = draft.resolveSibling("queue.scenario.yaml");
        String[] test = {"test", "--rules", rules.toString(), scenario.toString()};

        assertThat(run(draft, "--save").err()).contains("2 passing cases");
        assertThat(Files.readAllLines(scenario)).hasSizeLessThan(40);
        assertThat(LocalAppliance.command(Map.of(), test).code()).isZero();
        assertThat(LocalAppliance.command(Map.of(), "check", "--rules", rules.toString())
                        .all())
                .doesNotContain("site/queue");
        Files.writeString(draft, Drafts.on(GROWS.replace("500", "5000")));
        assertThat(run(draft, "--save").err()).contains("is not overwritten");
        assertThat(LocalAppliance.command(Map.of(), test).code()).isOne();
    }

    @Test
    void absentRowIsExplainedInItsOwnWords() throws IOException {
        assertThat(answer(write("mail.csv", """
                        metric,node,direction,limit,clear,hold,severity,runbook
                        workers,mx-*,absent,,,2m,warning,none: a test
                        postfix_queue,mx-1,absent,,,2m,warning,none: a test
                        """)))
                .containsPattern("workers of mx-\\* +3 known nodes\\s+arrives +from 1 node")
                .contains("would fire now    warning   mx-1", "the metric arrives from every node")
                .doesNotContain("HealthCheck", "pagesSkipped", "Source(", "Metric(", "$n");
    }

    @Test
    void barsOfAnAlternatingSeriesAreLevelAndThoseOfACounterShowItsRate() throws IOException {
        addSeries("mx-1", "heat", "", minute -> minute % 2 == 0 ? 72 : 92);
        addSeries("mx-1", "faults", "", minute -> (minute % 40 + 1) * 120);
        Path counter = write("faults.drl", Drafts.on("Window(metric == \"faults\", over == \"5m\", rate > 1)"));

        assertThat(answer(write("heat.drl", Drafts.on("Metric(name == \"heat\", value > 70)"))))
                .containsPattern("[▄▅]{12}");
        assertThat(answer(write("queue.drl", Drafts.on(LONG)))).contains("▁▁▁▁▁▁▁▁▁▃▅█", "▁▁▅▆▆▆▆▆▆▆▆█");
        assertThat(io.tocsin.cli.output.Json.parse(answer(counter, "-o", "json"))
                        .at("/rules/0/alerts/0/values"))
                .hasSize(12)
                .allMatch(value -> value.asDouble() == 2);
    }

    @Test
    void quietCaseOfARowSendsItsOwnSeriesOrIsSaidToBeLacking() throws IOException {
        addSeries("lb-1", "errors", "api", minute -> 9);
        addSeries("lb-1", "errors", "shop", minute -> 1);
        Path draft = write("mail.csv", """
                metric,node,direction,limit,clear,hold,severity,runbook
                errors,*,max,5,,0s,warning,none: a test
                workers,*,min,1,,0s,warning,none: a test
                """);

        assertThat(run(draft, "--save").err()).contains("3 passing cases", "no case in which workers_low stays quiet");
        assertThat(quietCase("mail", "errors_high")).contains("name: errors", "pool: shop");
    }

    @Test
    void quietCaseOfATotalIsAWholeGroup() throws IOException {
        for (String node : List.of("lb-1", "lb-2")) {
            for (String pool : List.of("api", "blog", "cart", "shop")) {
                addSeries(node, "errors", pool, minute -> pool.equals("shop") ? 1 : 9);
            }
        }
        Path draft = write("queue.drl", Drafts.on("Total(metric == \"errors\", by == \"pool\", sum > 5)"));

        assertThat(run(draft, "--save").err()).contains("2 passing cases").doesNotContain("no case");
        assertThat(quietCase("queue", "queue")).contains("lb-1", "lb-2", "pool: shop");
    }

    private String quietCase(String draft, String type) throws IOException {
        return Files.readString(folder.resolve(draft + ".scenario.yaml"))
                .split("raise no " + type)[1]
                .split("does_not_fire")[0];
    }

    @Test
    void watchGoesOnAfterADraftThatDoesNotCompileThrowsOrNeverReturns() throws IOException {
        Path draft = write("queue.drl", Drafts.on("Metric(nmae == \"workers\")"));
        try (RuleBlocker blocker = new RuleBlocker()) {
            Files.writeString(
                    readings, BEGIN + ",metric,default," + blocker.node() + ",workers,1,\n", StandardOpenOption.APPEND);
            try (Drafts.Watching watch =
                    new Drafts.Watching(words(draft, "--watch", "--set", "rules.stuck_after=3s"))) {
                assertThat(watch.answer()).contains(draft + ":8:", "nmae");
                Files.writeString(draft, Drafts.on(LONG).replace("\"mails wait\"", "$m.node().substring(99)"));
                assertThat(watch.answer()).contains(draft + ":6: rule \"the queue is long\" failed");
                Files.writeString(draft, Drafts.on("Metric(name == \"workers\", " + RuleBlocker.CONSTRAINT + ")"));
                assertThat(watch.answer()).contains(draft + ":6) did not return within 3s");
                Files.delete(draft);
                assertThat(watch.answer()).contains("no such file");
                Files.writeString(draft, Drafts.on(LONG));
                assertThat(watch.answer()).contains("would fire now");
            }
        }
    }

    @Test
    void controlCharactersInALabelStayText() throws IOException {
        Files.writeString(
                readings,
                BEGIN.plusSeconds(3600) + ",metric,default,mx-1,workers,1,a\u001b[2J\u0007b\n",
                StandardOpenOption.APPEND);
        String pattern = "Metric(name == \"workers\")";

        assertThat(List.of(
                        answer(pattern), answer(pattern, "-o", "json"), answer(write("queue.drl", Drafts.on(pattern)))))
                .allSatisfy(text -> assertThat(text).contains("[2J").doesNotContain("\u001b", "\u0007"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node_load1        | -q            | a pattern such as 'Metric(name == "node_load1")'
            none.drl          | -q            | none.drl: no such file
            Metric(nmae == 1) | -q            | pattern, column 8:
            Metric()          | --watch       | --watch: found a pattern
            Metric()          | --since=often | --since: found "often"; allowed: a duration
            Metric()          | --since=32d   | from 1s to 31d
            Metric()          | --alert=db    | --alert: found "db"
            a.drl             | b.drl         | found a second draft
            """)
    void wrongUseIsRefused(String draft, String option, String error) {
        PackagedJar.Result result = run(draft, option);

        assertThat(result.err()).contains(error);
        assertThat(result.code()).isEqualTo(2);
    }
}
