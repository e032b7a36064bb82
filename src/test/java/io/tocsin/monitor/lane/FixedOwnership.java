package io.tocsin.monitor.lane;

import io.tocsin.membership.Ownership;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** Ownership as a test sets it, the same for all members. */
public final class FixedOwnership {
    private final Map<String, String> owners = new ConcurrentHashMap<>();
    private final List<String> members = new CopyOnWriteArrayList<>();
    private final Queue<Runnable> listeners = new ConcurrentLinkedQueue<>();

    private volatile boolean minority;

    void minority(boolean isMinority) {
        minority = isMinority;
    }

    public void assign(String cluster, String member) {
        owners.put(cluster, member);
        listeners.forEach(Runnable::run);
    }

    /** The view of one member. */
    public Ownership of(String me) {
        members.add(me);
        return new Ownership() {
            @Override
            public String self() {
                return me;
            }

            @Override
            public String ownerOf(String cluster) {
                return owners.get(cluster);
            }

            @Override
            public boolean owns(String cluster) {
                return me.equals(owners.get(cluster));
            }

            @Override
            public List<String> members() {
                return List.copyOf(members);
            }

            @Override
            public boolean deliversTo(String receiver) {
                return false;
            }

            @Override
            public boolean minority() {
                return minority;
            }

            @Override
            public void onChange(Runnable listener) {
                listeners.add(listener);
            }
        };
    }
}
