package io.tocsin.collect.alertmanager;

import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The severities that other systems write into the label {@code severity}, as severities of Tocsin.
 * A word that is not known counts as a warning and is logged once. Thread-safe.
 */
final class SeverityWords {
    private static final Logger log = LoggerFactory.getLogger(SeverityWords.class);
    private static final int MOST_LOGGED = 100;

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /** The severity of a word; {@code unstated} if there is none. */
    Severity severity(String word, Severity unstated) {
        if (word == null || word.isBlank()) {
            return unstated;
        }
        Severity known = Severity.ofWord(word).orElse(null);
        if (known == null && logged.size() < MOST_LOGGED && logged.add(word)) {
            log.warn(
                    LogFamily.ACTION,
                    "⚠️ alerts have the severity \"{}\", which counts as a warning; known are critical, page, error, warning,"
                            + " info and others, see ./tocsin help guides/prometheus-alerts#what-an-alert-becomes",
                    Text.clean(Text.cut(word, 80)));
        }
        return known == null ? Severity.WARNING : known;
    }
}
