package io.tocsin.store;

import io.tocsin.tracking.Notification;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Writes a group of commits and outcomes in one database transaction, fenced by the epochs of their leases. */
final class GroupWriter {
    /** Changes one row if the epoch is the cluster's, and none otherwise. A SELECT would let a former owner commit. */
    static final String FENCE = "UPDATE owner SET beat = beat + 1 WHERE cluster = ? AND epoch = ?";

    /** Matches one row if the epoch is the receiver's, and makes another process that claims the receiver wait. */
    static final String RECEIVER_FENCE = "UPDATE sender SET released = released WHERE receiver = ? AND epoch = ?";

    private final CoalescedWriter writer = new CoalescedWriter();
    private final OutcomeWriter outcomeWriter = new OutcomeWriter();
    /** Clusters of which degraded transactions could not be written: outcomes of their notifications are not stored either. */
    private final Set<String> lost = new HashSet<>();

    /**
     * Writes the group and commits. Returns the requests that were fenced: their cluster or receiver has another owner, and
     * nothing of them is written.
     *
     * @param withCurrentState gives a notification its state after what happened to it during an outage
     * @throws SQLException after which the caller rolls back
     */
    Set<WriteRequest> write(
            Connection connection, List<WriteRequest> group, UnaryOperator<Notification> withCurrentState)
            throws SQLException {
        Set<WriteRequest> fenced = Collections.newSetFromMap(new IdentityHashMap<>());
        CoalescedWrites writes = coalesce(connection, group, fenced);
        writes.notifications.replaceAll(withCurrentState);
        writer.write(connection, writes);
        outcomes(connection, group, fenced);
        connection.commit();
        return fenced;
    }

    private CoalescedWrites coalesce(Connection connection, List<WriteRequest> group, Set<WriteRequest> fenced)
            throws SQLException {
        // sorted, so that two processes that write to the same clusters cannot deadlock
        Map<WriteRequest.Owner, Boolean> owners = new TreeMap<>();
        for (WriteRequest request : group) {
            if (request instanceof WriteRequest.Commit commit) {
                owners.put(commit.owner(), false);
            }
        }
        for (Map.Entry<WriteRequest.Owner, Boolean> entry : owners.entrySet()) {
            WriteRequest.Owner owner = entry.getKey();
            entry.setValue(StatementBatch.update(connection, FENCE, owner.cluster(), owner.epoch()) == 1);
        }
        CoalescedWrites writes = new CoalescedWrites();
        for (WriteRequest request : group) {
            if (request instanceof WriteRequest.Commit commit) {
                if (owners.get(commit.owner())) {
                    writes.add(commit);
                    lost.remove(commit.owner().cluster());
                } else {
                    fenced.add(request);
                    lost.add(commit.owner().cluster());
                }
            }
        }
        return writes;
    }

    private void outcomes(Connection connection, List<WriteRequest> group, Set<WriteRequest> fenced)
            throws SQLException {
        List<WriteRequest.Delivery> stored = new ArrayList<>();
        Map<ReceiverEpoch, Boolean> receivers = new HashMap<>();
        for (WriteRequest request : group) {
            if (request instanceof WriteRequest.Delivery delivery) {
                ReceiverEpoch receiver = new ReceiverEpoch(delivery.receiver(), delivery.epoch());
                // an unstored notification was known to this process only, so it was right to send it
                Boolean holds = delivery.fromMemory() && delivery.epoch() < 0 ? Boolean.TRUE : receivers.get(receiver);
                if (holds == null) {
                    holds = holds(connection, receiver.receiver, receiver.epoch);
                    receivers.put(receiver, holds);
                }
                if (!holds) {
                    fenced.add(request);
                }
                String cluster = delivery.outcome().notification().alert().cluster();
                if (holds && !(delivery.fromMemory() && lost.contains(cluster))) {
                    stored.add(delivery);
                } else {
                    outcomeWriter.repeatCurrent(connection, delivery);
                }
            }
        }
        outcomeWriter.write(connection, stored);
    }

    /** Whether the epoch is still the receiver's. */
    static boolean holds(Connection connection, String receiver, long epoch) throws SQLException {
        return StatementBatch.update(connection, RECEIVER_FENCE, receiver, epoch) == 1;
    }

    private record ReceiverEpoch(String receiver, long epoch) {}
}
