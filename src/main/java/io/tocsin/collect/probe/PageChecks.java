package io.tocsin.collect.probe;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The checks of an HTTP probe beside its status and its expected text.
 *
 * @param bodyNot a regular expression that must match nowhere in the page; null for none
 * @param json by JSON pointer, such as {@code /db/status}, the text that the value there must equal
 * @param jsonMetrics by the name of a metric, the JSON pointer to its number
 * @param landsOn the hosts on which the page is expected after its redirects; empty for that of its address
 */
public record PageChecks(
        String bodyNot, Map<String, String> json, Map<String, String> jsonMetrics, List<String> landsOn) {
    /** No such check. */
    public static final PageChecks NONE = new PageChecks(null, Map.of(), Map.of());

    public PageChecks {
        // sorted, so that a page with two faults has the same error each time
        json = Collections.unmodifiableMap(new TreeMap<>(json));
        jsonMetrics = Collections.unmodifiableMap(new TreeMap<>(jsonMetrics));
        landsOn = List.copyOf(landsOn);
    }

    /** For a page that lands on the host of its address. */
    public PageChecks(String bodyNot, Map<String, String> json, Map<String, String> jsonMetrics) {
        this(bodyNot, json, jsonMetrics, List.of());
    }

    boolean needWholePage() {
        return bodyNot != null || readsJson();
    }

    boolean readsJson() {
        return !json.isEmpty() || !jsonMetrics.isEmpty();
    }
}
