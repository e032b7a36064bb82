package io.tocsin.config.reload;

import io.tocsin.bus.LogFamily;
import io.tocsin.config.Settings;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Incident;
import io.tocsin.model.Notification;
import io.tocsin.model.Sha256;
import io.tocsin.model.Text;
import io.tocsin.monitor.health.MemberProblems;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.Store;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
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

    /**
     * A receiver that this member has no settings of.
     *
     * @param successor the configured receiver with the same key; null if there is none
     * @param personal whether it notified a person who can be on call
     */
    record Former(ReceiverSettings successor, boolean personal) {}

    private final Store store;
    private final Ownership ownership;
    private final MemberProblems problems;
    private Set<String> reported = Set.of();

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
    Map<String, Former> review(
            Settings inForce,
            Instant inForceSince,
            Collection<ReceiverSettings> own,
            Predicate<String> personal,
            Instant now) {
        JsonObject stored = parse(store.documents(DocumentKind.ON_CALL).read(DOCUMENT));
        JsonObject entries = stored.copy();
        Set<String> served = new HashSet<>();
        own.stream()
                .filter(one -> hash(one) != null)
                .forEach(one -> served.add(serve(entries, one, personal, inForceSince)));
        Set<String> names = Reconfiguration.names(own, any -> true);
        Map<String, Former> former = new HashMap<>();
        Map<String, String> unclosed = new HashMap<>();
        for (String id : new TreeSet<>(entries.fieldNames())) {
            if (served.contains(id)) {
                continue;
            }
            JsonObject entry = entries.getJsonObject(id);
            String name = entry.getString("name");
            if (!names.contains(name) && inForce.origin().hasLeftOut("receivers." + name)) {
                // it is not removed: its incidents go on once the mistake is corrected
                entry.getJsonArray("members").remove(String.valueOf(ownership.self()));
                former.put(name, new Former(null, entry.getBoolean("personal")));
                continue;
            }
            // under a name that has another key now, nothing can be sent with this one
            ReceiverSettings successor = inForce.receivers().stream()
                    .filter(one ->
                            !names.contains(name) && entry.getString("key").equals(hash(one)))
                    .findFirst()
                    .orElse(null);
            if (!keep(entry, successor != null, now)) {
                entries.remove(id);
                continue;
            }
            if (!names.contains(name) && (successor != null || !former.containsKey(name))) {
                former.put(name, new Former(successor, entry.getBoolean("personal")));
            }
            if (!entry.getString("unclosed", "").isEmpty() && ownership.deliversTo(name)) {
                unclosed.put(name, entry.getString("unclosed"));
            }
        }
        save(stored, entries);
        report(stored, unclosed);
        return former;
    }

    private static JsonObject parse(String document) {
        return document == null ? new JsonObject() : new JsonObject(document);
    }

    /** Null if the receiver keeps no incidents. Keys are random and long, so their hash does not lead back to them. */
    private static String hash(ReceiverSettings receiver) {
        return receiver.incidentKey()
                .map(key -> Sha256.hex("incidents of " + key.reveal()).substring(0, 32))
                .orElse(null);
    }

    /** Enters that this member has a receiver, and returns the id of its entry. */
    private String serve(JsonObject entries, ReceiverSettings receiver, Predicate<String> personal, Instant since) {
        String id = receiver.name() + " " + hash(receiver);
        boolean replacesKey = !entries.containsKey(id)
                && entries.fieldNames().stream()
                        .anyMatch(other ->
                                entries.getJsonObject(other).getString("name").equals(receiver.name()));
        // what the name has sent before, it has sent with another key
        String from = replacesKey
                ? since.toString()
                : entries.getJsonObject(id, new JsonObject()).getString("from");
        Set<String> members = otherMembers(entries.getJsonObject(id, new JsonObject()));
        members.add(String.valueOf(ownership.self()));
        entries.put(
                id,
                JsonObject.of("name", receiver.name(), "key", hash(receiver), "from", from)
                        .put("personal", personal.test(receiver.name()))
                        .put("members", new JsonArray(List.copyOf(members))));
        return id;
    }

    /** The other live members that have the receiver of an entry. */
    private Set<String> otherMembers(JsonObject entry) {
        Set<String> members = new TreeSet<>();
        entry.getJsonArray("members", new JsonArray()).forEach(one -> members.add((String) one));
        members.retainAll(ownership.members());
        members.remove(String.valueOf(ownership.self()));
        return members;
    }

    /** Brings the entry of a receiver up to date that this member lacks; false if it is no longer needed. */
    private boolean keep(JsonObject entry, boolean continued, Instant now) {
        String name = entry.getString("name");
        entry.getJsonArray("members").remove(String.valueOf(ownership.self()));
        if (!otherMembers(entry).isEmpty() || !ownership.deliversTo(name)) {
            return true;
        }
        if (continued) {
            entry.remove("unclosed");
        } else if (!entry.containsKey("unclosed")) {
            entry.put("unclosed", listed(name, entry.getString("from"))).put("since", now.toString());
        }
        if (!entry.containsKey("since")) {
            entry.put("since", now.toString());
        }
        return Instant.parse(entry.getString("since")).plus(KEPT).isAfter(now)
                || continued && !store.outbox().unclosed(name).isEmpty();
    }

    /**
     * Logs the incidents that are open at a receiver, and returns the text of the alert about them; empty if there are none.
     *
     * @param from since when the receiver has had the key that is gone; null if it has had no other
     */
    private String listed(String receiver, String from) {
        Map<String, String> open = new LinkedHashMap<>();
        for (Notification one : store.outbox().unclosed(receiver)) {
            String id = one.alert().incidentId();
            if (id != null && (from == null || !wasSentBefore(one, Instant.parse(from)))) {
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
    private void save(JsonObject before, JsonObject after) {
        Set<String> changed = new HashSet<>(before.fieldNames());
        changed.addAll(after.fieldNames());
        changed.removeIf(id -> String.valueOf(before.getValue(id)).equals(String.valueOf(after.getValue(id))));
        if (changed.isEmpty()) {
            return;
        }
        store.documents(DocumentKind.ON_CALL).update(DOCUMENT, document -> {
            JsonObject entries = parse(document);
            changed.forEach(entries::remove);
            changed.stream().filter(after::containsKey).forEach(id -> entries.put(id, after.getValue(id)));
            return entries.encode();
        });
    }

    /** Also ends an alert that was raised before this start. */
    private void report(JsonObject before, Map<String, String> unclosed) {
        Set<String> names = new HashSet<>(reported);
        before.fieldNames().stream()
                .map(before::getJsonObject)
                .filter(entry -> !entry.getString("unclosed", "").isEmpty())
                .forEach(entry -> names.add(entry.getString("name")));
        names.addAll(unclosed.keySet());
        names.forEach(name -> problems.report("receiver " + name, unclosed.get(name)));
        reported = unclosed.keySet();
    }
}
