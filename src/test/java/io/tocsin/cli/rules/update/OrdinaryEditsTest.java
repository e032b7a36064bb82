package io.tocsin.cli.rules.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.cli.CliFixture.Result;
import io.tocsin.cli.rules.update.UpdatePlan.Entry;
import io.tocsin.cli.rules.update.merge.FileMerge;
import io.tocsin.config.share.RuleTree;
import io.tocsin.evaluate.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Eight edits that sites commonly make, in the folders of four releases. However much the defaults have been rewritten since, none may
 * be lost and at most one may conflict. If this fails after a change of the defaults, such sites could not take that change.
 */
@Slow
class OrdinaryEditsTest {
    private static final String OWN_ROW =
            "jvm_threads,warning,jvm_threads_current,*,,max,2000,,5m,many threads,none: ours";

    /** The values are odd ones, so that they are found in whatever file their rule is now. */
    private static final List<String> EDITS = List.of(
            "limit\\(88\\.5\\)",
            "limit\\(777\\)",
            "(?m)^redis_down,.*,137s,",
            "holdFor\\(\"23s\"\\)",
            "holdFor\\(\"41s\"\\)",
            "enabled false",
            "(?m)^jvm_threads,.*,2000,");

    @TempDir
    Path home;

    private ReleasedFolder edited(String release, String deletedRow) throws IOException {
        ReleasedFolder site = ReleasedFolder.of(release, home);
        site.edit("rules/threshold/memory.drl", text -> text.replace("limit(85)", "limit(88.5)"));
        site.edit("rules/threshold/latency.drl", text -> text.replace("limit(500)", "limit(777)"));
        site.edit("rules/redis/redis.csv", text -> text.replaceFirst("(?m)^(redis_down,.*),30s,", "$1,137s,"));
        site.edit("rules/quorum/quorum_lost.drl", text -> text.replace("holdFor(\"5s\")", "holdFor(\"23s\")"));
        site.edit("rules/quorum/node_failure.drl", text -> text.replace("holdFor(\"10s\")", "holdFor(\"41s\")"));
        site.edit("rules/quorum/probes_disagree.drl", text -> text.replace("\nwhen\n", "\n    enabled false\nwhen\n"));
        site.edit("rules/jvm/jvm.csv", text -> text + OWN_ROW + "\n");
        site.edit("rules/etcd/etcd.csv", text -> text.replaceFirst("\n#.*\n" + deletedRow + ",.*\n", ""));
        return site;
    }

    private static void assertAllEdits(Collection<String> rules, String deletedRow) {
        EDITS.forEach(
                edit -> assertThat(rules.stream().anyMatch(Pattern.compile(edit).asPredicate()))
                        .as(edit)
                        .isTrue());
        assertThat(rules.stream().flatMap(String::lines))
                .noneMatch(line ->
                        line.startsWith(deletedRow + ",") || line.contains("Finding.of(\"" + deletedRow + "\""));
    }

    @ParameterizedTest
    @CsvSource({
        "9ca00f9b, etcd_elections",
        "cb3304dc, etcd_writes_refused",
        "3c06af78, etcd_writes_refused",
        "188e5dc7, etcd_writes_refused"
    })
    void planKeepsThemAndTakesAllOurOtherChanges(String release, String deletedRow) throws Exception {
        ReleasedFolder site = edited(release, deletedRow);
        UpdatePlan plan = site.plan();
        new UpdateWriter(Installation.below(home), plan, home.resolve("copies")).write();

        Map<String, String> rules = RuleTree.read(home.resolve("rules")).rules();
        assertAllEdits(rules.values(), deletedRow);
        assertThat(plan.kept().stream().map(one -> one.name() + ": " + one.merge()))
                .hasSizeLessThanOrEqualTo(1);
        List<String> differences = new ArrayList<>();
        for (Entry one : plan.entries()) {
            if (one.becomesCurrent() && one.shipped() != null) {
                differences.addAll(new FileMerge(one.name()).differences(one.shipped(), site.read(one.name())));
            }
        }
        assertThat(differences).hasSize(8 - plan.kept().size());
        assertThat(site.plan().changes()).isEmpty();
    }

    @Test
    void fileIsKeptIfTheSiteHasDisabledOrEditedARuleThatIsGone() throws Exception {
        ReleasedFolder site = ReleasedFolder.of("cb3304dc", home);
        site.edit(
                "rules/linux/links.drl", text -> text.replace("has no link\"\n", "has no link\"\n    enabled false\n"));
        site.edit("rules/threshold/network.drl", text -> text.replace("limit() - 10", "limit() - 25"));
        site.edit("rules/cause/likely.drl", text -> text.replace("\"memory_full\"), $id", "\"quota\"), $id"));
        UpdatePlan plan = site.plan();
        new UpdateWriter(Installation.below(home), plan, home.resolve("copies")).write();

        assertThat(plan.kept())
                .extracting(Entry::name)
                .containsExactlyInAnyOrder(
                        "rules/linux/links.drl", "rules/threshold/network.drl", "rules/cause/likely.drl");
        assertThat(new RuleFiles(RuleTree.read(home.resolve("rules")).rules()).errors())
                .isEmpty();
    }

    @Test
    void fileIsKeptIfTheSiteHasDeletedARuleThatIsNowPartOfAnother() throws Exception {
        ReleasedFolder site = ReleasedFolder.of("cb3304dc", home);
        site.edit(
                "rules/linux/links.drl",
                text -> text.replaceFirst("(?s)rule \"a network card still has no link\".*?\nend\n", ""));

        assertThat(site.plan().kept().stream().map(one -> one.name() + ": " + one.merge()))
                .singleElement()
                .asString()
                .contains("rules/linux/links.drl", "you have deleted the rule \"a network card still has no link\"");
    }

    @Test
    void commandUpdatesTheFolderOfVersion040() throws Exception {
        update("188e5dc7", "etcd_writes_refused");
    }

    @Test
    @Release
    void commandUpdatesTheFolderOfVersion030() throws Exception {
        update("3c06af78", "etcd_writes_refused");
    }

    @Test
    @Release
    void commandUpdatesTheFolderOfVersion020() throws Exception {
        update("cb3304dc", "etcd_writes_refused");
    }

    @Test
    @Release
    void commandUpdatesTheFolderOfTheReleaseBefore() throws Exception {
        update("9ca00f9b", "etcd_elections");
    }

    /** The command also compiles the result, and gives up each merge that fails a case which passed before. */
    private void update(String release, String deletedRow) throws Exception {
        ReleasedFolder site = edited(release, deletedRow);

        Result result = site.run("rules", "update");

        assertThat(result.code()).as(result.err()).isZero();
        assertAllEdits(RuleTree.read(home.resolve("rules")).rules().values(), deletedRow);
        assertThat(result.out()).doesNotContain("files stay without our changes");
        assertThat(result.out().lines()).hasSizeLessThan(60);
    }
}
