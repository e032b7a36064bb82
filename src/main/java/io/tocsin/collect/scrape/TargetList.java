package io.tocsin.collect.scrape;

import io.tocsin.bus.Address;
import io.tocsin.collect.TargetsResponse;
import io.tocsin.collect.TargetsResponse.JobProblem;
import io.tocsin.collect.TargetsResponse.QueryRun;
import io.tocsin.collect.TargetsResponse.TargetStatus;
import io.tocsin.collect.metrics.ProgramIndex;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.platform.json.JsonBinder;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Answers what all members scrape and query, and which members do not answer in time. */
final class TargetList implements StatusReport {
    private static final DeliveryOptions TIMEOUT = new DeliveryOptions().setSendTimeout(2_000);

    private final EventBus bus;
    private final String self;
    private final Supplier<List<String>> members;
    private final Supplier<TargetsResponse> own;
    private final Supplier<ProgramIndex> programs;

    /**
     * For one member.
     *
     * @param self its {@code host:port}; null if there are no others
     * @param own what it scrapes
     * @param programs those that its mappings declare
     */
    TargetList(
            EventBus bus,
            String self,
            Supplier<List<String>> members,
            Supplier<TargetsResponse> own,
            Supplier<ProgramIndex> programs) {
        this.bus = bus;
        this.self = self;
        this.members = members;
        this.own = own;
        this.programs = programs;
    }

    /** Answers the other members from now on. */
    void serve() {
        if (self != null) {
            bus.consumer(Address.MEMBER_TARGETS + self, message -> message.reply(JsonBinder.toJson(own.get())));
        }
    }

    @Override
    public Future<JsonObject> get() {
        List<TargetsResponse> parts = new ArrayList<>(List.of(own.get()));
        List<Future<?>> others = new ArrayList<>();
        for (String member : self == null ? List.<String>of() : members.get()) {
            if (!member.equals(self)) {
                JobProblem away = new JobProblem("", member + " does not respond; its targets are missing here");
                others.add(bus.<JsonObject>request(Address.MEMBER_TARGETS + member, "", TIMEOUT)
                        .map(reply -> JsonBinder.fromJson(reply.body(), TargetsResponse.class))
                        .otherwise(new TargetsResponse(List.of(), List.of(away), List.of()))
                        .map(parts::add));
            }
        }
        return Future.join(others).map(_ -> JsonBinder.toJson(merged(parts)));
    }

    /** A problem that several members have is listed once. Each lists all of its queries; the entry of the one that runs a query counts. */
    private TargetsResponse merged(List<TargetsResponse> parts) {
        List<TargetStatus> targets = new ArrayList<>();
        Set<JobProblem> problems = new LinkedHashSet<>();
        Map<String, QueryRun> queries = new LinkedHashMap<>();
        for (TargetsResponse part : parts) {
            targets.addAll(part.targets());
            problems.addAll(part.problems());
            part.queries()
                    .forEach(one ->
                            queries.merge(one.name(), one, (known, other) -> other.member() == null ? known : other));
        }
        return new TargetsResponse(
                TargetPrograms.dropWatched(targets, programs.get()),
                List.copyOf(problems),
                List.copyOf(queries.values()));
    }
}
