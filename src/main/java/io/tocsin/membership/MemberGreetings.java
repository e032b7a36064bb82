package io.tocsin.membership;

import io.tocsin.client.MemberGreeting;
import io.tocsin.client.MemberGreeting.Outcome;
import io.tocsin.client.MemberKey;
import io.tocsin.model.Text;
import io.vertx.core.net.HostAndPort;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/** What some members answer when this one greets them, by their {@code host:port}. */
record MemberGreetings(Map<String, MemberGreeting> answers) {
    static final int DEFAULT_PORT = 5701;
    private static final int TIMEOUT_MS = 1500;

    /** For the second attempt: the first one also fails if this process itself was paused meanwhile. */
    private static final int RETRY_TIMEOUT_MS = 500;

    /**
     * Greets the members at the same time. Blocks for some seconds if one does not respond.
     *
     * @param key null for none
     */
    static MemberGreetings of(Collection<String> members, MemberKey key) {
        ExecutorService threads = Executors.newFixedThreadPool(Math.max(1, Math.min(members.size(), 16)));
        try {
            Map<String, CompletableFuture<MemberGreeting>> asked = new LinkedHashMap<>();
            for (String member : members) {
                HostAndPort place = HostAndPort.parseAuthority(member, DEFAULT_PORT);
                if (place != null) {
                    asked.put(member, CompletableFuture.supplyAsync(() -> greet(place, key), threads));
                }
            }
            Map<String, MemberGreeting> answers = new LinkedHashMap<>();
            asked.forEach((member, answer) -> answers.put(member, answer.join()));
            return new MemberGreetings(answers);
        } finally {
            threads.shutdownNow();
        }
    }

    private static MemberGreeting greet(HostAndPort place, MemberKey key) {
        InetSocketAddress address = new InetSocketAddress(place.host(), place.port());
        MemberGreeting first = MemberGreeting.of(address, key, TIMEOUT_MS);
        return first.outcome() == Outcome.SILENT ? MemberGreeting.of(address, key, RETRY_TIMEOUT_MS) : first;
    }

    /**
     * Those that accept a connection and then send nothing: frozen ones, or another service on the port. Hazelcast would wait for their
     * approval and never become the first member. It notices by itself if a connection is refused or closed.
     */
    List<String> silent() {
        return answers.keySet().stream()
                .filter(member -> answers.get(member).outcome() == Outcome.SILENT)
                .toList();
    }

    /** Names those that this member cannot join because of the keys, and says what to do; null if there is none. */
    String keyProblem() {
        String found = answers.entrySet().stream()
                .filter(one -> one.getValue().keysDiffer())
                .map(one -> one.getValue().describe(Text.clean(one.getKey())))
                .collect(Collectors.joining("; "));
        return found.isEmpty()
                ? null
                : found + "; give all members the same hazelcast.key_file, and restart those that you change";
    }
}
