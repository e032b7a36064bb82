package io.tocsin.store;

import io.tocsin.membership.MemberRefresh;
import io.tocsin.membership.Ownership;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the documents of one kind in force on every member. A change is stored, then put in force here, and then the other members
 * are told to read the store. A member that misses this hint reads it within ten seconds. While the store is unavailable, the
 * documents that were read last stay in force.
 *
 * <p>Create one for a kind and process. Documents that are only read when they are needed do without it, and use {@link
 * Store#documents} directly. Thread-safe; never blocks, and futures complete on the context of the caller.
 */
public final class SharedDocuments {
    private static final Logger LOG = LoggerFactory.getLogger(SharedDocuments.class);

    /** Puts documents in force on this member. Calls come one at a time, the latest state last, on a thread that may block. */
    @FunctionalInterface
    public interface Listener {
        /** Takes all documents by name, each time they have been read, whether or not they have changed. */
        void replace(Map<String, String> documents);

        /** Takes all documents after this member has changed or removed one of them. */
        default void changed(String name, Map<String, String> documents) {
            replace(documents);
        }
    }

    private final Vertx vertx;
    private final DocumentStore store;
    private final Listener listener;
    private final MemberRefresh members;
    private volatile Map<String, String> inForce = Map.of();
    private boolean refused;

    /**
     * For the kind of documents that a store has. Nothing is read before {@link #start}.
     *
     * @param patience how long a change waits for members that do not answer
     */
    public SharedDocuments(
            Vertx vertx, Ownership ownership, DocumentStore store, Listener listener, Duration patience) {
        this.vertx = vertx;
        this.store = store;
        this.listener = listener;
        this.members = new MemberRefresh(vertx, ownership, store.kind().address(), this::readAll, patience);
    }

    /**
     * Reads the documents, and follows their changes until the calling verticle is undeployed, or Vert.x is closed. Never fails: if
     * the store is unavailable, they are read as soon as it is back.
     *
     * @param timers repeat the read after a failure, and while there are other members
     */
    public Future<Void> start(TimerClock timers) {
        members.start(timers);
        return refresh().otherwiseEmpty();
    }

    /** The documents by name, as they were last read or changed here. */
    public Map<String, String> inForce() {
        return inForce;
    }

    /**
     * Changes a document. When the future succeeds, the change is in force here and on all members that have answered. Changes of
     * several members are made one after the other, so none is lost.
     *
     * @param change as for {@link DocumentStore#update}
     * @return the new document, or null if it was removed; fails with a {@link StoreException} if the store is unavailable
     */
    public Future<String> change(String name, UnaryOperator<String> change) {
        return Future.fromCompletionStage(store.update(name, change), vertx.getOrCreateContext())
                .compose(written -> vertx.executeBlocking(() -> {
                            readOne(name, written);
                            return written;
                        })
                        .eventually(this::tellOthers));
    }

    /** Reads the documents now and puts them in force here; fails if the store is unavailable. */
    public Future<Void> refresh() {
        return members.here();
    }

    /** Has the other members read what was stored without {@link #change}. Waits for those that answer; never fails. */
    public Future<Void> tellOthers() {
        return members.others();
    }

    private synchronized void readAll() {
        Map<String, String> documents = Map.copyOf(store.all());
        putInForce(documents, () -> listener.replace(documents));
    }

    private synchronized void readOne(String name, String written) {
        String latest = latest(name, written);
        Map<String, String> changed = new HashMap<>(inForce);
        changed.compute(name, (same, before) -> latest);
        Map<String, String> documents = Map.copyOf(changed);
        putInForce(documents, () -> listener.changed(name, documents));
    }

    /** Reads again, as a later change of another member may be in force here already. */
    private String latest(String name, String written) {
        try {
            return store.read(name);
        } catch (StoreException unavailable) {
            return written;
        }
    }

    private void putInForce(Map<String, String> documents, Runnable tellListener) {
        try {
            tellListener.run();
        } catch (RuntimeException fault) {
            // logged once, though it is tried again and again; an outage is reported by the store
            if (!refused && !(fault instanceof StoreException)) {
                refused = true;
                LOG.error(
                        LogFamily.FAILURE,
                        "❌ a stored {} cannot be activated ({})",
                        store.kind().noun(),
                        fault.getClass().getSimpleName());
            }
            throw fault;
        }
        refused = false;
        inForce = documents;
    }
}
