package io.tocsin.notify.phone;

import io.tocsin.model.Loopback;
import io.tocsin.platform.settings.Addresses;
import io.tocsin.platform.settings.ConfigSection;
import java.net.URI;
import java.util.Optional;

/** Reads the section {@code phone}. */
final class PhoneReader {
    private static final String NONE = "none";

    private PhoneReader() {}

    /**
     * Empty without the section.
     *
     * @param apiUrl the URL of the API; null if it is not known yet
     */
    static Optional<PhoneSettings> read(ConfigSection root, String apiUrl, PhoneKind.AccountReader accounts) {
        if (!root.has("phone")) {
            return Optional.empty();
        }
        ConfigSection phone = root.section("phone").byDefault("link", apiUrl);
        phone.text("provider");
        String link = address(phone, "link");
        String callbackKey = phone.has("callback_url") ? "callback_url" : "link";
        String callbackUrl = phone.has("callback_url") ? address(phone, callbackKey) : link;
        PhoneSettings settings = new PhoneSettings(
                accounts.read(phone, withoutSlash(phone.text("api")), callbackUrl != null),
                link,
                phone.value("calls_per_hour"),
                phone.value("sms_per_hour"),
                callbackUrl);
        if (phone.isValid("api") && !NONE.equals(phone.text(callbackKey)) && !isReached(settings)) {
            phone.warning("calls and SMS cannot be answered, as the provider does not reach Tocsin; set " + callbackKey
                    + ": to an address that it reaches, or to none");
        }
        return Optional.of(settings);
    }

    /** A host name without a dot, such as the default, is unknown outside its own network. */
    private static boolean isReached(PhoneSettings settings) {
        return settings.takesAnswers()
                && (URI.create(settings.callbackUrl()).getHost().matches("[^.:]*+[.:].*")
                        || Loopback.is(URI.create(settings.account().api()).getHost()));
    }

    /** Null for none, and after reporting a problem. */
    private static String address(ConfigSection phone, String key) {
        String address = phone.text(key);
        if (address == null || address.equals(NONE)) {
            return null;
        }
        if (Addresses.web(address)
                .filter(url ->
                        url.getRawUserInfo() == null && url.getRawQuery() == null && url.getRawFragment() == null)
                .isEmpty()) {
            phone.problem(
                    key, "is not a web address without a user name and a query; write https://host:port, or none");
            return null;
        }
        return withoutSlash(address);
    }

    private static String withoutSlash(String url) {
        return url == null ? null : url.replaceAll("(?<!/)/+$", "");
    }
}
