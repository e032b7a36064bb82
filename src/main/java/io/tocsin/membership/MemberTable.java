package io.tocsin.membership;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tracks the processes of the cluster: their announcements, and how departed members went. For one thread. */
final class MemberTable {
    private final DepartedMembers departedMembers;
    private Map<String, Announcement> announcements = new LinkedHashMap<>();

    MemberTable(ConfiguredMembers configuredMembers) {
        this.departedMembers = new DepartedMembers(configuredMembers);
    }

    /**
     * A process of the cluster.
     *
     * @param id unique for each run of a process
     * @param place {@code host:port}
     */
    record Process(String id, String place) {}

    /** Finds the announcement of a process; empty if it has none. */
    interface Announcements {
        Optional<Announcement> of(Process process);
    }

    /**
     * The processes of the cluster at one moment.
     *
     * @param members processes with an announcement, the oldest first
     * @param foreign all other processes
     * @param departed members that left or were lost
     * @param outvoted the places of the members that lose a tie between rules; see {@link Placement#leadingRules}
     * @param setups by place, those of the members that take part and have announced one, the oldest first
     */
    record View(
            List<MemberView> members,
            List<MemberView> foreign,
            List<MemberView> departed,
            Set<String> outvoted,
            Map<String, MemberSetup> setups) {
        static final View EMPTY = new View(List.of(), List.of(), List.of(), Set.of(), Map.of());

        View {
            members = List.copyOf(members);
            foreign = List.copyOf(foreign);
            departed = List.copyOf(departed);
            outvoted = Set.copyOf(outvoted);
        }

        /** Members, then foreign processes, then departed members. */
        List<MemberView> all() {
            List<MemberView> all = new ArrayList<>(members);
            all.addAll(foreign);
            all.addAll(departed);
            return all;
        }

        /** The places of the members that are not starting. */
        Set<String> activePlaces() {
            return members.stream()
                    .filter(one -> one.state() != MemberState.STARTING)
                    .map(MemberView::place)
                    .collect(Collectors.toCollection(HashSet::new));
        }
    }

    /**
     * Updates the table.
     *
     * @param oldestFirst every present process in the order of joining
     * @param others departed members that other members know of
     */
    View update(List<Process> oldestFirst, Announcements source, List<MemberView> others, Instant now) {
        Map<String, Announcement> current = new LinkedHashMap<>();
        List<MemberView> ours = new ArrayList<>();
        List<MemberView> foreign = new ArrayList<>();
        for (Process process : oldestFirst) {
            // keeps the last announcement while the entry is missing: its process is still present
            Optional<Announcement> found = source.of(process)
                    .map(read -> withLastSetup(read, process))
                    .or(() -> Optional.ofNullable(announcements.get(process.id())));
            found.ifPresent(announcement -> current.put(process.id(), announcement));
            found.ifPresentOrElse(
                    announcement -> ours.add(MemberView.of(announcement)),
                    () -> foreign.add(MemberView.foreign(process.place())));
        }
        announcements.forEach((id, last) -> {
            if (!current.containsKey(id) && last.state() != MemberState.STARTING) {
                boolean orderly = last.state() == MemberState.DRAINING;
                departedMembers.add(MemberView.of(last).departed(orderly ? MemberState.LEFT : MemberState.LOST, now));
            }
        });
        announcements = current;
        departedMembers.addUnknown(others);
        departedMembers.forget(ours, now);
        return new View(ours, foreign, departedMembers.all(), outvoted(), setups());
    }

    private Map<String, MemberSetup> setups() {
        Map<String, MemberSetup> setups = new LinkedHashMap<>();
        announcements.values().stream()
                .filter(one ->
                        one.setup() != null && (one.state() == MemberState.READY || one.state() == MemberState.AILING))
                .forEach(one -> setups.put(one.place(), one.setup()));
        return Collections.unmodifiableMap(setups);
    }

    /** The two entries of a member are replicated one by one, so either can be missing for a moment. */
    private Announcement withLastSetup(Announcement read, Process process) {
        Announcement last = announcements.get(process.id());
        return read.setup() == null && last != null ? read.with(last.setup()) : read;
    }

    private Set<String> outvoted() {
        return announcements.values().stream()
                .filter(Announcement::outvoted)
                .map(Announcement::place)
                .collect(Collectors.toSet());
    }

    /** The departed members as JSON for other members. */
    String departedJson() {
        return departedMembers.toJson();
    }
}
