package io.tocsin.cli.rules.update.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Merges of one rule file and of one table. */
class FileMergeTest {
    private static final String HEAD = "package rules;\n\nimport io.tocsin.model.*;\n";
    private static final String BUSY = """

            /** A queue is long. */
            rule "queue is long"
            when
                $m : Metric(name == "queue", value > 90)
            then
                insertLogical(Finding.of("queue", $m).warning("long").holdFor("30s").quietFor("15s"));
            end
            """;
    private static final String IDLE = """

            /** Nothing is sold. */
            rule "shop is idle"
            when
                Total(metric == "orders", over == "1h", sum < 1, $c : cluster)
            then
                insertLogical(Finding.ofCluster("idle", $c).critical("no orders"));
            end
            """;
    private static final String RULES = HEAD + BUSY + IDLE;

    private static final String HEADER = "# Queues.\n\nalert,severity,metric,node,limit,hold,message\n";
    private static final String LONG = "\n# A batch may wait.\nlong,warning,depth,*,10,1m,\"long, very\"\n";
    private static final String OLD = "\nold,critical,age,*,60,5m,too old\n";
    private static final String NEW = "\n# Nobody reads.\nunread,critical,readers,*,0,2m,no reader\n";
    private static final String TABLE = HEADER + LONG + OLD;

    private final FileMerge drl = new FileMerge("rules/a.drl");
    private final FileMerge csv = new FileMerge("rules/a.csv");

    private String rules(String site, String ours) throws Conflict {
        return drl.merged(RULES, site, ours, Set.of());
    }

    private String table(String site, String ours) throws Conflict {
        return csv.merged(TABLE, site, ours, Set.of());
    }

    @Test
    void titleAndRemarksOfATableStay() throws Conflict {
        String site = "Our queues; May\n"
                + TABLE.replace(",message\n", ",message,Remarks\n").replace("too old", "too old,ask Ann");
        assertThat(table(site, TABLE.replace(",10,", ",20,")))
                .isEqualTo(site.replace(",10,1m,\"long, very\"", ",20,1m,\"long, very\","));
    }

    @Test
    void newLayoutAndCommentsConflictWithNothing() throws Conflict {
        String ours = RULES.replace("A queue is long.", "Work piles up.")
                .replace(", value", ",\n        // more than an hour of work\n        value")
                .replace(").holdFor", ")\n        .holdFor");
        assertThat(rules(RULES.replace("90", "95").replace("30s", "2m"), ours))
                .isEqualTo(ours.replace("90", "95").replace("30s", "2m"));
    }

    @Test
    void limitAndHoldMergeWithOtherChangesOfTheirRule() throws Conflict {
        String ours = RULES.replace("> 90)", "> limit(90), fresh)").replace(".quietFor(\"15s\")", "");
        assertThat(rules(RULES.replace("90", "95").replace("30s", "2m"), ours))
                .isEqualTo(ours.replace("90", "95").replace("30s", "2m"));
    }

    @Test
    void constraintsAndAttributesOfBothSidesAreKept() throws Conflict {
        String site = RULES.replace("90)", "90, node != \"db1\")").replace("long\"\n", "long\"\n    enabled false\n");
        String ours = RULES.replace("90)", "90, fresh)").replace("queue is long\"", "queue grows\"\n    @minor");
        assertThat(rules(site, ours))
                .contains("rule \"queue grows\"\n    @minor\n    enabled false\nwhen", "> 90, fresh, node != \"db1\")");
    }

    @Test
    void valueConflictsWithOurValueAndWithANewMeaning() {
        for (String ours : Set.of(RULES.replace("90", "80"), RULES.replace("> 90", "< 90"))) {
            assertThatExceptionOfType(Conflict.class)
                    .isThrownBy(() -> rules(RULES.replace("90", "95"), ours))
                    .withMessageContaining("the rule \"queue is long\"");
        }
    }

