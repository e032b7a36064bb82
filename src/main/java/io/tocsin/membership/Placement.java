package io.tocsin.membership;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Assigns monitored clusters and receivers to members. A pure function of the present members, so members with the same
 * view agree without communication. Uses rendezvous hashing: a member that leaves moves only what it had.
 */
final class Placement {
    private static final long FNV_START = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final Map<String, Long> owners;
    private final Map<String, Long> senders;

    /** By the name of a receiver that not all members have, those that may deliver to it. */
    private final Map<String, Map<String, Long>> fewerSenders = new HashMap<>();

    private final String ruleHash;
    private final List<String> members;

    /**
     * A member as placement sees it.
     *
     * @param place {@code host:port}
     * @param ruleHash the hash of its rules
     * @param state its state
     * @param shared whether other members can reach its store
     */
    record Candidate(String place, String ruleHash, MemberState state, boolean shared) {}

    /** @param setups of all these members by place, or of none */
    private Placement(List<Candidate> ready, String ruleHash, Map<String, MemberSetup> setups) {
        this.ruleHash = ruleHash;
        List<Candidate> withRules =
                ready.stream().filter(one -> one.ruleHash().equals(ruleHash)).toList();
        owners = hashed(setups.isEmpty() ? withRules : reachingMost(withRules, setups));
        senders = hashed(ready);
        members = List.copyOf(senders.keySet());
        fewerSenders.putAll(having(MemberSetup::removed, setups));
        fewerSenders.putAll(having(MemberSetup::receivers, setups));
        fewerSenders.values().removeIf(senders::equals);
    }

    /** Leaves out a member on which a critical alert would reach nobody, while it would reach somebody on another. */
    private static List<Candidate> reachingMost(List<Candidate> members, Map<String, MemberSetup> setups) {
        Function<Candidate, MemberSetup> setup = one -> setups.get(one.place());
        return members.stream()
                .filter(one -> members.stream().map(setup).noneMatch(setup.apply(one)::reachesLessThan))
                .toList();
    }

    private Map<String, Map<String, Long>> having(
            Function<MemberSetup, Set<String>> names, Map<String, MemberSetup> setups) {
        Map<String, Map<String, Long>> byName = new HashMap<>();
        setups.forEach((place, setup) -> names.apply(setup)
                .forEach(name ->
                        byName.computeIfAbsent(name, any -> new HashMap<>()).put(place, senders.get(place))));
        return byName;
    }

    /**
     * The placement for these members.
     *
     * @param oldestFirst every member in the order of joining
     */
    static Placement of(List<Candidate> oldestFirst) {
        return of(oldestFirst, Set.of());
    }

    /** The same if the members at some places are {@linkplain #leadingRules outvoted}. */
    static Placement of(List<Candidate> oldestFirst, Set<String> outvoted) {
        return of(oldestFirst, outvoted, Map.of());
    }

    /**
     * The same if members have announced their setups. These count only if all have one, because a setup may arrive later than
     * its member.
     */
    static Placement of(List<Candidate> oldestFirst, Set<String> outvoted, Map<String, MemberSetup> announced) {
        List<Candidate> ready = withOneStore(in(MemberState.READY, oldestFirst));
        List<Candidate> best = ready.isEmpty() ? withOneStore(in(MemberState.AILING, oldestFirst)) : ready;
        Map<String, MemberSetup> setups = new HashMap<>(announced);
        setups.keySet().retainAll(best.stream().map(Candidate::place).toList());
        return new Placement(best, leadingRules(best, outvoted), setups.size() == best.size() ? setups : Map.of());
    }

    /**
     * The hash of the most common rules; null without members. A tie goes to the oldest member that was not outvoted before it. If two
     * of three members have new rules and one of the two restarts, the clusters thus do not return to the old rules meanwhile.
     */
    static String leadingRules(List<Candidate> oldestFirst, Set<String> outvoted) {
        List<Candidate> ranked = oldestFirst.stream()
                .sorted(Comparator.comparing(one -> outvoted.contains(one.place())))
                .toList();
        return largestGroup(ranked, Candidate::ruleHash);
    }

