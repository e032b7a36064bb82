package io.tocsin.config.reload;

import io.tocsin.config.reload.SharingStep.Task;
import io.tocsin.config.share.DefaultRules;
import io.tocsin.config.share.FolderOrigin;
import io.tocsin.config.share.RuleLedgerStore;
import io.tocsin.config.share.RuleMerge.Mode;
import io.tocsin.config.share.RuleTree;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Three members that run the product's {@link RuleSharing} without threads. A reload takes two turns, so that anything can happen while
 * files are checked. In place of compiling, a member rejects every file that contains {@link #BROKEN}.
 */
final class SimulatedMembers {
    static final String BROKEN = "broken";
    static final RuleTree DEFAULTS = new RuleTree(Map.of("cpu.drl", "// default", "disk.drl", "// default"));

    /** The default files of an earlier release. */
    static final RuleTree FORMER_DEFAULTS = with(DEFAULTS, "cpu.drl", "// former default");

    private static final DefaultRules RELEASED = DefaultRules.of(
            DEFAULTS, List.of("first " + FORMER_DEFAULTS.hashes().get("cpu.drl") + " rules/cpu.drl"));

    final List<Member> all = new ArrayList<>();
    final ManualClock clock = new ManualClock(Instant.EPOCH);
    final SimulatedDatabase database;

    /** Starts them with the same files. */
    SimulatedMembers(RuleTree files, SimulatedDatabase database) {
        this.database = database;
        Stream.of("a", "b", "c").forEach(name -> all.add(new Member(name, files)));
        settle();
    }

    /** @param text null deletes the file */
    static RuleTree with(RuleTree tree, String file, String text) {
        Map<String, String> texts = new HashMap<>(tree.texts());
        texts.compute(file, (name, former) -> text);
        return new RuleTree(texts);
    }

    /** Ends all faults, starts all members, and lets them run. */
    void settle() {
        database.away = false;
        database.losesNextResponse = false;
        database.overtakes = null;
        all.forEach(Member::start);
        run();
    }

    /** Lets the running members work until nothing is left to do and all alerts have fired. */
    void run() {
        quiesce();
        clock.advance(Duration.ofMinutes(2));
        quiesce();
    }

    private void quiesce() {
        for (int round = 0, quiet = 0; quiet < 2; round++) {
            if (round == 50) {
                throw new AssertionError("the members never come to rest");
            }
            clock.advance(Duration.ofSeconds(1));
            all.forEach(Member::turn);
            quiet = all.stream().allMatch(Member::rests) ? quiet + 1 : 0;
        }
    }

    final class Member {
        String name;
        RuleTree folder;

        /** What its data folder says. */
        FolderOrigin origin = FolderOrigin.INSTALLED;

        /** Null while it is stopped. */
        private RuleSharing sharing;

        private Instant started;
        private SharingStep step;
        private boolean stepReadFolder;
        private RuleSharing.Look look;
        private boolean busy;

        Member(String name, RuleTree folder) {
            this.name = name;
            this.folder = folder;
        }

        boolean isUp() {
            return sharing != null;
        }

        /** No member starts without its database. */
        void start() {
            if (isUp() || database.away) {
                return;
            }
            started = clock.instant();
            sharing = new RuleSharing(new RuleLedgerStore(database), this::members, clock, next -> origin = next);
            SharingView view = sharing.start(folder, folder, origin, RELEASED);
            if (view.shared() != null) {
                SharedStart start = new SharedStart(view.shared(), name, any -> true, (from, to) -> true);
                sharing.on(new SharingEvent.Runs(start.files(sharing.state())));
            }
        }

        void kill() {
            sharing = null;
            step = null;
        }

        /** Leaves it stopped, with other files and another data folder. */
        void replace(RuleTree files, FolderOrigin how) {
            kill();
            folder = files;
            origin = how;
        }

        void save(RuleTree files) {
            save(files, Mode.CHANGED);
        }

        /** Writes its files and begins a reload. A reload of the former files is dropped. */
        void save(RuleTree files, Mode mode) {
            if (step != null && stepReadFolder) {
                sharing.on(new SharingEvent.Dropped(true));
                step = null;
                // the watcher waits until the files are quiet
                turn();
            }
            alone(this::finish);
            folder = files;
            alone(() -> {
                sharing.on(new SharingEvent.FolderRead(files));
                step = sharing.next(mode);
                stepReadFolder = true;
            });
        }

        /** Looks at the database, and then ends its reload or begins one that is due. */
        void turn() {
            alone(() -> {
                look = sharing.look();
                if (step != null) {
                    finish();
                } else if (look.due()) {
                    step = sharing.next(Mode.CHANGED);
                    stepReadFolder = false;
                }
            });
        }

        /** A member cannot overtake its own write. */
        private void alone(Runnable work) {
            if (isUp() && !busy) {
                busy = true;
                work.run();
                busy = false;
            }
        }

        private void finish() {
            SharingStep done = step;
            step = null;
            if (done == null || done.task() == Task.CONFLICT) {
                return;
            }
            if (done.task() == Task.CHECK) {
                sharing.on(new SharingEvent.Checked(done.revision(), null));
            } else if (done.files().texts().toString().contains(BROKEN)) {
                sharing.on(new SharingEvent.Rejected(done.files()));
            } else if (done.task() != Task.EDIT
                    || sharing.on(new SharingEvent.Accepted(done, done.mode() == Mode.FORCED, any -> true)) != null) {
                sharing.on(new SharingEvent.Runs(done.files()));
            }
        }

        private boolean rests() {
            return !isUp() || step == null && look.settled() && !look.wrote();
        }

        private SharingView.Members members() {
            List<String> up =
                    all.stream().filter(Member::isUp).map(one -> one.name).toList();
            Set<String> ready = new TreeSet<>(up);
            return new SharingView.Members(
                    name,
                    new SharingView.Roster(up, up.size() == all.size(), ready, ready),
                    false,
                    true,
                    !database.away,
                    List.of(),
                    Duration.between(started, clock.instant()));
        }

        RuleTree running() {
            return sharing.running();
        }

        JsonObject status() {
            return sharing.status();
        }

        /** The text of its {@code member_problem}; null if it has none. */
        String alert() {
            return look.problem();
        }

        /** Whether the reload raises {@code rules_rejected}. */
        boolean hasRejected() {
            return sharing.state().edit().phase() instanceof LocalEdit.Rejected;
        }
    }
}
