package io.tocsin.cli.sources.add;

import io.tocsin.collect.probe.PageChecks;
import io.tocsin.collect.probe.ProbeRequest;
import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileText;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The texts that {@code add} is to look for in pages, as the user has typed them; each is null if it was not given.
 *
 * @param contains must occur
 * @param notContains must not occur
 */
public record TextWishes(String contains, String notContains) {
    private static final String SPECIAL = "\\.*+?()[]{}|^";

    boolean isEmpty() {
        return contains == null && notContains == null;
    }

    /** The keys of a probe, with expressions that match exactly these texts. */
    Map<String, String> keys() {
        Map<String, String> keys = new LinkedHashMap<>();
        if (contains != null) {
            keys.put("body", literal(contains));
        }
        if (notContains != null) {
            keys.put("body_not", literal(notContains));
        }
        return keys;
    }

    /** A probe of these texts that follows redirects, unless it expects one. */
    ProbeSettings.Http probe(URI url, int status, ClientTlsSettings tls) {
        PageChecks checks = new PageChecks(keys().get("body_not"), Map.of(), Map.of());
        return new ProbeSettings.Http(url, status, keys().get("body"), Map.of(), tls, true, ProbeRequest.GET, checks);
    }

    /**
     * Escapes only what it must, so that the file and the alerts stay readable: {@code $5.00} becomes {@code [$]5\.00}. The
     * configuration would take {@code \$HOME} for a variable, and drop the blanks around a value.
     */
    private static String literal(String text) {
        StringBuilder expression = new StringBuilder();
        int[] letters = text.codePoints().toArray();
        for (int i = 0; i < letters.length; i++) {
            String letter = Character.toString(letters[i]);
            boolean dropped = (i == 0 || i == letters.length - 1)
                    && FileText.value(letter).isEmpty();
            if (!Text.isClean(letter)) {
                expression.append("\\x{%x}".formatted(letters[i]));
            } else if (dropped || letter.equals("$")) {
                expression.append('[').append(letter).append(']');
            } else {
                expression.append(SPECIAL.contains(letter) ? "\\" : "").append(letter);
            }
        }
        return expression.toString();
    }
}
