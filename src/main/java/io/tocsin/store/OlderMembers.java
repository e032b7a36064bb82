package io.tocsin.store;

import io.tocsin.membership.Feature;
import io.tocsin.membership.OlderMemberException;
import io.tocsin.membership.Ownership;
import io.vertx.core.Future;
import java.util.List;

/** Refuses, during a rolling upgrade, what members of an earlier release cannot honour. Never blocks. Thread-safe. */
@FunctionalInterface
public interface OlderMembers {
    /** {@code host:port} of the members that lack a feature, sorted. */
    List<String> lacking(Feature feature);

    /** Those that share a store. */
    static OlderMembers of(Store store, Ownership ownership) {
        return feature -> store.leases().olderThan(feature.schema(), ownership.members());
    }

    /** Fails with an {@link OlderMemberException} unless all members have a feature, as needed for what is stored for all. */
    default Future<Void> require(Feature feature) {
        List<String> older = lacking(feature);
        return older.isEmpty()
                ? Future.succeededFuture()
                : Future.failedFuture(new OlderMemberException(older, feature));
    }

    /** The same for one member, which is to get a request. */
    default Future<Void> requireAt(String member, Feature feature) {
        return lacking(feature).contains(member)
                ? Future.failedFuture(new OlderMemberException(List.of(member), feature))
                : Future.succeededFuture();
    }
}
