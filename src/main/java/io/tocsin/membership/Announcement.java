package io.tocsin.membership;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;

/**
 * The state that a member publishes to the other members, as JSON text in a replicated map.
 *
 * @param place {@code host:port}
 * @param node the member as its own member list names it
 * @param name the host name, for display
 * @param version the version of Tocsin
 * @param ruleHash the hash of the rules in force
 * @param state starting, ready, ailing or draining
 * @param shared whether other members can reach its store
 * @param since when the member started, by its own clock
 * @param outvoted whether it has seen that members with other rules own the clusters
 * @param setup null while it starts. It is an entry of its own, as an announcement has a limited length
 */
record Announcement(
        String place,
        String node,
        String name,
        String version,
        String ruleHash,
        MemberState state,
        boolean shared,
        Instant since,
        boolean outvoted,
        MemberSetup setup) {
    /** The longest text that is parsed, in characters. */
    static final int MAX_LENGTH = 4096;

    /** The text is not a valid announcement. The message is the reason in one word, a label of a counter. */
    static final class Unusable extends Exception {
        private static final long serialVersionUID = 1;

        Unusable(String reason) {
            super(reason, null, false, false);
        }
    }

    Announcement with(String ruleHash, MemberState state) {
        return new Announcement(place, node, name, version, ruleHash, state, shared, since, outvoted, setup);
    }

    Announcement withOutvoted(boolean outvoted) {
        return new Announcement(place, node, name, version, ruleHash, state, shared, since, outvoted, setup);
    }

    Announcement with(MemberSetup other) {
        return new Announcement(place, node, name, version, ruleHash, state, shared, since, outvoted, other);
    }

    String toJson() {
        return new JsonObject()
                .put("place", place)
                .put("node", node)
                .put("name", name)
                .put("version", version)
                .put("rule_hash", ruleHash)
                .put("state", state.wire())
                .put("shared", shared)
                .put("since", since.toString())
                .put("outvoted", outvoted)
                // a member of 0.4.0 moves no work while another does not say this
                .put("shares_work", true)
                .encode();
    }

    /**
     * Parses an entry of the map. Any process in the cluster can write to the map, so the entry may hold anything.
     *
     * @param raw the entry
     * @param place the real address of the member that the entry belongs to
     */
    static Announcement read(Object raw, String place) throws Unusable {
        if (!(raw instanceof String text)) {
            throw new Unusable("type");
        }
        if (text.length() > MAX_LENGTH) {
            throw new Unusable("length");
        }
        try {
            JsonObject json = new JsonObject(text);
            if (!place.equals(json.getValue("place"))) {
                throw new Unusable("place");
            }
            return new Announcement(
                    place,
                    DepartedMembers.field(json, "node"),
                    DepartedMembers.field(json, "name"),
                    DepartedMembers.field(json, "version"),
                    DepartedMembers.field(json, "rule_hash"),
                    state(DepartedMembers.field(json, "state")),
                    json.getBoolean("shared", false),
                    Instant.parse(DepartedMembers.field(json, "since")),
                    json.getBoolean("outvoted", false),
                    null);
        } catch (DecodeException | ClassCastException | DateTimeException e) {
            throw new Unusable("shape");
        }
    }

    private static MemberState state(String word) throws Unusable {
        return Arrays.stream(MemberState.values())
                .filter(one -> one.announced() && one.wire().equals(word))
                .findFirst()
                .orElseThrow(() -> new Unusable("shape"));
    }
}
