package io.tocsin.oncall.service;

import io.tocsin.oncall.Duty;
import io.tocsin.oncall.Shift;
import io.tocsin.recipients.RotaOverride;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Two overrides by which two people trade shifts. They are stored like any others, so members of an earlier release honour them.
 * What ties them together is that the id of the second is computed from that of the first, which is also the id of the swap.
 */
record Swap(RotaOverride first, RotaOverride second) {
    /** Gives each of two shifts to the person of the other. The earlier one comes first. */
    static Swap of(String rota, Shift one, Shift other, String createdBy, Instant at) {
        Shift early = one.from().isBefore(other.from()) ? one : other;
        Shift late = early == one ? other : one;
        String id = UUID.randomUUID().toString();
        return new Swap(
                new RotaOverride(id, rota, late.person(), early.from(), early.to(), createdBy, at),
                new RotaOverride(secondId(id), rota, early.person(), late.from(), late.to(), createdBy, at));
    }

    private static String secondId(String firstId) {
        return UUID.nameUUIDFromBytes(("swap " + firstId).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** The swaps of which both overrides are among these, by the id of each override. */
    static Map<String, Swap> among(Collection<RotaOverride> takeovers) {
        Map<String, RotaOverride> byId = takeovers.stream().collect(Collectors.toMap(RotaOverride::id, one -> one));
        Map<String, Swap> swaps = new HashMap<>();
        for (RotaOverride first : takeovers) {
            RotaOverride second = byId.get(secondId(first.id()));
            if (second != null) {
                Swap swap = new Swap(first, second);
                swaps.put(first.id(), swap);
                swaps.put(second.id(), swap);
            }
        }
        return swaps;
    }

    String id() {
        return first.id();
    }

    List<RotaOverride> both() {
        return List.of(first, second);
    }

    /** Those of some overrides that decide, beside its own, who has one of its two shifts after an instant. */
    Set<RotaOverride> rivals(Collection<RotaOverride> takeovers, Instant now) {
        return takeovers.stream()
                .filter(one -> one.endsAt().isAfter(now)
                        && !one.id().equals(first.id())
                        && !one.id().equals(second.id()))
                .filter(one ->
                        Duty.of(one).overlaps(Duty.of(first)) || Duty.of(one).overlaps(Duty.of(second)))
                .collect(Collectors.toSet());
    }
}
