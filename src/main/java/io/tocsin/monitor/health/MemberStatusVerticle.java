package io.tocsin.monitor.health;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.membership.MemberDifference;
import io.tocsin.membership.MemberView;
import io.tocsin.membership.Membership;
import io.tocsin.membership.SetupDifference;
import io.tocsin.monitor.query.LabelledGauge;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.store.Lease;
import io.tocsin.store.Leases;
import io.tocsin.store.ProcessLiveness;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Answers which members there are and what each owns, and updates the metrics of members once a
 * second: {@code tocsin_cluster_epoch{cluster}} of this member's clusters, {@code tocsin_member_clusters{member}} how many
 * each member owns, {@code tocsin_member_beat_age_seconds{member}} the age of its last heartbeat in the store,
 * {@code tocsin_members_strangers}.
 */
public final class MemberStatusVerticle extends VerticleBase {
    private static final long EVERY_MS = 1000;

    private final Leases leases;
    private final Membership members;
    private final SetupReporter setup;
    private final Runnable everySecond;
    private final Clock clock;
    private final LabelledGauge epochs;
    private final LabelledGauge clusters;
    private final LabelledGauge beats;
    private final MeterRegistry registry;
    private final Port<StatusReport> port;
    private final String openPorts;
    private SplitBrainDetector splits;
    private KeyMismatch keys;

    /**
     * Reports for this member.
     *
     * @param everySecond runs once a second, before the metrics are updated
     * @param openPorts the warning about ports without a key; null for none
     */
    public MemberStatusVerticle(
            Leases leases,
            Membership members,
            SetupReporter setup,
            Runnable everySecond,
            Clock clock,
            MeterRegistry registry,
            Port<StatusReport> port,
            String openPorts) {
        this.leases = leases;
        this.members = members;
        this.setup = setup;
        this.everySecond = everySecond;
        this.clock = clock;
        this.registry = registry;
        this.port = port;
        this.openPorts = openPorts;
        this.epochs = new LabelledGauge(
                registry, "tocsin_cluster_epoch", "How often the owner of a cluster of this member has changed");
        this.clusters =
                new LabelledGauge(registry, "tocsin_member_clusters", "Monitored clusters owned by each member");
        this.beats = new LabelledGauge(
                registry, "tocsin_member_beat_age_seconds", "Age of the last heartbeat of each member in the store");
    }

    @Override
    public Future<?> start() {
        splits = new SplitBrainDetector(vertx.eventBus(), clock);
        keys = new KeyMismatch(vertx, members);
        keys.start();
        Gauge.builder("tocsin_members_strangers", splits, all -> all.found().size())
                .description("Processes that use the same store but are not members")
                .register(registry);
        port.serve(context, () -> Future.succeededFuture(describe()));
        vertx.setPeriodic(EVERY_MS, any -> {
            everySecond.run();
            setup.check();
            splits.check(members.members(), leases.processes());
            keys.check(splits.found());
            measure();
        });
        return setup.start();
    }

    private JsonObject describe() {
        // whoever has just reloaded this member must not be told that all is settled
        setup.check();
        Map<String, Integer> owned = owned();
        Map<String, List<String>> receivers = new HashMap<>();
        new TreeMap<>(leases.ofReceivers())
                .forEach((receiver, held) -> receivers
                        .computeIfAbsent(held.place(), any -> new ArrayList<>())
                        .add(receiver));
        Map<String, Duration> ages = beatAges();
        JsonArray all = new JsonArray();
        for (MemberView one : members.members()) {
            String place = one.place();
            JsonObject json = json(one);
            if (!one.foreign()) {
                json.put("clusters", owned.getOrDefault(place, 0))
                        .put("receivers", new JsonArray(receivers.getOrDefault(place, List.of())))
                        .put("beat_age_seconds", seconds(ages.get(place)));
            }
            all.add(json);
        }
        return new JsonObject()
                .put("member", members.memberName())
                .put("minority", members.ownership().minority())
                .put("members", all)
                .put("strangers", new JsonArray(List.copyOf(new TreeSet<>(splits.found()))))
                .put("key", members.keyId())
                .put("settling", setup.isSettling())
                .put(
                        "differences",
                        new JsonArray(members.setupDifferences().stream()
                                .map(MemberStatusVerticle::json)
                                .toList()))
                .put(
                        "warnings",
                        new JsonArray(Stream.of(openPorts, keys.problem())
                                .filter(Objects::nonNull)
                                .toList()));
    }

    private Map<String, Integer> owned() {
        Map<String, Integer> owned = new TreeMap<>();
        for (Lease held : leases.ofClusters().values()) {
            if (held.place() != null) {
                owned.merge(held.place(), 1, Integer::sum);
            }
        }
        return owned;
    }

    /** By address; of several processes that ran at one, the latest heartbeat counts. */
    private Map<String, Duration> beatAges() {
        Map<String, Duration> ages = new TreeMap<>();
        for (ProcessLiveness beat : leases.processes()) {
            ages.merge(beat.place(), beat.beatAge(), (a, b) -> a.compareTo(b) < 0 ? a : b);
        }
        return ages;
    }

    private void measure() {
        String me = members.memberName();
        Map<String, Number> mine = new TreeMap<>();
        leases.ofClusters().forEach((cluster, held) -> {
            if (me.equals(held.place())) {
                mine.put(cluster, held.epoch());
            }
        });
        Map<String, Integer> owned = owned();
        Map<String, Duration> ages = beatAges();
        Map<String, Number> counts = new TreeMap<>();
        Map<String, Number> seconds = new TreeMap<>();
        for (MemberView one : members.members()) {
            if (one.present() && !one.foreign()) {
                counts.put(one.place(), owned.getOrDefault(one.place(), 0));
                if (ages.containsKey(one.place())) {
                    seconds.put(one.place(), seconds(ages.get(one.place())));
                }
            }
        }
        epochs.set("cluster", mine);
        clusters.set("member", counts);
        beats.set("member", seconds);
    }

    private static JsonObject json(SetupDifference one) {
        return new JsonObject()
                .put("member", one.member())
                .put("compared_with", one.model())
                .put("lacks", new JsonArray(one.lacks()))
                .put("surplus", new JsonArray(one.surplus()))
                .put("other_session_key", one.otherKey())
                .put("text", one.text());
    }

    private static JsonObject json(MemberView one) {
        return new JsonObject()
                .put("member", one.place())
                .put("node", one.foreign() ? null : one.node())
                .put("host", one.name())
                .put("state", one.foreign() ? "foreign" : one.state().wire())
                .put("version", one.version())
                .put("rule_hash", one.ruleHash())
                .put("since", one.since() == null ? null : one.since().toString())
                .put("clock_skew_seconds", seconds(one.skew()))
                .put(
                        "differs",
                        new JsonArray(one.differs().stream()
                                .map(MemberDifference::wire)
                                .sorted()
                                .toList()));
    }

    /** To the millisecond; null for null. */
    private static Double seconds(Duration duration) {
        return duration == null ? null : duration.toMillis() / 1000.0;
    }
}
