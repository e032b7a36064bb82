package io.tocsin.config.reload;

import io.tocsin.config.share.RuleLedgerStore;
import io.tocsin.config.share.RuleLedgerStore.Snapshot;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.DocumentStore;
import io.tocsin.store.StoreException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The documents of the shared rules in memory. It can be away, lose the response to a write, and let another member write first. */
final class SimulatedDatabase implements DocumentStore {
    private final Map<String, String> documents = new HashMap<>();
    private final Consumer<Snapshot> written;
    private Snapshot shared;

    boolean away;
    boolean losesNextResponse;

    /** Runs once before the next write of the ledger; null if nothing does. */
    Runnable overtakes;

    /** @param written gets the former shared rules after each change of the ledger; null after the first */
    SimulatedDatabase(Consumer<Snapshot> written) {
        this.written = written;
    }

    Snapshot shared() {
        return shared;
    }

    @Override
    public DocumentKind kind() {
        return RuleLedgerStore.DOCUMENTS;
    }

    @Override
    public CompletionStage<String> update(String name, boolean limited, UnaryOperator<String> change) {
        if (away) {
            return CompletableFuture.failedFuture(new StoreException("connection refused", null));
        }
        if (!name.equals("ledger")) {
            return CompletableFuture.completedFuture(documents.compute(name, (same, text) -> change.apply(text)));
        }
        Runnable first = overtakes;
        overtakes = null;
        if (first != null) {
            first.run();
        }
        String stored = documents.compute(name, (same, text) -> change.apply(text));
        Snapshot before = shared;
        shared = new RuleLedgerStore(this).read(before);
        written.accept(before);
        boolean lost = losesNextResponse;
        losesNextResponse = false;
        return lost
                ? CompletableFuture.failedFuture(new StoreException("connection reset", null))
                : CompletableFuture.completedFuture(stored);
    }

    @Override
    public String read(String name) {
        return all().get(name);
    }

    @Override
    public Map<String, String> all() {
        if (away) {
            throw new StoreException("connection refused", null);
        }
        return documents;
    }
}
