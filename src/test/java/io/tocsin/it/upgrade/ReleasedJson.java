package io.tocsin.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** Compares what a release has answered with today's answer. */
final class ReleasedJson {
    private ReleasedJson() {}

    /** Every old value is still there; arrays may have more items at the end, objects more fields. */
    static void assertContains(Object then, Object now, String address) {
        if (then instanceof JsonObject fields) {
            assertThat(now).as(address).isInstanceOf(JsonObject.class);
            fields.forEach(field -> assertContains(
                    field.getValue(), ((JsonObject) now).getValue(field.getKey()), address + "." + field.getKey()));
        } else if (then instanceof JsonArray items) {
            assertThat((JsonArray) now).as(address).hasSizeGreaterThanOrEqualTo(items.size());
            for (int i = 0; i < items.size(); i++) {
                assertContains(items.getValue(i), ((JsonArray) now).getValue(i), address + "[" + i + "]");
            }
        } else {
            assertThat(now).as(address).isEqualTo(then);
        }
    }
}