    @Test
    void holdThatBothSidesAddConflicts() {
        assertThatExceptionOfType(Conflict.class)
                .isThrownBy(() -> rules(
                        RULES.replace("orders\"));", "orders\").holdFor(\"1h\"));"),
                        RULES.replace(".critical(", ".holdFor(\"5m\").critical(")));
    }

    @Test
    void commentsOfTheSiteStay() throws Conflict {
        String site = RULES.replace("/** A queue", "// agreed in May\n/** A queue")
                .replace("Nothing is sold.", "Call the shop.")
                .replace(
                        "\"long\").holdFor(\"30s\").quietFor", "\"long\").holdFor(\"30s\") // ours\n        .quietFor");
        String ours = RULES.replace("A queue is long.", "Work piles up.")
                .replace("Nothing is sold.", "No orders.")
                .replace(".quietFor(\"15s\")", "");
        assertThat(rules(site, ours))
                .contains("// agreed in May", "/** Work piles up. */\nrule", "/** Call the shop. */", "// ours\n")
                .doesNotContain("No orders.", "A queue is long.", "quietFor");
        assertThat(rules(site, HEAD + IDLE))
                .contains("// agreed in May", "// ours\n")
                .doesNotContain("queue is");
    }

    @Test
    void deletedRuleStaysAwayEvenIfWeChangeAndRenameIt() throws Conflict {
        String renamed = BUSY.replace("queue is long\"", "queue grows\"").replace("90", "80");
        assertThat(rules(HEAD + IDLE, HEAD + renamed + IDLE)).isEqualTo(HEAD + IDLE);
    }

    @Test
    void deletedRuleThatWeFoldIntoAnotherConflicts() throws Conflict {
        String opens = """
                rule "a link is lost"
                when $m : Metric(name == "carrier", value == 0) Window(maximum == 1)
                then insertLogical(Finding.of("link_down", $m).warning("no link"));
                end
                """;
        String keeps = """
                rule "still no link"
                when $m : Metric(name == "carrier", value == 0) Alert(alertType == "link_down")
                then insertLogical(Finding.of("link_down", $m).warning("no link"));
                end
                """;
        String folded = opens.replace("));", ").staysWhile(Metric(value == 0)));");
        String base = RULES + opens + keeps;
        FileMerge file = new FileMerge("links.drl");
        assertThatExceptionOfType(Conflict.class)
                .isThrownBy(() -> file.merged(base, RULES + opens, RULES + folded, Set.of()))
                .withMessageContainingAll("you have deleted the rule \"still no link\"", "a link is lost");

        String unrelated = RULES.replace("90", "80") + opens;
        assertThat(file.merged(base, RULES + opens, unrelated, Set.of())).isEqualTo(unrelated);
        assertThat(file.merged(base, RULES, RULES + folded, Set.of())).isEqualTo(RULES);
        assertThat(file.merged(base, RULES + folded, RULES + folded, Set.of())).isEqualTo(RULES + folded);
    }

    @Test
    void ruleThatTheSiteHasRenamedGetsOurChange() throws Conflict {
        String site = RULES.replace("queue is long\"", "queue is above 95\"").replace("> 90", "> 95");
        assertThat(rules(site, RULES.replace("15s", "1m"))).isEqualTo(site.replace("15s", "1m"));
    }

    @Test
    void editOfARuleThatWeRemoveConflicts() {
        assertThatExceptionOfType(Conflict.class)
                .isThrownBy(() -> rules(RULES.replace("90", "95"), HEAD + IDLE))
                .withMessageContaining("which we have removed");
    }

    @Test
    void importsAndRulesOfBothSidesAreKept() throws Conflict {
        assertThat(drl.merged(
                        HEAD + BUSY,
                        HEAD + "import java.util.Map;\n" + BUSY + IDLE.stripTrailing(),
                        HEAD + "import java.util.List;\n" + BUSY + "\nfunction int one() { return 1; }\n",
                        Set.of()))
                .isEqualTo(HEAD + "import java.util.Map;\nimport java.util.List;\n" + BUSY + IDLE
                        + "\nfunction int one() { return 1; }\n");
    }

