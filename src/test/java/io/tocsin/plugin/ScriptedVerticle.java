package io.tocsin.plugin;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** A user's verticle, which {@link VerticleJar} packs. It does what {@code does} in its config says, and tells its {@link Witness}. */
public final class ScriptedVerticle extends VerticleBase {
    private Witness witness;

    @Override
    public Future<?> start() {
        witness = Witness.named(config().getString("witness"));
        witness.saw("start" + edition());
        EventBus bus = vertx.eventBus();
        return switch (config().getString("does")) {
            case "listen" -> listen();
            case "listen locally" ->
                bus.localConsumer("tocsin.alerts", this::note).completion();
            case "deploy" ->
                vertx.deployVerticle(
                        new ScriptedVerticle(),
                        new DeploymentOptions().setConfig(config().copy().put("does", "listen")));
            case "pause" -> bus.consumer("tocsin.alerts", this::note).pause().completion();
            case "serve" ->
                bus.consumer(config().getString("at"), request -> request.reply("served"))
                        .completion();
            case "receive" ->
                bus.<JsonObject>consumer(
                                config().getString("at"), request -> request.reply(witness.take(request.body())))
                        .completion();
            case "deny" ->
                bus.consumer("refuses", request -> request.fail(401, "bad token " + config().getString("token")))
                        .completion()
                        .compose(one -> bus.consumer("throws", this::note).completion());
            case "request" ->
                bus.request(config().getString("at"), config().getValue("body"))
                        .onComplete(
                                reply -> witness.saw("reply " + reply.body()),
                                fault -> witness.saw("failure " + fault.getMessage()))
                        .otherwiseEmpty();
            case "flood" -> flood();
            case "fail" -> throw new IllegalStateException("no log-in with " + config().getString("password"));
            case "wait" -> Future.fromCompletionStage(witness.release(), context);
            case "block" -> Future.succeededFuture().onSuccess(any -> witness.block());
            case "close" -> Future.succeededFuture().onSuccess(any -> vertx.setTimer(1, timer -> vertx.close()));
            default -> throw new IllegalArgumentException(config().getString("does"));
        };
    }

    private Future<?> listen() {
        return Future.all(
                vertx.eventBus().consumer("tocsin.alerts", this::note).completion(),
                vertx.eventBus().consumer("tocsin.metrics.metric", this::note).completion());
    }

    private Future<?> flood() {
        for (int i = 0; i < config().getInteger("times"); i++) {
            vertx.eventBus().send("tocsin.telemetry", new JsonObject());
        }
        witness.saw("sent");
        return Future.succeededFuture();
    }

    private void note(Message<Object> message) {
        JsonObject alert = message.body() instanceof JsonObject one ? one : new JsonObject();
        String text = alert.getString("message", "readings");
        witness.saw(text);
        if (text.equals("block")) {
            witness.block();
        } else if (text.equals("throw")) {
            throw new IllegalStateException("refused " + config().getString("token"));
        } else if (text.equals("edition?")) {
            witness.saw("runs" + edition());
        }
    }

    /** Reads the jar, as the first use of a class would. */
    private String edition() {
        try (InputStream file = Thread.currentThread().getContextClassLoader().getResourceAsStream("edition.txt")) {
            return file == null ? "" : " " + new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public Future<?> stop() {
        witness.saw("stop");
        return config().containsKey("never_stops") ? Promise.promise().future() : Future.succeededFuture();
    }
}
