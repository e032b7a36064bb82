package io.tocsin.membership;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Numbered blocks of bytes under a name, kept in the memory of two members each. The methods block; an access to the map that
 * takes longer than a second is given up. Hazelcast takes several times as long for single entries. Thread-safe.
 */
public final class ReplicatedBlocks {
    /** The Hazelcast map. */
    static final String MAP = "tocsin.blocks";

    private static final Logger log = LoggerFactory.getLogger(ReplicatedBlocks.class);
    private static final long TIMEOUT_MS = 1000;
    private static final int MAX_BLOCKS = 4096;

    private static final Object UNREADABLE = "";

    private final IMap<String, byte[]> map;

    /** The same map, for reading: other processes can have written values that are no blocks. */
    private final IMap<String, Object> unchecked;

    ReplicatedBlocks(HazelcastInstance hazelcast) {
        map = hazelcast.getMap(MAP);
        unchecked = hazelcast.getMap(MAP);
    }

    /** Stores a block and replaces the one with the same number. Returns whether that succeeded. */
    public boolean put(String name, int number, byte[] block) {
        try {
            await(map.setAsync(key(name, number), block));
            return true;
        } catch (TimeoutException | ExecutionException | RuntimeException fault) {
            log.debug("block {} of {} is not stored: {}", number, Text.clean(name), Text.clean(fault.toString()));
            return false;
        }
    }

    /**
     * The blocks of a name, from number 0 up to the first missing one; an entry that is not a block is read as an empty
     * one.
     */
    public List<byte[]> read(String name) {
        List<byte[]> blocks = new ArrayList<>();
        try {
            for (int number = 0; number < MAX_BLOCKS; number++) {
                Object block = block(key(name, number));
                if (block == null) {
                    break;
                }
                blocks.add(block instanceof byte[] bytes ? bytes : new byte[0]);
            }
        } catch (TimeoutException | ExecutionException | RuntimeException fault) {
            log.debug("blocks of {} are not read: {}", Text.clean(name), Text.clean(fault.toString()));
        }
        return blocks;
    }

    /** Removes the blocks of a name. */
    public void remove(String name) {
        try {
            for (int number = 0; number < MAX_BLOCKS && block(key(name, number)) != null; number++) {
                await(map.deleteAsync(key(name, number)));
            }
        } catch (TimeoutException | ExecutionException | RuntimeException fault) {
            log.debug("blocks of {} are not removed: {}", Text.clean(name), Text.clean(fault.toString()));
        }
    }

    private Object block(String key) throws ExecutionException, TimeoutException {
        try {
            return await(unchecked.getAsync(key));
        } catch (ExecutionException fault) {
            // any process in the cluster can have written a value that cannot be read here
            if (fault.getCause() instanceof HazelcastSerializationException) {
                return UNREADABLE;
            }
            throw fault;
        } catch (HazelcastSerializationException unreadable) {
            return UNREADABLE;
        }
    }

    private static String key(String name, int number) {
        return number + "|" + name;
    }

    private static <T> T await(CompletionStage<T> stage) throws ExecutionException, TimeoutException {
        try {
            return stage.toCompletableFuture().get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new TimeoutException("interrupted");
        }
    }
}
