package io.tocsin.oncall.service;

import io.tocsin.bus.Failure;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.PersonWays;
import io.tocsin.oncall.StoredWays;
import io.tocsin.platform.call.Refusals;
import io.tocsin.store.DocumentStore;
import io.tocsin.store.SharedDocuments;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reads and changes what is stored about people. A change is stored, then put in force on all members that answer. */
final class PersonStore {
    private final OnCall onCall;
    private final DocumentStore documents;
    private final Context context;
    private final SharedDocuments shared;

    PersonStore(OnCall onCall, DocumentStore documents, SharedDocuments shared, Context context) {
        this.onCall = onCall;
        this.documents = documents;
        this.context = context;
        this.shared = shared;
    }

    /** Puts the stored ways of all people in force on this member. */
    static void load(OnCall onCall, Map<String, String> documents) {
        onCall.replaceWays(StoredPeople.ways(documents));
    }

    /** How a person is reached, as this member knows it; fails for a name that is not under {@code oncall.people}. */
    Future<PersonWays> find(String person) {
        return onCall.ways(person)
                .map(Future::succeededFuture)
                .orElseGet(() -> Refusals.failed(
                        Failure.NOT_FOUND,
                        Text.clean(Text.cut(person, 80)) + " is not under oncall.people in the configuration"
                                + DidYouMean.question(
                                        person,
                                        onCall.settings().personSettings().keySet())));
    }

    /** A person with all that is stored; with what this member knows if the store is unavailable. */
    Future<PersonResponse> describe(String person, Instant now) {
        return find(person)
                .compose(known -> context.executeBlocking(() -> {
                            PersonDocument document =
                                    new PersonDocument(documents.read(PersonDocument.PREFIX + person));
                            return PersonResponse.of(
                                    new PersonWays(person, known.configured(), document.ways()), document, now);
                        })
                        .otherwise(unreadable -> PersonResponse.of(known, new PersonDocument(null), now)));
    }

    /** Changes the {@link StoredWays} of a person. */
    Future<Void> changeWays(String person, UnaryOperator<StoredWays> change) {
        return change(person, document -> {
            document.set(change.apply(document.ways()));
            return null;
        });
    }

    /**
     * Changes the document of a person.
     *
     * @param change quick, and may be called several times; its last result is returned
     */
    <T> Future<T> change(String person, Function<PersonDocument, T> change) {
        AtomicReference<T> result = new AtomicReference<>();
        return shared.change(PersonDocument.PREFIX + person, text -> {
                    PersonDocument document = new PersonDocument(text);
                    result.set(change.apply(document));
                    return document.text();
                })
                .map(everywhere -> result.get());
    }
}
