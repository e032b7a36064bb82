package io.tocsin.store;

import io.tocsin.membership.Feature;
import io.tocsin.membership.OlderMemberException;
import io.tocsin.membership.Ownership;
import io.vertx.core.Future;
import java.util.List;

/** Refuses, during a rolling upgrade, what members of an earlier release cannot honour. Never blocks. Thread-safe. */
@FunctionalInterface
public interface OlderMembers {
    /** For a process without other members. */
    OlderMembers NONE = feature -> List.of();

    /** {@code host:port} of the members that lack a feature, sorted. */
    List<String> lacking(Feature feature);

    /** Those that share a store. */
    static OlderMembers of(Store store, Ownership ownership) {
        return feature -> store.leases().olderThan(feature.schema(), ownership.members());
    }

    /** Fails with an {@link OlderMemberException} unless all members have these features, as needed for what is stored for all. */
    default Future<Void> require(List<Feature> features) {
        for (Feature feature : features) {
            List<String> older = lacking(feature);
            if (!older.isEmpty()) {
                return Future.failedFuture(new OlderMemberException(older, feature));
            }
        }
        return Future.succeededFuture();
    }

    /** The same for one member, which is to get a request. Every member has the feature null. */
    default Future<Void> requireAt(String member, Feature feature) {
        return feature != null && lacking(feature).contains(member)
                ? Future.failedFuture(new OlderMemberException(List.of(member), feature))
                : Future.succeededFuture();
    }
}
