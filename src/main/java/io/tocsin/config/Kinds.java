package io.tocsin.config;

import io.tocsin.platform.settings.Key;
import io.tocsin.platform.settings.KindKeys;
import java.net.URL;
import java.util.List;
import java.util.stream.Stream;

/** Lists the kinds that this build has. The order is that of the reference and of error messages. */
public final class Kinds {
    private static final List<URL> RECEIVER_KEYS = Stream.of(
                    "log", "mail", "slack", "pagerduty", "webhook", "phone", "webpush")
            .map(folder -> Kinds.class.getResource("/io/tocsin/notify/" + folder + "/keys.yaml"))
            .toList();

    /** The top level of the configuration, with the keys of every kind. */
    public static final Key KEYS = KindKeys.root(keyFiles());

    private Kinds() {}

    private static List<URL> keyFiles() {
        return RECEIVER_KEYS;
    }
}
