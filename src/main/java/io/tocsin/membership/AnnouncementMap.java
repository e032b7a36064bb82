package io.tocsin.membership;

import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.ReplicatedMapConfig;
import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.replicatedmap.ReplicatedMap;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The replicated map in which members publish their {@link Announcement}s. Any process in the cluster can write to it:
 * only entries of present processes are read, one by one, and invalid ones are ignored.
 *
 * <p>Counter: {@code tocsin_members_ignored_total{reason}}, ignored entries; reason is type, length, shape, place or
 * unreadable.
 */
final class AnnouncementMap {
    private static final String NAME = "tocsin.members";
    private static final String DEPARTED = "away";

    /** After the id of a member, this is the key of its {@link MemberSetup}. */
    private static final String SETUP = "/setup";

    /** An entry expires after this time if its process ended without removing it. */
    private static final long TTL_SECONDS = 60;

    /** An invalid entry is skipped for this many reads. */
    private static final int SKIPPED_READS = 20;

    private final HazelcastInstance hazelcast;
    private final MeterRegistry registry;
    private final Map<String, Integer> skipped = new HashMap<>();
    private String lastDeparted;

    AnnouncementMap(HazelcastInstance hazelcast, MeterRegistry registry) {
        this.hazelcast = hazelcast;
        this.registry = registry;
    }

    /** Stores values as bytes: a value of an unknown class then fails only where it is read. */
    static void configure(Config config) {
        config.addReplicatedMapConfig(new ReplicatedMapConfig(NAME)
                .setInMemoryFormat(InMemoryFormat.BINARY)
                .setAsyncFillup(true));
    }

    /** Calls {@code changed} on a Hazelcast thread after every change of an entry. */
    void onChange(Runnable changed) {
        map().addEntryListener(new EntryAdapter<String, Object>() {
            @Override
            public void onEntryEvent(EntryEvent<String, Object> event) {
                changed.run();
            }
        });
    }

    /** Publishes an announcement. Blocks until it is written. */
    void write(String id, Announcement announcement) {
        if (announcement.setup() != null) {
            map().put(id + SETUP, announcement.setup().toJson(), TTL_SECONDS, TimeUnit.SECONDS);
        }
        map().put(id, announcement.toJson(), TTL_SECONDS, TimeUnit.SECONDS);
    }

    /** Removes an announcement. Blocks until it is removed. */
    void remove(String id) {
        map().remove(id);
    }

    /** The announcement of a process; empty if it has no valid one. Never blocks. Call it from one thread only. */
    Optional<Announcement> read(String id, String place) {
        if (skipped.computeIfPresent(id, (any, left) -> left > 1 ? left - 1 : null) != null) {
            return Optional.empty();
        }
        try {
            Object raw = map().get(id);
            return raw == null
                    ? Optional.empty()
                    : Optional.of(Announcement.read(raw, place).with(readSetup(id)));
        } catch (Announcement.Unusable unusable) {
            countIgnored(unusable.getMessage());
        } catch (HazelcastException unreadable) {
            countIgnored("unreadable");
        }
        if (skipped.size() > 1000) {
            skipped.clear();
        }
        skipped.put(id, SKIPPED_READS);
        return Optional.empty();
    }

    /** Null if there is no valid one. The process is a member all the same. */
    private MemberSetup readSetup(String id) {
        try {
            Object raw = map().get(id + SETUP);
            return raw == null ? null : MemberSetup.read(raw);
        } catch (Announcement.Unusable unusable) {
            countIgnored(unusable.getMessage());
            return null;
        }
    }

    /**
     * The departed members as another member last published them; empty if that has not changed since the last call.
     * Call it from one thread only.
     */
    List<MemberView> readDeparted() {
        try {
            Object raw = map().get(DEPARTED);
            if (raw == null || raw.equals(lastDeparted)) {
                return List.of();
            }
            lastDeparted = raw instanceof String text ? text : null;
            return DepartedMembers.read(raw);
        } catch (Announcement.Unusable unusable) {
            countIgnored(unusable.getMessage());
        } catch (HazelcastException unreadable) {
            countIgnored("unreadable");
        }
        return List.of();
    }

    /** Publishes the departed members until the next call. Blocks until they are written. */
    void writeDeparted(String text) {
        map().put(DEPARTED, text);
    }

    private void countIgnored(String reason) {
        registry.counter("tocsin_members_ignored_total", "reason", reason).increment();
    }

    private ReplicatedMap<String, Object> map() {
        return hazelcast.getReplicatedMap(NAME);
    }
}
