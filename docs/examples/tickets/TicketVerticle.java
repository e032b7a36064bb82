package com.example;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;

/** A receiver that keeps a ticket for each alert. A folder stands for the ticket system. */
public class TicketVerticle extends VerticleBase {
    @Override
    public Future<?> start() {
        return vertx.fileSystem()
                .mkdirs(config().getString("folder"))
                .compose(made -> vertx.eventBus()
                        .consumer("acme.tickets", this::notified)
                        .completion());
    }

    private void notified(Message<JsonObject> request) {
        JsonObject notification = request.body();
        // a notification may come twice, so the alert's id names the ticket
        String ticket = notification.getJsonObject("alert").getString("id");
        String text = notification.getString("title") + "\n" + notification.getString("text") + "\n";
        vertx.fileSystem()
                .writeFile(config().getString("folder") + "/" + ticket + ".txt", Buffer.buffer(text))
                .onSuccess(written -> request.reply("ticket " + ticket))
                .onFailure(fault -> request.fail(500, fault.getMessage()));
    }
}
