package io.tocsin.evaluate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Releases;
import io.tocsin.evaluate.earlier.OlderRules;
import io.tocsin.evaluate.parse.CauseLink;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleMarks;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the rule files of earlier releases get when they load, and that today's files need none of it. */
class OlderRulesTest {
    private static final String DISK = "a disk that fills is a consequence of its usage";
    private static final String NODE = "alerts about a failed node are consequences of its failure";
    private static final String PAGER = "critical goes to PagerDuty";
    private static final RuleFiles TODAY = new RuleFiles(today());

    private static Map<String, String> today() {
        return texts(Path.of("rules"));
    }

    private static Map<String, String> released(String release) {
        return texts(Releases.rules(release));
    }

    /** Only the files that name causes, route or escalate, and the one that raises {@code disk_full}. */
    private static Map<String, String> texts(Path folder) {
        Map<String, String> texts = new TreeMap<>(RuleFolder.read(folder, false).texts());
        texts.values().removeIf(text -> !text.matches("(?s).*(new (Consequence|Route|Escalation)|\"disk_full\").*"));
        return texts;
    }

    private static boolean getsTheDiskCause(Map<String, String> texts) {
        return new RuleFiles(texts).compilable().containsKey(OlderRules.FILE);
    }

    private static CauseLink link(Map<String, String> texts, String rule) {
        return new RuleFiles(texts).marks().getOrDefault(rule, RuleMarks.NONE).link();
    }

    @Test
    void defaultRulesSayThemselvesWhatTheyMean() {
        Map<String, RuleMarks> marks = TODAY.marks();
        TODAY.rules().forEach((name, rule) -> {
            RuleMarks written = RuleMarks.of(RuleAttributes.annotations(rule));
            assertThat(marks.getOrDefault(name, RuleMarks.NONE)).as(name).isEqualTo(written);
            assertThat(written.link().notWithinPrometheus())
                    .as(name)
                    .isEqualTo(rule.text().contains("new Consequence"));
        });
        assertThat(TODAY.compilable()).doesNotContainKey(OlderRules.FILE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "9947d939", "ccae0988", "a869089e", "bcbc7798"})
    void releasedRulesGetTheMarksOfTodaysRules(String release) {
        RuleFiles files = new RuleFiles(released(release));
        Map<String, RuleMarks> expected = new TreeMap<>(TODAY.marks());
        expected.keySet().removeIf(name -> !name.equals(DISK) && !files.rules().containsKey(name));
        // Without that mark, their rules for Slack and PagerDuty also route to the rota and by the key alerts.
        expected.replaceAll((name, marks) -> new RuleMarks(marks.fallback(), false, marks.link(), null));
        expected.values().removeIf(RuleMarks.NONE::equals);
        // No release had this rule's wait in Java, so there is none to supply.
        expected.replace(
                "a replica without its primary is a consequence of the primary being down",
                RuleMarks.of(Map.of(RuleMarks.NOTIFY_AFFECTED, "", RuleMarks.NOT_WITHIN_PROMETHEUS, "")));

        assertThat(files.marks()).isEqualTo(expected).containsKeys(DISK, PAGER);
        assertThat(files.compilable()).containsKey(OlderRules.FILE);
    }

    @Test
    void releasedRulesThatHaveTheirOwnMarksGetNothingAdded() {
        RuleFiles files = new RuleFiles(released("9ca00f9b"));

        assertThat(files.marks()).containsKeys(DISK, PAGER);
        files.rules()
                .forEach((name, rule) -> assertThat(files.marks().getOrDefault(name, RuleMarks.NONE))
                        .as(name)
                        .isEqualTo(RuleMarks.of(RuleAttributes.annotations(rule))));
        assertThat(files.compilable()).doesNotContainKey(OlderRules.FILE);
    }

    @Test
    void olderFolderKeepsTheDiskCauseBesideOneNewerFile() {
        Map<String, String> texts = released("bcbc7798");
        texts.put("cause/node_failure.drl", today().get("cause/node_failure.drl"));
        assertThat(getsTheDiskCause(texts)).isTrue();
    }

    @Test
    void deletedDiskCauseStaysAwayBesideOneOlderFile() {
        Map<String, String> texts = today();
        texts.remove("cause/disk.drl");
        texts.put("cause/node_failure.drl", released("ccae0988").get("cause/node_failure.drl"));

        assertThat(getsTheDiskCause(texts)).isFalse();
        assertThat(link(texts, NODE)).isEqualTo(TODAY.marks().get(NODE).link());
    }

    @Test
    void disabledDiskCauseIsNotSuppliedToAnOlderFolder() {
        Map<String, String> texts = released("a869089e");
        texts.put("site/disk.drl", today().get("cause/disk.drl").replace("\nwhen\n", "\nenabled false\nwhen\n"));
        assertThat(getsTheDiskCause(texts)).isFalse();
    }

    @Test
    void retitledCopyOfAnOlderRuleStillLinksNoAlertsOfPrometheus() {
        String text = released("bcbc7798").get("cause/node_failure.drl").replace(NODE, "our nodes");
        assertThat(link(Map.of("cause/node_failure.drl", text), "our nodes").notWithinPrometheus())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"site/own.drl", "cause/node_failure.drl"})
    void ruleThatAUserHasAddedMeansOnlyWhatItSays(String file) {
        String older = released("bcbc7798").get("cause/node_failure.drl");
        Map<String, String> texts = new TreeMap<>(Map.of("cause/node_failure.drl", older));
        texts.merge(file, older.substring(0, older.indexOf("/**")), (present, header) -> present);
        texts.merge(file, """
                rule "ours" @notify_affected
                when $cause : Alert(alertType == "a", $n : node) $a : Alert(alertType == "b", node == $n)
                then insertLogical(new Consequence($a.id(), $cause.id())); end
                """, String::concat);

        assertThat(link(texts, "ours")).isEqualTo(new CauseLink(true, false, false, false, null, false));
    }

    @Test
    void writtenAnnotationWinsOverTheTitle() {
        String pager = today().get("routing/pagerduty.drl").replace("@fallback", "@fallback(false)");
        String node = today().get("cause/node_failure.drl")
                .replace("@not_within_prometheus", "@not_within_prometheus(false)");
        Map<String, String> texts = Map.of("routing/pagerduty.drl", pager, "cause/node_failure.drl", node);

        assertThat(new RuleFiles(texts).marks().get(PAGER).fallback()).isFalse();
        assertThat(link(texts, NODE)).isEqualTo(new CauseLink(true, false, false, false, null, false));
    }
}
