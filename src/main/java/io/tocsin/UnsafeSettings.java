package io.tocsin;

import io.tocsin.config.Settings;
import io.tocsin.membership.MembersSeen;
import io.tocsin.monitor.health.MemberProblems;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.DocumentStore;
import io.tocsin.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides about settings that let strangers in: ports of the bus without a key, and a database that is not verified. A new installation
 * does not start with them. One of an earlier release must go on watching, so it raises an alert instead. The store tells them apart,
 * because a container may have a new data folder at each start.
 */
final class UnsafeSettings {
    private static final DocumentKind NOTES = DocumentKind.of("installation", "note about the installation");

    /** The note in a store whose first start has refused unsafe settings. */
    private static final String STRICT = "strict";

    private final Settings settings;

    UnsafeSettings(Settings settings) {
        this.settings = settings;
    }

    /**
     * Refuses them, unless an earlier release may have run with them. Call it before this start stores its rules. Blocks.
     *
     * @param membersSeen the notes of {@link MembersSeen}
     */
    void refuseIfNew(Store store, Set<String> membersSeen) throws StartException {
        // a substitute for a store on a full disk may be empty, however old that is
        if (store.isTemporary()) {
            return;
        }
        boolean upgraded = isFromEarlierRelease(store);
        boolean newCluster = settings.hazelcast().members().size() > 1 && MembersSeen.wasAlone(membersSeen);
        List<String> refusals = new ArrayList<>();
        if (!upgraded || newCluster) {
            openPorts().ifPresent(problem -> refusals.add("hazelcast.key_file is missing: " + problem));
        }
        if (!upgraded) {
            unverifiedStore().ifPresent(problem -> refusals.add("store.tls is missing: " + problem));
        }
        if (!refusals.isEmpty()) {
            throw new StartException(refusals, null);
        }
    }

    /** Notes it in a store that is new. The note is read last, as a member that starts at the same time writes it first. */
    private static boolean isFromEarlierRelease(Store store) {
        DocumentStore notes = store.documents(NOTES);
        if (store.lastRules().isEmpty() && store.clusters().isEmpty()) {
            notes.update(STRICT, any -> "yes");
            return false;
        }
        return notes.read(STRICT) == null;
    }

    /** Raises their alerts, or resolves those of an earlier run. */
    void report(MemberProblems problems) {
        problems.reportForAll("open ports", openPorts().orElse(null));
        problems.report("store.tls", unverifiedStore().orElse(null));
    }

    private Optional<String> openPorts() {
        return settings.hazelcast().openPorts(settings.http().accounts().required());
    }

    private Optional<String> unverifiedStore() {
        return Optional.of(settings.unverifiedStore()).filter(problem -> !problem.isEmpty());
    }
}
