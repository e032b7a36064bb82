package io.tocsin.config.reload;

import static io.tocsin.config.reload.SimulatedMembers.DEFAULTS;
import static io.tocsin.config.reload.SimulatedMembers.FORMER_DEFAULTS;
import static io.tocsin.config.reload.SimulatedMembers.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.config.reload.SimulatedMembers.Member;
import io.tocsin.config.share.FolderOrigin;
import io.tocsin.config.share.RuleMerge.Mode;
import io.tocsin.config.share.RuleTree;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members that are reinstalled, restored, replaced or cloned. */
class RuleSharingTest {
    private static final RuleTree SITE = orders(90);

    private final SimulatedMembers members = new SimulatedMembers(SITE, new SimulatedDatabase(before -> {}));
    private final Member a = members.all.get(0);
    private final Member b = members.all.get(1);

    private static RuleTree orders(int limit) {
        return with(DEFAULTS, "orders.drl", "// " + limit);
    }

    private void deploy(RuleTree files) {
        members.all.forEach(member -> member.save(files));
        assertQuietWith(files);
    }

    private void assertAllRun(RuleTree files) {
        members.settle();
        assertThat(members.all).extracting(Member::running).containsOnly(files);
    }

    private void assertQuietWith(RuleTree files) {
        assertAllRun(files);
        assertThat(members.all).extracting(Member::alert).containsOnlyNulls();
    }

    private void editLikeALateDeploy() {
        for (int limit : List.of(100, 110)) {
            a.save(orders(limit));
            assertQuietWith(orders(limit));
        }
        b.save(orders(100));
        assertThat(b.alert()).as("a deploy has two minutes to catch up").isNull();
        assertAllRun(orders(110));
        assertThat(b.alert()).contains("your change of orders.drl is not active", "rules pull", "reload --force");
        assertThat(a.alert()).isNull();
    }

    @Test
    void editThatLooksLikeALateDeployRaisesAnAlertUntilAPull() {
        editLikeALateDeploy();
        b.kill();
        assertAllRun(orders(110));
        assertThat(b.alert()).contains("late deploy");
        b.save(orders(110));
        assertQuietWith(orders(110));
    }

    @Test
    void alertAboutALateDeployEndsWhenTheEditIsForced() {
        editLikeALateDeploy();
        b.save(b.folder, Mode.FORCED);
        assertQuietWith(orders(100));
    }

    @Test
    void alertAboutALateDeployEndsWhenAnotherMemberSharesThatVersion() {
        editLikeALateDeploy();
        a.save(orders(100));
        assertQuietWith(orders(100));
        a.save(orders(120));
        assertQuietWith(orders(120));
    }

    @Test
    void wholeEditOfAReinstalledMemberIsHeldBackUntilTheRulesAreDeployed() {
        a.replace(with(DEFAULTS, "new.drl", "// new"), FolderOrigin.INSTALLED);
        assertAllRun(SITE);
        a.kill();
        assertAllRun(SITE);
        assertThat(a.alert()).contains("new data folder", "orders.drl", "rules pull", "rules push");
        a.save(orders(100));
        assertQuietWith(orders(100));
        a.save(DEFAULTS);
        assertQuietWith(DEFAULTS);
    }

    @Test
    void defaultOfAnEarlierReleaseReplacesNoEditedFileEvenOnAllMembers() {
        RuleTree edited = with(DEFAULTS, "cpu.drl", "// edited");
        deploy(edited);
        members.all.forEach(member -> member.replace(FORMER_DEFAULTS, FolderOrigin.INSTALLED));
        assertAllRun(edited);
        b.save(b.folder, Mode.ALL);
        assertQuietWith(FORMER_DEFAULTS);
    }

    @Test
    void containerWithoutAVolumeDeploysEditsAndOtherDefaults() {
        RuleTree image = with(with(FORMER_DEFAULTS, "orders.drl", "// 100"), "disk.drl", null);
        a.replace(image, FolderOrigin.INSTALLED);
        assertQuietWith(image);
    }

    @Test
    void restoredMemberRevertsNothingAndEditsAgainAfterAPull() {
        deploy(orders(120));
        a.replace(SITE, FolderOrigin.RESTORED);
        assertAllRun(orders(120));
        assertThat(a.alert()).contains("restored from a backup", "orders.drl");
        a.save(a.running());
        assertQuietWith(orders(120));
        a.save(orders(130));
        assertQuietWith(orders(130));
    }

    @Test
    void membersWithNewNamesWarnOnceAndTakeTheNextCommit() {
        // at first the log has no editor of the file, and in the second round it has one
        for (int limit : List.of(90, 110)) {
            for (Member member : members.all) {
                member.name += "'";
                member.replace(orders(limit + 10), FolderOrigin.INSTALLED);
            }
            assertAllRun(orders(limit));
            assertThat(a.alert()).contains("all members have the same files", "orders.drl", "rules push");
            assertThat(b.alert()).isNull();
            b.save(orders(limit + 20));
            assertQuietWith(orders(limit + 20));
        }
    }

    @Test
    void editOfAMemberThatIsOnlyStoppedStillCounts() {
        a.save(orders(100));
        assertQuietWith(orders(100));
        a.kill();
        members.run();
        assertThat(b.alert()).isNull();
        b.save(orders(110));
        members.run();
        assertThat(b.alert()).contains("also changed on a");

        a.name = "d";
        b.kill();
        assertAllRun(orders(100));
    }

    @Test
    void twoMembersWithOneNameChangeNothingUntilOneIsRenamed() {
        a.save(orders(100));
        assertQuietWith(orders(100));
        b.kill();
        b.name = a.name;
        assertAllRun(orders(100));
        assertThat(b.alert()).contains("two members are named a", "collect.host.node");
        a.save(orders(110));
        assertAllRun(orders(100));

        b.kill();
        b.name = "d";
        assertQuietWith(orders(110));
    }

    @Test
    void refusedEditDoesNotReturnWhenAFileIsSavedRightAfterAPull() {
        a.save(orders(100));
        assertQuietWith(orders(100));
        b.save(orders(110));
        assertAllRun(orders(100));
        b.save(orders(100));
        b.save(with(orders(100), "cpu.drl", SimulatedMembers.BROKEN));
        assertAllRun(orders(100));
    }
}