    @Test
    void rowsThatBothSidesAppendAreKeptAndTheSitesComesFirst() throws Conflict {
        String own = "own,warning,size,*,5,,too large\n";
        assertThat(table(TABLE + own, TABLE + NEW)).isEqualTo(TABLE + own + NEW);
    }

    @Test
    void tableWithAsManyRowsAsAreAllowedMerges() throws Conflict {
        String own = IntStream.range(0, 19_990)
                .mapToObj(node -> "own,warning,size,n" + node + ",5,,large\n")
                .collect(Collectors.joining());
        assertThat(table(TABLE + own, TABLE + NEW)).isEqualTo(TABLE + own + NEW);
    }

    @Test
    void exceptionStaysBeforeItsGeneralRowWhereverWeMoveThat() throws Conflict {
        String exception = "old,critical,age,db*,600,5m,too old\n";
        assertThat(table(HEADER + LONG + exception + OLD, HEADER + OLD + LONG))
                .containsSubsequence(exception, OLD.strip());
    }

    @Test
    void cellsOfOneRowMergeAndTheSameCellConflicts() throws Conflict {
        String site = TABLE.replace(",10,1m", ",20,1m");
        assertThat(table(site, TABLE.replace(",10,1m", ",10,3m"))).isEqualTo(TABLE.replace(",10,1m", ",20,3m"));
        assertThatExceptionOfType(Conflict.class)
                .isThrownBy(() -> table(site, TABLE.replace(",10,1m", ",15,1m")))
                .withMessage("you have changed the limit of the row long (warning) to \"20\", and we to \"15\"");
    }

    @Test
    void rowWithAnotherSeverityIsStillThatRow() throws Conflict {
        String site = TABLE.replace("old,critical", "old,warning");
        assertThat(table(site, TABLE.replace("60,5m", "60,9m"))).isEqualTo(site.replace("60,5m", "60,9m"));
    }

    @Test
    void deletedRowStaysAwayAndItsAlertDoesNotReturnByAnotherRow() throws Conflict {
        assertThat(table(HEADER + LONG, TABLE.replace("too old", "stale") + NEW))
                .isEqualTo(HEADER + LONG + NEW);
        assertThatExceptionOfType(Conflict.class)
                .isThrownBy(() -> table(HEADER + OLD, TABLE + "long,critical,depth,*,99,1m,full\n"))
                .withMessageContaining("you have deleted the alert long");
    }

    @Test
    void rowOfTheSiteGetsOurNewColumn() throws Conflict {
        String ours = TABLE.replace("node,", "node,labels,").replace("*,", "*,,");
        assertThat(table(TABLE + "own,warning,size,*,5,,large\n", ours))
                .isEqualTo(ours + "own,warning,size,*,,5,,large\n");
    }

    @Test
    void tableFromASpreadsheetKeepsItsSeparatorAndColumns() throws Conflict {
        String site = """
                sep=;
                # Queues.;;;;;;;
                ;;;;;;;
                Alert;Severity;Metric;Node;Limit;Hold;Message;Comment
                long;warning;depth;*;20;1m;long, very;"two
                lines"
                old;critical;age;*;60;5m;too old;
                """;
        assertThat(table(site, TABLE.replace("too old", "old; very") + NEW))
                .isEqualTo(site.replace("too old", "\"old; very\"")
                        + "\n# Nobody reads.\nunread;critical;readers;*;0;2m;no reader;\n");
    }

    @Test
    void tableThatCannotBeReadIsNotMerged() {
        for (String site : Set.of(TABLE + "a,b,c,d,e,f,\"open\n", TABLE + "a,b,c,d,e,f,g,h\n", "# \ufffd\n" + TABLE)) {
            assertThatExceptionOfType(Conflict.class).isThrownBy(() -> table(site, TABLE + NEW));
        }
    }
}
