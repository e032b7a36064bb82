package io.tocsin.membership;

import io.tocsin.model.BoundedMap;
import io.tocsin.model.Text;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The members that left or were lost: the configured ones until they are back, others for a day. */
final class DepartedMembers {
    private static final Duration KEPT_FOR = Duration.ofDays(1);
    private static final int MAX_MEMBERS = 256;
    private static final int MAX_LENGTH = 200_000;
    private static final int MAX_FIELD_LENGTH = 300;

    private final ConfiguredMembers configuredMembers;
    private final Map<String, MemberView> byNode = BoundedMap.lastAdded(MAX_MEMBERS);

    DepartedMembers(ConfiguredMembers configuredMembers) {
        this.configuredMembers = configuredMembers;
    }

    void add(MemberView member) {
        byNode.remove(member.node());
        byNode.put(member.node(), member);
    }

    /** Adds what another member knows, except for nodes that are known here. */
    void addUnknown(List<MemberView> others) {
        others.stream().filter(one -> !byNode.containsKey(one.node())).forEach(this::add);
    }

    void forget(List<MemberView> present, Instant now) {
        Set<String> nodes = present.stream().map(configuredMembers::node).collect(Collectors.toSet());
        byNode.values().removeIf(one -> nodes.contains(configuredMembers.node(one)));
        byNode.values()
                .removeIf(
                        one -> !configuredMembers.mayContain(one) && one.since().isBefore(now.minus(KEPT_FOR)));
    }

    List<MemberView> all() {
        return List.copyOf(byNode.values());
    }

    String toJson() {
        JsonArray all = new JsonArray();
        byNode.values()
                .forEach(one -> all.add(new JsonObject()
                        .put("place", one.place())
                        .put("node", one.node())
                        .put("name", one.name())
                        .put("version", one.version())
                        .put("rule_hash", one.ruleHash())
                        .put("state", one.state().wire())
                        .put("since", one.since().toString())));
        return all.encode();
    }

    /** Parses what another member published; any process can have written it. */
    static List<MemberView> read(Object raw) throws Announcement.Unusable {
        if (!(raw instanceof String text)) {
            throw new Announcement.Unusable("type");
        }
        if (text.length() > MAX_LENGTH) {
            throw new Announcement.Unusable("length");
        }
        try {
            List<MemberView> members = new ArrayList<>();
            for (Object one : new JsonArray(text)) {
                if (!(one instanceof JsonObject json)) {
                    throw new Announcement.Unusable("shape");
                }
                members.add(member(json));
            }
            return members.size() > MAX_MEMBERS ? members.subList(0, MAX_MEMBERS) : members;
        } catch (DecodeException | ClassCastException | DateTimeException e) {
            throw new Announcement.Unusable("shape");
        }
    }

    private static MemberView member(JsonObject json) throws Announcement.Unusable {
        String state = field(json, "state");
        if (!state.equals(MemberState.LEFT.wire()) && !state.equals(MemberState.LOST.wire())) {
            throw new Announcement.Unusable("shape");
        }
        return new MemberView(
                field(json, "place"),
                field(json, "node"),
                field(json, "name"),
                field(json, "version"),
                field(json, "rule_hash"),
                state.equals(MemberState.LEFT.wire()) ? MemberState.LEFT : MemberState.LOST,
                true,
                Instant.parse(field(json, "since")),
                null,
                Set.of(),
                false);
    }

    static String field(JsonObject json, String name) throws Announcement.Unusable {
        if (json.getValue(name) instanceof String value
                && !value.isBlank()
                && value.length() <= MAX_FIELD_LENGTH
                && Text.isClean(value)) {
            return value;
        }
        throw new Announcement.Unusable("shape");
    }
}
