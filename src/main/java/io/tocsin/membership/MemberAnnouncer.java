package io.tocsin.membership;

import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.tocsin.client.CommonHazelcastConfig;
import io.tocsin.membership.MemberTable.Process;
import io.tocsin.membership.MemberTable.View;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces this member periodically and updates the member table whenever something changes. Reads and writes have a
 * thread each: a write can block while the cluster is changing, which is when reads matter most.
 */
final class MemberAnnouncer implements MembershipListener, AutoCloseable {
    /**
     * The attribute with the id of a member. The id is new for each run of a process and survives a merge of two
     * clusters.
     */
    static final String ID = CommonHazelcastConfig.NODE_ID_ATTRIBUTE;

    /** The attribute that tells a member from another application, before its announcement arrives. */
    static final String VERSION = CommonHazelcastConfig.TOCSIN_ATTRIBUTE;

    private static final Logger log = LoggerFactory.getLogger(Membership.class);
    private static final long UPDATE_MS = 1000;
    private static final long ANNOUNCE_MS = 5000;
    private static final long COLLECT_MS = 25;

    private final HazelcastInstance hazelcast;
    private final AnnouncementMap announcements;
    private final ClockSync clocks;
    private final AgreedClock clock;
    private final MemberTable table;
    private final AtomicBoolean updatePending = new AtomicBoolean();
    private final ScheduledExecutorService viewThread = thread("tocsin-members");
    private final ScheduledExecutorService writeThread = thread("tocsin-announce");
    private final String id;
    private final boolean expectsOthers;
    private volatile Announcement announcement;
    private volatile View view = View.EMPTY;
    private Consumer<View> listener = any -> {};
    private volatile String departedWritten = "[]";

    MemberAnnouncer(
            HazelcastInstance hazelcast,
            AnnouncementMap announcements,
            ClockSync clocks,
            AgreedClock clock,
            ConfiguredMembers configuredMembers) {
        this.hazelcast = hazelcast;
        this.announcements = announcements;
        this.clocks = clocks;
        this.clock = clock;
        this.table = new MemberTable(configuredMembers);
        this.expectsOthers = !configuredMembers.nodes().isEmpty();
        this.id = hazelcast.getCluster().getLocalMember().getAttribute(ID);
    }

