package io.tocsin.recover;

import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.recover.RecoverySettings.Command;
import io.tocsin.recover.RecoverySettings.Webhook;

/** Reads an entry of {@code recovery}: an action that rules can have tried when an alert fires. */
public final class RecoveryReader {
    private RecoveryReader() {}

    public static RecoverySettings read(ConfigSection entry) {
        Command command = new Command(entry.list("command"));
        Webhook webhook = entry.build(Webhook.class);
        if (entry.has("command") == entry.has("url")) {
            entry.problem("set either command or url, found " + (entry.has("url") ? "both" : "none"));
        } else if (entry.has("command") && !webhook.headers().isEmpty()) {
            entry.problem("headers", "is allowed only with url:");
        }
        return entry.byDefault("text", "ran " + entry.name())
                .with("target", entry.has("url") ? webhook : command)
                .build(RecoverySettings.class);
    }
}