    private static List<Candidate> in(MemberState state, List<Candidate> members) {
        return members.stream().filter(one -> one.state() == state).toList();
    }

    /**
     * A member whose store is not shared cannot work with others: it gets everything if it is the oldest, otherwise
     * nothing.
     */
    private static List<Candidate> withOneStore(List<Candidate> ready) {
        if (ready.size() > 1 && !ready.get(0).shared()) {
            return ready.subList(0, 1);
        }
        return ready.size() > 1 ? ready.stream().filter(Candidate::shared).toList() : ready;
    }

    /** The most frequent value; in a tie the one of the oldest member. Null for an empty list. */
    static <T> String largestGroup(List<T> oldestFirst, Function<T, String> group) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        oldestFirst.forEach(one -> counts.merge(group.apply(one), 1, Integer::sum));
        String best = null;
        for (Map.Entry<String, Integer> one : counts.entrySet()) {
            if (best == null || one.getValue() > counts.get(best)) {
                best = one.getKey();
            }
        }
        return best;
    }

    /** The member that should own a monitored cluster; null if there is none. */
    String ownerOf(String cluster) {
        return owners.size() == 1 && members.size() == 1 ? members.get(0) : highest("cluster " + cluster, owners);
    }

    /** The member that should deliver to a receiver; null if there is none. */
    String senderOf(String receiver) {
        return highest("receiver " + receiver, fewerSenders.getOrDefault(receiver, senders));
    }

    /** The members that may deliver to a receiver, in the order in which each would if those before it had left. */
    List<String> ranking(String receiver) {
        return fewerSenders.getOrDefault(receiver, senders).entrySet().stream()
                .sorted(byWeight("receiver " + receiver).reversed())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The rule hash that owners must have; null if there is no owner. */
    String ruleHash() {
        return ruleHash;
    }

    /** The members of this placement, the oldest first. */
    List<String> members() {
        return members;
    }

    /** Whether a member is part of this placement. */
    boolean contains(String place) {
        return senders.containsKey(place);
    }

    /** Whether a member is one of those among which the clusters are divided. */
    boolean isOwner(String place) {
        return owners.containsKey(place);
    }

    /** The number of members. */
    int size() {
        return senders.size();
    }

    /** Whether both placements have the same members; their rules may differ. */
    boolean sameMembers(Placement other) {
        return senders.keySet().equals(other.senders.keySet());
    }

    private static String highest(String what, Map<String, Long> places) {
        return places.entrySet().stream()
                .max(byWeight(what))
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    private static Comparator<Map.Entry<String, Long>> byWeight(String what) {
        long key = mix(hash(what));
        return Comparator.comparing((Map.Entry<String, Long> one) -> mix(key ^ one.getValue()), Long::compareUnsigned)
                .thenComparing(Map.Entry::getKey);
    }

    private static Map<String, Long> hashed(List<Candidate> members) {
        Map<String, Long> hashes = new LinkedHashMap<>();
        members.forEach(one -> hashes.put(one.place(), hash(one.place())));
        return hashes;
    }

    /** The same on all members and in all releases. */
    static long hash(String text) {
        long hash = FNV_START;
        for (byte one : text.getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (one & 0xff)) * FNV_PRIME;
        }
        return hash;
    }

    /**
     * Spreads every bit over all bits (the finalizer of MurmurHash3), so that places that differ in one digit hash to
     * unrelated values.
     */
    private static long mix(long bits) {
        long mixed = (bits ^ (bits >>> 33)) * 0xff51afd7ed558ccdL;
        mixed = (mixed ^ (mixed >>> 33)) * 0xc4ceb9fe1a85ec53L;
        return mixed ^ (mixed >>> 33);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Placement that
                && owners.keySet().equals(that.owners.keySet())
                && senders.keySet().equals(that.senders.keySet())
                && fewerSenders.equals(that.fewerSenders);
    }

    @Override
    public int hashCode() {
        return Objects.hash(owners.keySet(), senders.keySet());
    }
}
