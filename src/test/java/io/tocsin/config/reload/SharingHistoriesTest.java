package io.tocsin.config.reload;

import static io.tocsin.config.reload.SimulatedMembers.DEFAULTS;
import static io.tocsin.config.reload.SimulatedMembers.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.config.reload.SimulatedMembers.Member;
import io.tocsin.config.share.FolderOrigin;
import io.tocsin.config.share.RuleLedger.Folder;
import io.tocsin.config.share.RuleLedgerStore.Snapshot;
import io.tocsin.config.share.RuleMerge.Mode;
import io.tocsin.config.share.RuleTree;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Drives three members from a seed through edits, deploys, restarts, reinstalls, restores and faults of the database. The invariants are:
 *
 * <ol>
 *   <li>All members end up with the same rules.
 *   <li>An edit in the ledger is undone only by a person's later edit. Each change of a file must be one that a person has made on that
 *       member and that has not been published before. One that was made before the edit that it replaces must have been forced, or the
 *       former editor must have been given the same text, or be gone.
 *   <li>A member whose edit is not in force says so.
 * </ol>
 */
@Slow
class SharingHistoriesTest {
    private static final List<String> FILES = List.of("cpu.drl", "disk.drl", "orders.drl", "queue.drl");

    @Test
    void invariantsHoldInEveryHistory() {
        int first = Integer.getInteger("tocsin.sharing.seed", 0);
        int histories = Integer.getInteger("tocsin.sharing", 300);
        long revisions = 0;
        for (int seed = first; seed < first + histories; seed++) {
            History history = new History(seed);
            try {
                history.play();
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError(
                        "seed " + seed + ": " + failure + "\n" + String.join("\n", history.story), failure);
            }
            revisions += history.database.shared().ledger().latest().number();
        }
        assertThat(revisions).as("edits that were published").isGreaterThan(2L * histories);
    }

    /** What a person has written into a file; {@code text} is null for a deletion. */
    private record Change(String text, int at, boolean forced) {}

    /** Who has published the present version of a file, and when. */
    private record Published(String member, int at) {}

    private static final class History {
        private final Random random;
        private final List<String> story = new ArrayList<>();
        private final List<RuleTree> commits = new ArrayList<>(List.of(with(DEFAULTS, "orders.drl", "// first")));
        private final List<RuleTree> backups = new ArrayList<>(commits);

        /** By member and file, what people have written and the member has not published. */
        private final Map<String, Map<String, Change>> changes = new HashMap<>();

        private final Map<String, Published> published = new HashMap<>();
        private final SimulatedDatabase database = new SimulatedDatabase(this::onlyPeopleUndoEdits);
        private final SimulatedMembers members = new SimulatedMembers(commits.get(0), database);

        History(int seed) {
            random = new Random(seed * 0x9E3779B97F4A7C15L);
        }

        void play() {
            for (int i = 0; i < 30; i++) {
                act(any(members.all));
                for (int turns = random.nextInt(12); turns > 0; turns--) {
                    any(members.all).turn();
                }
                members.clock.advance(Duration.ofSeconds(random.nextInt(10) == 0 ? 700 : 3));
            }
            settleAndCheck();
            RuleTree last = with(commits.get(0), "queue.drl", text());
            members.all.forEach(member -> write(member, last, Mode.CHANGED, "last deploy"));
            settleAndCheck();
            write(any(members.all), last, Mode.ALL, "last push");
            settleAndCheck();
            assertThat(database.shared().inForce()).isEqualTo(last);
            assertThat(members.all).extracting(Member::alert).containsOnlyNulls();
        }

        private void act(Member member) {
            switch (random.nextInt(20)) {
                case 0, 1, 2 -> write(member, edited(member.folder), Mode.CHANGED, "edit");
                case 3, 4 -> {
                    commits.add(edited(commits.get(commits.size() - 1)));
                    write(member, commits.get(commits.size() - 1), Mode.CHANGED, "commit");
                }
                case 5, 6 -> write(member, commits.get(commits.size() - 1), Mode.CHANGED, "deploy");
                case 7 -> write(member, any(commits), Mode.CHANGED, "late deploy or rollback");
                case 8, 9 -> write(member, database.shared().inForce(), Mode.CHANGED, "pull");
                case 10 -> write(member, member.folder, any(List.of(Mode.values())), "reload");
                case 11 ->
                    write(
                            member,
                            with(member.folder, any(FILES), text() + SimulatedMembers.BROKEN),
                            Mode.CHANGED,
                            "typo");
                case 12 -> {
                    story.add("kill " + member.name);
                    member.kill();
                }
                case 13 -> replace(member, DEFAULTS, FolderOrigin.INSTALLED);
                case 14 -> replace(member, any(backups), FolderOrigin.RESTORED);
                case 15 -> {
                    member.name += "'";
                    replace(member, any(commits), FolderOrigin.INSTALLED);
                }
                case 16, 17 -> troubleDatabase(member);
                case 18 -> settleAndCheck();
                default -> {
                    story.add("the database is there, and all start");
                    database.away = false;
                    members.all.forEach(Member::start);
                }
            }
        }

