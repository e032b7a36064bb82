package io.tocsin.notify.webhook;

import io.tocsin.platform.settings.Addresses;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;

/** Knows by their host names the services whose makers have announced their end, for the warnings of {@code check} and {@code import}. */
public final class EndingServices {
    private EndingServices() {}

    /** What to tell somebody who sends to an address; empty if its service goes on. It does not quote the address, which is a secret. */
    public static Optional<String> warning(String url) {
        String host = Addresses.web(url.strip()).map(URI::getHost).orElse("").toLowerCase(Locale.ROOT);
        if (host.matches("(?:.+\\.)?webhook\\.office\\.com|outlook\\.office(?:365)?\\.com")) {
            return Optional.of(
                    "Microsoft is retiring the connectors of Teams; replace this address by that of a workflow, see ./tocsin help guides/chat");
        }
        if (host.endsWith(".opsgenie.com")) {
            return Optional.of(
                    "Atlassian shuts Opsgenie down on 5 April 2027; see ./tocsin help guides/pagerduty#opsgenie-and-jira-service-management");
        }
        return Optional.empty();
    }
}
