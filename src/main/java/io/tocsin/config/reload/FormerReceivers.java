package io.tocsin.config.reload;

import io.tocsin.config.Settings;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Incident;
import io.tocsin.model.Sha256;
import io.tocsin.model.Text;
import io.tocsin.monitor.health.MemberProblems;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.Store;
import io.tocsin.tracking.Notification;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers across restarts and members which receivers have kept incidents, each with a hash of its key. By that, a receiver with
 * the same key is found to end the incidents of a former one. If no member has the key, an alert lists them. Not thread-safe.
 */
public final class FormerReceivers {
    private static final Logger LOG = LoggerFactory.getLogger(FormerReceivers.class);

    /** The name of the stored document, which has an entry for each pair of a receiver's name and key. */
    private static final String DOCUMENT = "incident receivers";

    /** For so long an entry outlasts its receiver at least, and the alert about its incidents stands. */
    private static final Duration KEPT = Duration.ofDays(1);

    /** So many incidents fit into the alert; the log has all. */
    private static final int NAMED = 4;

    private final Store store;
    private final Ownership ownership;
    private final MemberProblems problems;
    private Set<String> reported = Set.of();

    /** @param problems takes the alert about incidents that have to be closed by hand */
    public FormerReceivers(Store store, Ownership ownership, MemberProblems problems) {
        this.store = store;
        this.ownership = ownership;
        this.problems = problems;
    }

    /**
     * Stores which receivers this member has, and returns the other stored ones by name. Blocks.
     *
     * @param inForceSince nothing was sent with these settings before
     * @param own the configured receivers, and the removed ones that still deliver with their own settings
     * @throws io.tocsin.store.StoreException if the store does not answer
     */
    Map<String, GoneReceiver> review(
            Settings inForce,
            Instant inForceSince,
            Collection<ReceiverSettings> own,
            Predicate<String> personal,
            Instant now) {
        Map<String, IncidentReceiver> stored =
                IncidentReceiver.read(store.documents(DocumentKind.ON_CALL).read(DOCUMENT));
        Map<String, IncidentReceiver> entries = new TreeMap<>(stored);
        Set<String> served = new HashSet<>();
        own.stream()
                .filter(one -> hash(one) != null)
                .forEach(one -> served.add(serve(entries, one, personal, inForceSince)));
        Set<String> names = ReceiverNames.of(own);
        Map<String, GoneReceiver> former = new HashMap<>();
        Map<String, String> unclosed = new HashMap<>();
        for (String id : List.copyOf(entries.keySet())) {
            if (served.contains(id)) {
                continue;
            }
            IncidentReceiver entry = entries.get(id).without(self());
            String name = entry.name();
            if (!names.contains(name) && inForce.origin().hasLeftOut("receivers." + name)) {
                // it is not removed: its incidents go on once the mistake is corrected
                entries.put(id, entry);
                former.put(name, new GoneReceiver(null, true, entry.personal()));
                continue;
            }
            // under a name that has another key now, nothing can be sent with this one
            ReceiverSettings successor = inForce.receivers().stream()
                    .filter(one -> !names.contains(name) && entry.key().equals(hash(one)))
                    .findFirst()
                    .orElse(null);
            IncidentReceiver kept = entries.compute(id, (same, before) -> kept(entry, successor != null, now));
            if (kept == null) {
                continue;
            }
            if (!names.contains(name) && (successor != null || !former.containsKey(name))) {
                former.put(name, new GoneReceiver(successor, true, entry.personal()));
            }
            if (kept.hasUnclosed() && ownership.deliversTo(name)) {
                unclosed.put(name, kept.unclosed());
            }
        }
        save(stored, entries);
        report(stored.values(), unclosed);
        return former;
    }

    private String self() {
        return String.valueOf(ownership.self());
    }

    /** Null if the receiver keeps no incidents. Keys are random and long, so their hash does not lead back to them. */
    private static String hash(ReceiverSettings receiver) {
        return receiver.incidentKey()
                .map(key -> Sha256.hex("incidents of " + key.reveal()).substring(0, 32))
                .orElse(null);
    }

