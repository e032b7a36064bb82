package com.example;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stands for a verticle that opens a ticket for each firing alert. It only logs what it would open. */
public class TicketVerticle extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(TicketVerticle.class);

    @Override
    public Future<?> start() {
        return vertx.eventBus()
                .<JsonObject>localConsumer("tocsin.alerts", message -> changed(message.body()))
                .completion();
    }

    private void changed(JsonObject alert) {
        if (alert.getString("state").equals("firing") && alert.getValue("suppression") == null) {
            String key = config().getString("project") + "-" + alert.getString("id");
            LOG.info("ticket {}: {}", key, alert.getString("message"));
        }
    }
}
