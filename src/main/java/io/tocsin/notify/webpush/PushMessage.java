package io.tocsin.notify.webpush;

import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;

/**
 * What {@code app/service-worker.js} shows as a notification. A device may run the worker of an earlier version, so fields keep
 * their meaning.
 *
 * @param tag names the notification; a later message with the same tag replaces it
 * @param revision a message does not replace one with a higher revision
 * @param page what a tap opens, relative to the page
 * @param answer the path that takes Acknowledge, and for one alert Silence, relative to the page; null for no buttons
 * @param removes the tags of other notifications that are outdated
 */
record PushMessage(
        String tag,
        long revision,
        Show show,
        String title,
        String body,
        String page,
        String answer,
        List<String> removes) {
    /** Services take 4,096 bytes; some pass them on to a phone in base64, within the same limit. */
    @Limit("bytes of a push message")
    private static final int MOST_BYTES = 2700;

    private static final int TITLE = 120;
    private static final int BODY = 600;

    /** How a device shows a message. */
    enum Show {
        /** With sound, and on the screen until the person reacts. */
        URGENT,
        /** With sound. */
        RING,
        /** Without sound. */
        QUIET,
        /** Without sound, and removed after some seconds. */
        OVER;

        boolean rings() {
            return this == URGENT || this == RING;
        }
    }

    /** The same without its text, for a service that takes less than it should. */
    PushMessage shortened() {
        return new PushMessage(tag, revision, show, title, "", page, answer, List.of());
    }

    /** The JSON, with as much of the text as fits. */
    byte[] bytes() {
        JsonObject json = new JsonObject()
                .put("tag", tag)
                .put("revision", revision)
                .put("show", show.name().toLowerCase(Locale.ROOT))
                .put("title", Text.cut(title, TITLE))
                .put("page", page)
                .put("answer", answer)
                .put("removes", new JsonArray(removes));
        for (int length = BODY; ; length = length * 3 / 4) {
            byte[] bytes = json.put("body", Text.cut(body, length)).toBuffer().getBytes();
            if (bytes.length <= MOST_BYTES || length == 1) {
                return bytes;
            }
        }
    }
}