    /** Enters that this member has a receiver, and returns the id of its entry. */
    private String serve(
            Map<String, IncidentReceiver> entries,
            ReceiverSettings receiver,
            Predicate<String> personal,
            Instant since) {
        String name = receiver.name();
        String id = name + " " + hash(receiver);
        IncidentReceiver known = entries.get(id);
        Set<String> members = new HashSet<>(Set.of(self()));
        Instant from = null;
        if (known != null) {
            members.addAll(otherMembers(known));
            from = known.from();
        } else if (entries.values().stream().anyMatch(other -> other.name().equals(name))) {
            // what the name has sent before, it has sent with another key
            from = since;
        }
        entries.put(id, new IncidentReceiver(name, hash(receiver), from, personal.test(name), members, null, null));
        return id;
    }

    /** The other live members that have the receiver of an entry. */
    private Set<String> otherMembers(IncidentReceiver entry) {
        Set<String> members = new HashSet<>(entry.without(self()).members());
        members.retainAll(ownership.members());
        return members;
    }

    /** Brings the entry of a receiver up to date that this member lacks; null if it is no longer needed. */
    private IncidentReceiver kept(IncidentReceiver entry, boolean continued, Instant now) {
        if (!otherMembers(entry).isEmpty() || !ownership.deliversTo(entry.name())) {
            return entry;
        }
        IncidentReceiver next = !continued && entry.unclosed() == null
                ? entry.abandoned(listed(entry.name(), entry.from()), now)
                : entry.abandoned(continued ? null : entry.unclosed(), Objects.requireNonNullElse(entry.since(), now));
        boolean needed = next.since().plus(KEPT).isAfter(now)
                || continued && !store.outbox().unclosed(entry.name()).isEmpty();
        return needed ? next : null;
    }

    /**
     * Logs the incidents that are open at a receiver, and returns the text of the alert about them; empty if there are none.
     *
     * @param from since when the receiver has had the key that is gone; null if it has had no other
     */
    private String listed(String receiver, Instant from) {
        Map<String, String> open = new LinkedHashMap<>();
        for (Notification one : store.outbox().unclosed(receiver)) {
            String id = one.alert().incidentId();
            if (id != null && (from == null || !wasSentBefore(one, from))) {
                open.putIfAbsent(id, Text.cut(Text.clean(Incident.name(one.alert())), 60) + " (" + id + ")");
            }
        }
        if (open.isEmpty()) {
            return "";
        }
        open.values().forEach(one -> LOG.warn(LogFamily.FAILURE, "❌ receiver {}: close by hand: {}", receiver, one));
        String more = open.size() > NAMED ? " and " + (open.size() - NAMED) + " more, which the log lists" : "";
        return "its key is no longer configured, so close " + Text.counted(open.size(), "incident") + " there by hand: "
                + String.join(", ", open.values().stream().limit(NAMED).toList()) + more;
    }

    /** One without attempts may have been sent at any time, by a process that was killed. */
    private static boolean wasSentBefore(Notification one, Instant time) {
        return !one.attempts().isEmpty()
                && one.attempts().stream().allMatch(attempt -> attempt.at().isBefore(time));
    }

    /** Writes only the entries that have changed. What is lost to a failure or another member, the next review writes again. */
    private void save(Map<String, IncidentReceiver> before, Map<String, IncidentReceiver> after) {
        Set<String> changed = new HashSet<>(before.keySet());
        changed.addAll(after.keySet());
        changed.removeIf(id -> Objects.equals(before.get(id), after.get(id)));
        if (changed.isEmpty()) {
            return;
        }
        store.documents(DocumentKind.ON_CALL).update(DOCUMENT, document -> {
            Map<String, IncidentReceiver> entries = IncidentReceiver.read(document);
            changed.forEach(id -> entries.compute(id, (same, stored) -> after.get(id)));
            return IncidentReceiver.write(entries);
        });
    }

    /** Also ends an alert that was raised before this start. */
    private void report(Collection<IncidentReceiver> before, Map<String, String> unclosed) {
        Set<String> names = new HashSet<>(reported);
        before.stream().filter(IncidentReceiver::hasUnclosed).forEach(entry -> names.add(entry.name()));
        names.addAll(unclosed.keySet());
        names.forEach(name -> problems.report("receiver " + name, unclosed.get(name)));
        reported = unclosed.keySet();
    }
}
