package io.tocsin.monitor.health;

import io.tocsin.bus.Address;
import io.tocsin.membership.Membership;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the processes that use this member's store without being members whether the keys keep them apart, and reports that as a
 * problem of this member. Both sides report it, so it reaches the owner of the alert on whichever side that is. For one verticle.
 */
final class KeyMismatch {
    private static final Logger LOG = LoggerFactory.getLogger(KeyMismatch.class);
    private static final String SUBJECT = "key";
    private static final int ASK_EVERY = 10;

    private final Vertx vertx;
    private final Membership members;
    private Set<String> strangers = Set.of();
    private int sinceAsked;
    private boolean asking;
    private String problem;

    KeyMismatch(Vertx vertx, Membership members) {
        this.vertx = vertx;
        this.members = members;
    }

    /** Ends the alert from before a restart, which is how a member gets the right key. */
    void start() {
        publish();
    }

    /** Which members have which key; null if the keys keep nobody apart. */
    String problem() {
        return problem;
    }

    /** Called once a second, with the addresses of those processes. */
    void check(Set<String> now) {
        if (asking || now.equals(strangers) && (now.isEmpty() || ++sinceAsked < ASK_EVERY)) {
            return;
        }
        strangers = now;
        sinceAsked = 0;
        asking = true;
        vertx.executeBlocking(() -> members.keyProblem(now), false)
                .onSuccess(this::report)
                .onFailure(fault -> LOG.debug("the keys of other processes were not compared", fault))
                .onComplete(any -> asking = false);
    }

    private void report(String found) {
        if (Objects.equals(found, problem)) {
            return;
        }
        problem = found;
        if (found != null) {
            LOG.error(LogFamily.FAILURE, "❌ {}", found);
        }
        publish();
    }

    private void publish() {
        JsonObject report = new JsonObject().put("subject", SUBJECT).put("problem", problem);
        vertx.eventBus().publish(Address.PROBLEM, report, Address.LOCAL);
    }
}
