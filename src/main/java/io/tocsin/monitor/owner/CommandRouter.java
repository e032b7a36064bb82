package io.tocsin.monitor.owner;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.bus.Failure;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Text;
import io.tocsin.monitor.lane.ClusterDirectory;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.CommandReader;
import io.tocsin.platform.call.Refusals;
import io.tocsin.store.Store;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * Checks commands and routes them to the owner of their cluster: a lane of this member, or another member. Commands come
 * from the API, from applications on the bus, from other members and from Tocsin itself.
 */
final class CommandRouter {
    private static final long RETRY_MS = 100;
    private static final int MAX_ATTEMPTS = 50;
    private static final DeliveryOptions TIMEOUT = new DeliveryOptions().setSendTimeout(5000);

    private final Vertx vertx;
    private final ClusterDirectory directory;
    private final Store store;
    private final Ownership ownership;
    private final QueryRouter queries;
    private final MeterRegistry registry;

    CommandRouter(
            Vertx vertx,
            ClusterDirectory directory,
            Store store,
            Ownership ownership,
            QueryRouter queries,
            MeterRegistry registry) {
        this.vertx = vertx;
        this.directory = directory;
        this.store = store;
        this.ownership = ownership;
        this.queries = queries;
        this.registry = registry;
    }

    /** Executes a command of this member. It is checked as an owner on another member would check it. */
    Future<JsonObject> fromPort(Command command) {
        return checkAndRoute(command.json());
    }

    /** Executes a command in the form of {@link Command#json}, if it is valid. */
    Future<JsonObject> checkAndRoute(JsonObject json) {
        Command command;
        try {
            command = CommandReader.sent(json);
        } catch (IllegalArgumentException mistake) {
            return Refusals.failed(Failure.INVALID, mistake.getMessage());
        }
        String cluster = command.cluster();
        if (cluster == null) {
            return toOwnerOfAlert(command);
        }
        if (command instanceof Command.Page) {
            // the cluster need not have had a reading yet
            return route(cluster, command, 1);
        }
        return command.isFromUser() && !directory.known().contains(cluster)
                ? Refusals.failed(Failure.NOT_FOUND, "there is no cluster " + Text.clean(Text.cut(cluster, 80)))
                : route(cluster, command, 1);
    }

    /** Routes a valid command; retries for a few seconds while the owner of its cluster changes. */
    private Future<JsonObject> route(String cluster, Command command, int attempt) {
        return requestOwner(cluster, command).recover(failure -> {
            if (attempt == MAX_ATTEMPTS || !ownerMayHaveChanged(failure)) {
                return Future.failedFuture(failure);
            }
            Promise<JsonObject> retried = Promise.promise();
            vertx.setTimer(
                    RETRY_MS, timer -> route(cluster, command, attempt + 1).onComplete(retried));
            return retried.future();
        });
    }

    private Future<JsonObject> requestOwner(String cluster, Command command) {
        if (ownership.owns(cluster)) {
            return directory.lane(cluster).execute(cluster, command);
        }
        String owner = ownership.ownerOf(cluster);
        if (owner == null || owner.equals(ownership.self())) {
            return Refusals.failed(
                    Failure.ELSEWHERE, "cluster " + cluster + " has no owner at present; try again in a second");
        }
        return vertx.eventBus()
                .<JsonObject>request(
                        Address.MEMBER_COMMAND + owner, command.json().put("cluster", cluster), TIMEOUT)
                .map(Message::body);
    }

    private static boolean ownerMayHaveChanged(Throwable failure) {
        return Refusals.code(failure) == Failure.ELSEWHERE || Refusals.isUnserved(failure);
    }

    private Future<JsonObject> toOwnerOfAlert(Command command) {
        String id = command.alertId();
        String cluster = directory.clusterOf(id);
        return (cluster == null ? findCluster(command) : Future.succeededFuture(cluster))
                .compose(found -> route(found, command, 1)
                        .recover(failure -> Refusals.code(failure) == Failure.NOT_FOUND
                                ? explainUnknown(id, failure)
                                : Future.failedFuture(failure)));
    }

    /** Finds the cluster of an alert that is not open on this member; it may be open on another. */
    private Future<String> findCluster(Command command) {
        String id = command.alertId();
        return vertx.executeBlocking(() -> store.history().life(id)).transform(stored -> {
            if (stored.failed()) {
                return findOnMembers(id, stored.cause());
            }
            return stored.result()
                    .map(life -> cluster(life, command))
                    .orElseGet(() -> findOnMembers(
                            id, Refusals.of(Failure.NOT_FOUND, "there is no alert " + Text.clean(Text.cut(id, 80)))));
        });
    }

    /** Only the owner knows whether the problem of a resolved alert is back, or may still come back. */
    private Future<String> cluster(StoredAlert life, Command command) {
        boolean mayGoOn = command.followsReturns()
                && life.tracking().episode() != null
                && directory.known().contains(life.alert().cluster());
        return life.alert().open() || mayGoOn
                ? Future.succeededFuture(life.alert().cluster())
                : Refusals.failed(Failure.CONFLICT, describeClosed(life));
    }

    private Future<String> findOnMembers(String id, Throwable notFound) {
        return queries.findOpenAlert(id)
                .compose(cluster -> cluster.map(Future::succeededFuture).orElse(Future.failedFuture(notFound)));
    }

    /** An alert that the owner does not know may just have ended under another one. */
    private Future<JsonObject> explainUnknown(String id, Throwable unknown) {
        return vertx.executeBlocking(() -> store.history().life(id))
                .otherwise(Optional.empty())
                .compose(life -> life.isPresent() && !life.get().alert().open()
                        ? Refusals.failed(Failure.CONFLICT, describeClosed(life.get()))
                        : Future.failedFuture(unknown));
    }

    private static String describeClosed(StoredAlert life) {
        return Optional.ofNullable(life.alert().resolution())
                .map(resolution -> "alert " + life.alert().id() + " is resolved: " + resolution.because())
                .orElse("alert " + life.alert().id() + " is not open here");
    }

    /** Executes a command of another member. Any application can send here, so an invalid one must not reach a lane. */
    Future<JsonObject> fromMember(Object request) {
        String problem = "expected a JSON object with what and cluster";
        if (request instanceof JsonObject body
                && isText(body, "what")
                && body.getValue("cluster") instanceof String cluster) {
            try {
                return directory.lane(cluster).execute(cluster, CommandReader.sent(body));
            } catch (IllegalArgumentException mistake) {
                problem = mistake.getMessage();
            }
        }
        registry.counter("tocsin_member_requests_refused_total", "what", "command")
                .increment();
        return Refusals.failed(Failure.INVALID, problem);
    }

    static boolean isText(JsonObject body, String field) {
        return body.getValue(field) instanceof String;
    }
}
