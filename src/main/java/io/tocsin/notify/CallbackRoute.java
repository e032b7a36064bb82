package io.tocsin.notify;

import io.tocsin.model.Limit;
import io.tocsin.serve.BodyLimit;
import java.time.Duration;

/**
 * A POST route at which a service reports back. It needs no account, so the {@link Callback} must check each request's signature.
 * The route is always there, whether or not a receiver of its kind is configured.
 *
 * @param path such as {@code /api/v1/slack/actions}
 * @param sender who sends the requests, for the log
 * @param body larger requests are refused with 413
 * @param timeout how long the callback may take; a little less than the service waits
 * @param unserved the reason in the 404 while no verticle serves the callback; says what to configure
 */
public record CallbackRoute(String path, String sender, BodyLimit body, Duration timeout, String unserved) {
    @Limit("bytes of a request of Slack or PagerDuty")
    private static final int MAX_BYTES = 256 * 1024;

    /** PagerDuty waits for 5 seconds. */
    private static final Duration TIMEOUT = Duration.ofMillis(4_500);

    /**
     * The route of a {@link ReceiverType}, for requests of up to 256 KiB that are answered within 4.5 seconds.
     *
     * @param key the key of a receiver that makes it take requests, such as {@code signing_secret_file}
     */
    public static CallbackRoute ofType(String type, String path, String key) {
        return new CallbackRoute(
                path,
                type,
                BodyLimit.of(MAX_BYTES),
                TIMEOUT,
                "no receiver of type " + type + " takes answers; set receivers.NAME." + key);
    }
}
