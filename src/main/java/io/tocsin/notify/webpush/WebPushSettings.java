package io.tocsin.notify.webpush;

import io.tocsin.notify.WayServiceSettings;
import io.tocsin.notify.WaySettings;
import io.tocsin.recipients.ContactMethodKind;
import java.net.URI;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The section {@code push}.
 *
 * @param contact a {@code mailto:} or {@code https:} address at which push services reach the operator; null for the address at
 *     which a device has opened the page
 * @param services the origins of the push services that may be called beside those of the common browsers, such as {@code
 *     https://push.example.org}; a path is ignored
 */
public record WebPushSettings(String contact, List<String> services) implements WayServiceSettings {
    /** Those of Google (Chrome and most browsers built on it), Mozilla, Apple and Microsoft. Chromium also uses {@code jmt17.google.com}. */
    private static final Pattern KNOWN = Pattern.compile("https://(fcm\\.googleapis\\.com|jmt\\d{1,3}\\.google\\.com"
            + "|([a-z0-9-]+\\.)+(push\\.services\\.mozilla\\.com|push\\.apple\\.com|notify\\.windows\\.com))");

    public WebPushSettings {
        services = services.stream().map(url -> origin(URI.create(url))).toList();
    }

    @Override
    public Set<ContactMethodKind> ways() {
        return Set.of(ContactMethodKind.PUSH);
    }

    @Override
    public WaySettings settings(String person, ContactMethodKind way, ZoneId zone) {
        return new PushWaySettings(person, zone, this);
    }

    /** Whether the push service with this {@link #origin} may be called. */
    boolean allows(String origin) {
        return KNOWN.matcher(origin).matches() || services.contains(origin);
    }

    /** Why the service with this origin is not called. */
    static String refusal(String origin) {
        return origin + " is not a known push service; to allow it, add it to push.services";
    }

    /** Scheme and host of a web address in lower case, and its port unless that is the usual one. */
    static String origin(URI url) {
        String scheme = url.getScheme().toLowerCase(Locale.ROOT);
        boolean usual = url.getPort() < 0 || url.getPort() == (scheme.equals("https") ? 443 : 80);
        return scheme + "://" + url.getHost().toLowerCase(Locale.ROOT) + (usual ? "" : ":" + url.getPort());
    }
}
