package io.tocsin.monitor.owner;

import io.tocsin.store.DocumentKind;
import io.tocsin.store.DocumentStore;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** Keeps the documents about rotas in memory. */
public final class MemoryDocuments implements DocumentStore {
    private final Map<String, String> documents = new ConcurrentHashMap<>();

    @Override
    public DocumentKind kind() {
        return DocumentKind.ON_CALL;
    }

    @Override
    public CompletionStage<String> update(String name, boolean limited, UnaryOperator<String> change) {
        return CompletableFuture.completedFuture(documents.compute(name, (any, before) -> change.apply(before)));
    }

    @Override
    public String read(String name) {
        return documents.get(name);
    }

    @Override
    public Map<String, String> all() {
        return Map.copyOf(documents);
    }
}