        private void troubleDatabase(Member member) {
            int kind = random.nextInt(3);
            story.add(List.of("outage", "a response is lost", member.name + " overtakes a write")
                    .get(kind));
            database.away = kind == 0;
            database.losesNextResponse = kind == 1;
            database.overtakes = kind == 2 ? member::turn : null;
        }

        private RuleTree edited(RuleTree files) {
            return with(files, any(FILES), random.nextInt(6) == 0 ? null : text());
        }

        private String text() {
            return "// " + story.size();
        }

        private void write(Member member, RuleTree files, Mode mode, String why) {
            story.add(why + " on " + member.name + ", " + mode + ": " + files.texts());
            List<String> names = mode != Mode.CHANGED && member.isUp() ? FILES : files.differences(member.folder);
            member.save(files, mode);
            names.forEach(file -> changesOf(member.name)
                    .put(file, new Change(files.texts().get(file), story.size(), mode != Mode.CHANGED)));
            backups.add(files);
        }

        private void replace(Member member, RuleTree files, FolderOrigin how) {
            story.add(member.name + " is " + how + ": " + files.texts());
            changes.remove(member.name);
            member.replace(files, how);
            member.start();
        }

        private Map<String, Change> changesOf(String member) {
            return changes.computeIfAbsent(member, any -> new HashMap<>());
        }

        private void onlyPeopleUndoEdits(Snapshot before) {
            Snapshot after = database.shared();
            String member = after.ledger().latest().member();
            for (String file :
                    before == null ? List.<String>of() : after.latest().differences(before.latest())) {
                String text = after.latest().texts().get(file);
                story.add("  " + member + " publishes " + file + ": " + text);
                Change change = changesOf(member).remove(file);
                assertThat(change).as("a person's change of " + file).isNotNull();
                assertThat(text).isEqualTo(change.text());
                Published former = published.put(file, new Published(member, story.size()));
                if (former != null && change.at() < former.at() && !change.forced()) {
                    assertThat(givesWay(former.member(), file, before, member))
                            .as("an earlier change replaces the edit of " + former.member())
                            .isTrue();
                }
            }
        }

        /** Whether the version of an editor is the one that a member started from, or the editor has that member's files or is gone. */
        private boolean givesWay(String editor, String file, Snapshot before, String member) {
            Map<String, Folder> folders = before.ledger().folders();
            return editor.equals(member)
                    || members.all.stream().noneMatch(one -> one.name.equals(editor))
                    || !folders.containsKey(member)
                    || Objects.equals(
                            folders.get(member).hashes().get(file),
                            before.latest().hashes().get(file))
                    || folders.get(editor)
                            .digest()
                            .equals(database.shared()
                                    .ledger()
                                    .folders()
                                    .get(member)
                                    .digest());
        }

        private void settleAndCheck() {
            story.add("settle");
            members.settle();
            RuleTree inForce = database.shared().inForce();
            for (Member member : members.all) {
                assertThat(member.running()).as("the rules of " + member.name).isEqualTo(inForce);
                List<String> differing = member.folder.differences(inForce);
                assertThat(member.status().getJsonArray("differing_files")).containsExactlyElementsOf(differing);
                boolean merged = database.shared().ledger().folders().containsKey(member.name)
                        && database.shared()
                                .ledger()
                                .folders()
                                .get(member.name)
                                .hashes()
                                .equals(member.folder.hashes());
                assertThat(merged && member.status().getString("left_out") == null || warns(member))
                        .as(member.name + " warns of its edit")
                        .isTrue();
            }
            RuleTree folder = members.all.get(0).folder;
            if (!folder.equals(inForce) && members.all.stream().allMatch(one -> one.folder.equals(folder))) {
                assertThat(members.all).as("a warning about the common folder").anyMatch(History::warns);
            }
        }

        private static boolean warns(Member member) {
            return member.alert() != null || member.hasRejected();
        }

        private <T> T any(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }
    }
}
