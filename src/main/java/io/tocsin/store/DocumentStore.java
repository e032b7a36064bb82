package io.tocsin.store;

import io.tocsin.model.Limit;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** The stored documents of one kind, each with a name. All members read and change them. */
public interface DocumentStore {
    /** A limited document is added only while there are fewer of its kind than this, whether limited or not. */
    @Limit("jobs that check in")
    int MOST = 1000;

    /** The kind of these documents. */
    DocumentKind kind();

    /**
     * Changes a document; changes of several members are made one after the other. Never blocks; the stage fails if the store
     * is unavailable.
     *
     * @param limited whether the document is added only if there are fewer than {@link #MOST}
     * @param change gets the document, null if there is none, and returns the new one, or null to remove it. Quick, and may
     *     be called several times
     * @return the new document; null if it was removed, or not added because of the limit
     */
    CompletionStage<String> update(String name, boolean limited, UnaryOperator<String> change);

    /** Changes a document that is not limited. */
    default CompletionStage<String> update(String name, UnaryOperator<String> change) {
        return update(name, false, change);
    }

    /** A document; null if there is none. Blocks. */
    String read(String name);

    /** All documents by name. Blocks. */
    Map<String, String> all();

    /** The documents that contain a text, by name. Blocks. */
    default Map<String, String> containing(String text) {
        Map<String, String> found = new HashMap<>(all());
        found.values().removeIf(document -> !document.contains(text));
        return found;
    }
}