    private static ScheduledExecutorService thread(String name) {
        return Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Announces this member and keeps the announcement fresh; {@code listener} receives every view, on one thread. */
    void start(Announcement first, Consumer<View> listener) {
        this.announcement = first;
        this.listener = listener;
        clocks.start();
        announcements.onChange(this::updateSoon);
        hazelcast.getCluster().addMembershipListener(this);
        hazelcast.getLifecycleService().addLifecycleListener(event -> {
            if (event.getState() == LifecycleState.MERGED) {
                write();
                updateSoon();
            }
        });
        viewThread.scheduleWithFixedDelay(this::updateUnlessAlone, 0, UPDATE_MS, TimeUnit.MILLISECONDS);
        writeThread.scheduleWithFixedDelay(this::refresh, 0, ANNOUNCE_MS, TimeUnit.MILLISECONDS);
    }

    /** Publishes another state of this member; completes once the others can read it. */
    synchronized CompletableFuture<Void> announce(String ruleHash, MemberState state) {
        announcement = announcement.with(ruleHash, state);
        updateSoon();
        return write();
    }

    /** Publishes what this member has of a configuration. */
    synchronized void announce(MemberSetup setup) {
        announcement = announcement.with(setup);
        updateSoon();
        write();
    }

    /** The current announcement of this member. */
    Announcement announcement() {
        return announcement;
    }

    /** The latest view. */
    View view() {
        return view;
    }

    /** Whether the announcement and the clock of every older process are known. */
    boolean olderMembersAreKnown() {
        Set<String> known = clocks.offsets().keySet();
        return processes().stream()
                .takeWhile(process -> !process.id().equals(id))
                .allMatch(process -> known.contains(process.place()));
    }

    /**
     * Whether the announcement or the clock of an older member is not known here yet.
     */
    boolean awaitsOlderMember() {
        Set<String> known = view.members().stream()
                .map(MemberView::place)
                .filter(clocks.offsets()::containsKey)
                .collect(Collectors.toSet());
        return hazelcast.getCluster().getMembers().stream()
                .takeWhile(member -> !id.equals(member.getAttribute(ID)))
                .anyMatch(member -> member.getAttribute(VERSION) != null && !known.contains(Membership.place(member)));
    }

    /** This member takes part from now on and uses the cluster time. */
    void takePart() {
        clocks.updateClusterTime(view.members());
        clock.begin();
    }

    /** Removes the announcement of this member. */
    CompletableFuture<Void> withdraw() {
        return CompletableFuture.runAsync(() -> announcements.remove(id), writeThread);
    }

    /** Runs a task after a delay on the thread that updates the view. */
    void schedule(Duration time, Runnable what) {
        try {
            viewThread.schedule(what, time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            log.debug("the member has stopped: a task is dropped");
        }
    }

    private CompletableFuture<Void> write() {
        try {
            return CompletableFuture.runAsync(() -> announcements.write(id, announcement), writeThread);
        } catch (RejectedExecutionException closed) {
            return CompletableFuture.failedFuture(closed);
        }
    }

    private void refresh() {
        updateSoon();
        try {
            announcements.write(id, announcement);
            clocks.ask(view.members().stream().map(MemberView::place).toList());
        } catch (HazelcastException | IllegalStateException unsettled) {
            log.debug("announcement failed and is repeated: {}", Text.clean(unsettled.toString()));
        } catch (RuntimeException bug) {
            // an exception would cancel the schedule, and the others would miss this member
            log.error(LogFamily.FAILURE, "❌ this member cannot be announced: {}", Text.clean(bug.toString()), bug);
        }
    }

    @Override
    public void memberAdded(MembershipEvent event) {
        updateSoon();
    }

    @Override
    public void memberRemoved(MembershipEvent event) {
        updateSoon();
    }

    /** Updates the view shortly, once for all changes until then. */
    private void updateSoon() {
        if (updatePending.compareAndSet(false, true)) {
            schedule(Duration.ofMillis(COLLECT_MS), () -> {
                updatePending.set(false);
                updateView();
            });
        }
    }

    /** Time changes the view only where there are others to miss. Events and each repeated announcement update it in any case. */
    private void updateUnlessAlone() {
        if (expectsOthers || view.all().size() != 1 || announcement.state() != MemberState.READY) {
            updateView();
        }
    }

    private void updateView() {
        try {
            View seen = table.update(
                    processes(),
                    process -> process.id().equals(id)
                            ? Optional.of(announcement)
                            : announcements.read(process.id(), process.place()),
                    announcements.readDeparted(),
                    clock.instant());
            clocks.askUnknown(seen.members().stream().map(MemberView::place).collect(Collectors.toSet()));
            clocks.updateClusterTime(seen.members());
            view = new View(
                    ConsistencyCheck.of(seen.members(), clocks.offsets(), seen.outvoted()),
                    seen.foreign(),
                    seen.departed(),
                    seen.outvoted(),
                    seen.setups());
            announceWhetherOutvoted();
            publishDeparted();
            listener.accept(view);
        } catch (HazelcastException | IllegalStateException unsettled) {
            // Hazelcast restarts within the process when two clusters merge
            log.debug("the member table is not updated: {}", Text.clean(unsettled.toString()));
        } catch (RuntimeException bug) {
            // an exception would cancel the schedule, and this member would go on with an outdated view
            log.error(LogFamily.FAILURE, "❌ the member table cannot be updated: {}", Text.clean(bug.toString()), bug);
        }
    }

    private synchronized void announceWhetherOutvoted() {
        boolean outvoted = view.members().stream()
                .anyMatch(one -> one.place().equals(announcement.place())
                        && one.differs().contains(MemberDifference.RULES));
        if (announcement.state() == MemberState.READY && outvoted != announcement.outvoted()) {
            announcement = announcement.withOutvoted(outvoted);
            updateSoon();
            write();
        }
    }

    private List<Process> processes() {
        return hazelcast.getCluster().getMembers().stream()
                .map(member -> new Process(String.valueOf(member.getAttribute(ID)), Membership.place(member)))
                .toList();
    }

    /** The oldest member publishes the departed members for those that start later. */
    private void publishDeparted() {
        String text = table.departedJson();
        boolean oldest =
                !view.members().isEmpty() && view.members().get(0).place().equals(announcement.place());
        if (oldest && !text.equals(departedWritten)) {
            departedWritten = text;
            CompletableFuture.runAsync(() -> announcements.writeDeparted(text), writeThread)
                    .exceptionally(unsettled -> {
                        departedWritten = "";
                        return null;
                    });
        }
    }

    @Override
    public void close() {
        viewThread.shutdownNow();
        writeThread.shutdownNow();
    }
}
