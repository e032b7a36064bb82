package io.tocsin.collect.scrape;

import io.tocsin.bus.Address;
import io.tocsin.collect.metrics.ProgramIndex;
import io.tocsin.platform.call.StatusReport;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Answers what all members scrape and query, and which members do not answer in time. */
final class TargetList implements StatusReport {
    private static final DeliveryOptions TIMEOUT = new DeliveryOptions().setSendTimeout(2_000);

    private final EventBus bus;
    private final String self;
    private final Supplier<List<String>> members;
    private final Supplier<JsonObject> own;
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
            Supplier<JsonObject> own,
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
            bus.consumer(Address.MEMBER_TARGETS + self, message -> message.reply(own.get()));
        }
    }

    @Override
    public Future<JsonObject> get() {
        JsonObject all = own.get();
        List<Future<?>> others = new ArrayList<>();
        for (String member : self == null ? List.<String>of() : members.get()) {
            if (!member.equals(self)) {
                others.add(bus.<JsonObject>request(Address.MEMBER_TARGETS + member, "", TIMEOUT)
                        .onSuccess(reply -> add(all, reply.body()))
                        .onFailure(away -> problems(all)
                                .add(new JsonObject()
                                        .put("job", "")
                                        .put("problem", member + " does not respond; its targets are missing here"))));
            }
        }
        return Future.join(others).transform(any -> {
            TargetPrograms.dropWatched(all.getJsonArray("targets"), programs.get());
            return Future.succeededFuture(all);
        });
    }

    /** Adds what another member scrapes. A problem that several members have is listed once. */
    private static void add(JsonObject all, JsonObject other) {
        all.getJsonArray("targets").addAll(other.getJsonArray("targets"));
        other.getJsonArray("queries", new JsonArray()).forEach(query -> addQuery(all, (JsonObject) query));
        for (Object problem : other.getJsonArray("problems")) {
            if (!problems(all).contains(problem)) {
                problems(all).add(problem);
            }
        }
    }

    /** Each member lists all of its queries; the entry of the one that runs a query counts. */
    private static void addQuery(JsonObject all, JsonObject query) {
        JsonArray queries = all.getJsonArray("queries");
        for (int i = 0; i < queries.size(); i++) {
            if (queries.getJsonObject(i).getString("name").equals(query.getString("name"))) {
                if (query.getString("member") != null) {
                    queries.set(i, query);
                }
                return;
            }
        }
        queries.add(query);
    }

    private static JsonArray problems(JsonObject list) {
        return list.getJsonArray("problems");
    }
}
