package io.tocsin.cli.rules.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.rules.update.UpdatePlan.Outcome;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.platform.settings.ShippedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Merges in a small product with one earlier release. Its rules are tables, which compile quickly. */
class MergeTest {
    private static final String HEADER = "metric,node,direction,limit,clear,hold,severity,runbook\n";
    private static final String QUEUE = "rules/queue.csv";
    private static final String QUEUE_CASES = "rules/queue.scenario.yaml";
    private static final String POOL = "rules/pool.csv";

    private final Map<String, String> released =
            new TreeMap<>(Map.of(QUEUE, table("queue", 10, 30), POOL, table("pool", 10, 30)));
    private final Map<String, String> shipped =
            new TreeMap<>(Map.of(QUEUE, table("queue", 10, 99), POOL, table("pool", 10, 99)));
    private final Map<String, String> present =
            new TreeMap<>(Map.of(QUEUE, table("queue", 11, 30), POOL, table("pool", 11, 30)));

    @TempDir
    Path folder;

    private static String table(String name, int first, int last) {
        return HEADER + row(name + "_a", first) + row(name + "_b", 20) + row(name + "_c", last);
    }

    private static String row(String metric, int limit) {
        return metric + ",*,max," + limit + ",,0s,warning,none: größer\n";
    }

    private static String firesAt(int value) {
        return """
                cases:
                - name: a long queue fires
                  timeline:
                  - {at: 0s, send: {type: metric, node: n1, name: queue_c, value: %d}}
                  - {at: 5s, expect: {alerts: [{state: firing}]}}
                """.formatted(value);
    }

    private DefaultFiles defaults() {
        return new DefaultFiles(
                released.keySet().stream()
                        .map(name -> "first " + DefaultFiles.hash(released.get(name)) + " " + name)
                        .toList(),
                name -> Stream.ofNullable(released.get(name)).toList(),
                shipped);
    }

    private Installation install(String name) throws IOException {
        Path rules = Files.createDirectories(folder.resolve(name + "/rules"));
        Files.createDirectories(rules.resolveSibling("config/exporters"));
        for (String file : present.keySet()) {
            Files.writeString(rules.resolveSibling(file), present.get(file));
        }
        return new Installation(rules, rules.resolveSibling("config/tocsin.yaml"));
    }

    private UpdatePlan plan(Installation site) throws IOException {
        return UpdatePlan.of(site, defaults());
    }

    private UpdatePlan checked() throws Exception {
        Installation site = install("site");
        try (UpdateCheck check = new UpdateCheck(
                site, defaults(), site.rules(), rules -> new RuleFiles(RuleFolder.read(rules, false)).errors())) {
            UpdateCheck.Result result = check.of(plan(site));
            assertThat(result.errors()).isEmpty();
            return result.plan();
        }
    }

    private static List<String> changed(UpdatePlan plan) {
        return plan.changes().stream().map(UpdatePlan.Entry::name).toList();
    }

    private static String objection(UpdatePlan plan) {
        return plan.with(Outcome.EDITED).get(0).merge().objection();
    }

    @Test
    void editSurvivesOtherLineEndsAndAKillAfterAnyStep() throws IOException {
        present.put(QUEUE, "\ufeff" + table("queue", 11, 30).strip().replace("\n", "\r\n"));
        for (int done = 0, steps = 1; done < steps; done++) {
            Installation site = install("killed" + done);
            List<UpdateWriter.Step> all = new UpdateWriter(site, plan(site), site.besideRules("copies")).steps();
            steps = all.size();
            for (UpdateWriter.Step step : all.subList(0, done)) {
                step.run();
            }
            new UpdateWriter(site, plan(site), site.besideRules("later")).write();

            assertThat(site.read(shipped.keySet()))
                    .isEqualTo(Map.of(QUEUE, table("queue", 11, 99), POOL, table("pool", 11, 99)));
            assertThat(plan(site).changes()).isEmpty();
        }
    }

    @Test
    void ownOrEmptyFileWithTheNameOfADefaultIsNotMerged() throws IOException {
        present.put(QUEUE, HEADER + "own,db1,min,1,2,5m,critical,none: ours\n");
        present.put(POOL, "");
        assertThat(plan(install("site")).kept()).hasSize(2).allMatch(one -> one.merge() == null);
    }

    @Test
    void scenarioIsUpdatedBesideAnEditUnlessThatConflicts() throws IOException {
        released.put(QUEUE_CASES, firesAt(50));
        present.put(QUEUE_CASES, firesAt(50));
        shipped.put(QUEUE_CASES, firesAt(100));
        assertThat(changed(plan(install("merged")))).containsExactly(POOL, QUEUE, QUEUE_CASES);

        present.put(QUEUE, table("queue", 11, 99));
        assertThat(changed(plan(install("current")))).containsExactly(POOL, QUEUE_CASES);

        present.put(QUEUE, table("queue", 10, 31));
        UpdatePlan conflicting = plan(install("conflicting"));
        assertThat(changed(conflicting)).containsExactly(POOL);
        assertThat(objection(conflicting)).contains("the limit of the row queue_c");
    }

    @Test
    void mergeIsGivenUpOnlyIfItFailsACaseThatPassedBefore() throws Exception {
        present.put("rules/own.scenario.yaml", firesAt(50));
        UpdatePlan plan = checked();
        assertThat(changed(plan)).containsExactly(POOL);
        assertThat(objection(plan)).endsWith("rules/own.scenario.yaml: a long queue fires");

        present.put("rules/own.scenario.yaml", firesAt(5));
        assertThat(changed(checked())).containsExactly(POOL, QUEUE);
    }

    @Test
    void mergeIsNotBlamedForWhatAReplacedFileBreaks() throws Exception {
        present.put("rules/own.scenario.yaml", firesAt(50));
        present.put(QUEUE, released.get(QUEUE));
        assertThat(changed(checked())).containsExactly(POOL, QUEUE);
    }

    @Test
    void mappingThatWouldHaveAKeyTwiceStays() throws Exception {
        String name = "config/exporters/redis.yaml";
        String mapping = "# the readings of Redis\n";
        String key = "foreground: [redis_latency_seconds]\n";
        released.put(name, mapping);
        present.put(name, mapping + key.replace("redis_", "own_"));
        shipped.put(name, key + mapping);
        // an unedited file shows which release the folder is from
        released.put("rules/README.md", "first");
        present.put("rules/README.md", "first");
        shipped.put("rules/README.md", "second");

        UpdatePlan plan = checked();
        assertThat(changed(plan)).containsExactly("rules/README.md", POOL, QUEUE);
        assertThat(objection(plan)).startsWith("the result would fail in " + name);
    }

    @Test
    void everyReleasedVersionIsShippedAsABase() {
        ReleasedTexts texts = new ReleasedTexts();
        assertThat(ShippedFiles.released())
                .map(line -> line.split(" "))
                .allSatisfy(words ->
                        assertThat(texts.of(words[2])).map(DefaultFiles::hash).contains(words[1]));
    }
}
