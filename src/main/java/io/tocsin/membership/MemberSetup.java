package io.tocsin.membership;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a member tells the others of its configuration. It has names and a fingerprint only, so no secret leaves the member.
 *
 * @param receivers the names of its receivers, with the contact methods of people such as {@code ann/sms}
 * @param removed the names of removed receivers for which it still ends alerts
 * @param people the names of its people
 * @param rotas the names of its rotas
 * @param watchdog whether it has a watchdog
 * @param sessionKey a fingerprint of the key that signs its buttons, links and sessions
 * @param unreached the routes whose critical alerts would reach nobody from this member, such as {@code routing/teams.csv:3}
 * @param editedAt when a reload last changed these names; null if none has since the start
 */
public record MemberSetup(
        Set<String> receivers,
        Set<String> removed,
        Set<String> people,
        Set<String> rotas,
        boolean watchdog,
        String sessionKey,
        Set<String> unreached,
        Instant editedAt) {
    /** The longest text that is parsed, in characters. */
    private static final int MAX_LENGTH = 1 << 20;

    public MemberSetup {
        receivers = Set.copyOf(receivers);
        removed = Set.copyOf(removed);
        people = Set.copyOf(people);
        rotas = Set.copyOf(rotas);
        unreached = Set.copyOf(unreached);
    }

    /** Whether a critical alert would reach nobody here but somebody on another member, and none the other way round. */
    boolean reachesLessThan(MemberSetup other) {
        return unreached.size() > other.unreached.size() && unreached.containsAll(other.unreached);
    }

    /** What it has and another has not, such as {@code receiver ann-phone} and {@code person ann}. */
    public List<String> beyond(MemberSetup other) {
        // nobody has written ann/push into a file: it comes with the person
        Set<String> written = new HashSet<>(receivers);
        people.stream()
                .filter(person -> !other.people.contains(person))
                .forEach(person -> written.removeIf(name -> name.startsWith(person + "/")));
        return Stream.of(
                        beyond("receiver", written, other.receivers),
                        beyond("person", people, other.people),
                        beyond("rota", rotas, other.rotas),
                        Stream.of("the watchdog").filter(any -> watchdog && !other.watchdog))
                .flatMap(some -> some)
                .toList();
    }

    private static Stream<String> beyond(String kind, Set<String> own, Set<String> others) {
        return own.stream().filter(name -> !others.contains(name)).sorted().map(name -> kind + " " + name);
    }

    /** The same with another time of its last edit. */
    public MemberSetup edited(Instant at) {
        return new MemberSetup(receivers, removed, people, rotas, watchdog, sessionKey, unreached, at);
    }

    String toJson() {
        return new JsonObject()
                .put("receivers", List.copyOf(receivers))
                .put("removed", List.copyOf(removed))
                .put("people", List.copyOf(people))
                .put("rotas", List.copyOf(rotas))
                .put("watchdog", watchdog)
                .put("session_key_id", sessionKey)
                .put("unreached", List.copyOf(unreached))
                .put("edited_at", Objects.toString(editedAt, null))
                .encode();
    }

    /** Parses an entry of the map, which may hold anything. */
    static MemberSetup read(Object raw) throws Announcement.Unusable {
        if (!(raw instanceof String text)) {
            throw new Announcement.Unusable("type");
        }
        if (text.length() > MAX_LENGTH) {
            throw new Announcement.Unusable("length");
        }
        try {
            JsonObject json = new JsonObject(text);
            return new MemberSetup(
                    names(json, "receivers"),
                    names(json, "removed"),
                    names(json, "people"),
                    names(json, "rotas"),
                    Boolean.TRUE.equals(json.getValue("watchdog")),
                    DepartedMembers.field(json, "session_key_id"),
                    names(json, "unreached"),
                    json.getInstant("edited_at"));
        } catch (DecodeException | ClassCastException | DateTimeException invalid) {
            throw new Announcement.Unusable("shape");
        }
    }

    private static Set<String> names(JsonObject json, String field) throws Announcement.Unusable {
        if (!(json.getValue(field) instanceof JsonArray names)) {
            throw new Announcement.Unusable("shape");
        }
        return names.stream().map(String::valueOf).collect(Collectors.toSet());
    }
}
