package io.tocsin.config.reload;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.json.Required;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What is stored about a receiver that keeps incidents, for each key that it has had. Members of earlier releases read and write
 * the same JSON, and ask whether {@code unclosed} and {@code since} are present.
 *
 * @param key a hash of its key
 * @param from since when the name has had this key; null if it has had no other
 * @param personal whether it notified a person who can be on call
 * @param members {@code host:port} of the members that have it
 * @param unclosed the text of the alert about incidents that no one can close; empty if there are none, null until that is known
 * @param since when it was found that no member has it; null before
 */
record IncidentReceiver(
        String name,
        String key,
        Instant from,
        @Required boolean personal,
        @Required Set<String> members,
        @JsonInclude(NON_NULL) String unclosed,
        @JsonInclude(NON_NULL) Instant since) {

    /** The entries of a document by their ids, in order; none for null. */
    static Map<String, IncidentReceiver> read(String document) {
        return new TreeMap<>(JsonBinder.decodeMap(document, IncidentReceiver.class));
    }

    /** The document with these entries. */
    static String write(Map<String, IncidentReceiver> entries) {
        return JsonBinder.encode(entries);
    }

    boolean hasUnclosed() {
        return unclosed != null && !unclosed.isEmpty();
    }

    IncidentReceiver without(String member) {
        Set<String> others = members.stream().filter(one -> !one.equals(member)).collect(Collectors.toSet());
        return new IncidentReceiver(name, key, from, personal, others, unclosed, since);
    }

    IncidentReceiver abandoned(String unclosedText, Instant at) {
        return new IncidentReceiver(name, key, from, personal, members, unclosedText, at);
    }
}
