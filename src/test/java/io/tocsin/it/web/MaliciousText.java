package io.tocsin.it.web;

import io.tocsin.api.FakeAppliance;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;

/** Puts text that could run as code into every text field. */
final class MaliciousText {
    /** Known ways to inject code. */
    static final List<String> CORPUS = List.of(
            "<img src=x onerror=\"window.owned=1;alert(1)\">",
            "<script>window.owned=1;alert(1)</script>",
            "\"><svg onload=alert(1)>",
            "'-alert(1)-'",
            "javascript:alert(1)//http://x",
            "${alert(1)}{{constructor.constructor('alert(1)')()}}",
            "<iframe srcdoc='<script>parent.alert(1)</script>'></iframe>",
            "</style></title></textarea><script>alert(1)</script>",
            "<a href=javascript:alert(1) autofocus onfocus=alert(1)>x</a>",
            "<!--<img src=\"--><img src=x onerror=alert(1)//\">",
            "<math><mtext><table><mglyph><style><img src=x onerror=alert(1)>",
            "\u202e<b>bidi</b>\u2066");

    /** Fields that the page interprets; their values are enumerated and checked on input. */
    private static final Set<String> ENUMERATED = Set.of(
            "id",
            "state",
            "severity",
            "status",
            "type",
            "kind",
            "limit_type",
            "quorum_status",
            "cause",
            "family",
            "percentile",
            "cluster",
            "key",
            "name",
            "rule");

    private MaliciousText() {}

    /** Makes the fake appliance serve hostile text in every document. */
    static FakeAppliance serveFrom(FakeAppliance standIn) {
        standIn.hostile(MaliciousText::withHostileText);
        return standIn;
    }

    /** Adds hostile text to every free text field of a document. */
    static Object withHostileText(Object value) {
        return withHostileText("", value);
    }

    private static Object withHostileText(String name, Object value) {
        if (value instanceof JsonObject object) {
            JsonObject all = new JsonObject();
            object.forEach(field -> all.put(
                    name.equals("labels") ? field.getKey() + CORPUS.get(0) : field.getKey(),
                    withHostileText(field.getKey(), field.getValue())));
            if (name.equals("labels")) {
                all.put(CORPUS.get(1), CORPUS.get(2));
            }
            return all;
        }
        if (value instanceof JsonArray array) {
            JsonArray all = new JsonArray();
            array.forEach(one -> all.add(withHostileText(name, one)));
            return all;
        }
        boolean time = name.endsWith("_at")
                || name.equals("at")
                || name.equals("since")
                || name.equals("last_seen")
                || name.equals("last_fired")
                || name.equals("last_scrape")
                || name.equals("timestamp");
        return value instanceof String text && !time && !ENUMERATED.contains(name)
                ? text + String.join(" ", CORPUS)
                : value;
    }
}
