package io.tocsin.notify.phone;

import static io.tocsin.platform.settings.Key.Attribute.REQUIRED;

import io.tocsin.model.Loopback;
import io.tocsin.notify.phone.twilio.TwilioSettings;
import io.tocsin.platform.settings.Addresses;
import io.tocsin.platform.settings.ConfigSection;
import java.net.URI;
import java.util.Optional;

/** Reads the section {@code phone}. */
public final class PhoneReader {
    private static final String NONE = "none";

    private PhoneReader() {}

    /**
     * Empty without the section.
     *
     * @param apiUrl the URL of the API; null if it is not known yet
     */
    public static Optional<PhoneSettings> read(ConfigSection root, String apiUrl) {
        if (!root.has("phone")) {
            return Optional.empty();
        }
        ConfigSection phone = root.section("phone").byDefault("link", apiUrl);
        phone.text("provider");
        String link = address(phone, "link");
        String callbackKey = phone.has("callback_url") ? "callback_url" : "link";
        String callbackUrl = phone.has("callback_url") ? address(phone, callbackKey) : link;
        PhoneSettings settings = new PhoneSettings(
                twilio(phone, callbackUrl != null),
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

    /** @param callbacks whether Twilio is to make requests, which it signs with the auth token */
    private static TwilioSettings twilio(ConfigSection phone, boolean callbacks) {
        if (phone.has("api_key_sid") || phone.has("api_key_secret")) {
            phone.declare("api_key_sid", REQUIRED, "write the SID of the key that api_key_secret belongs to")
                    .declare("api_key_secret", REQUIRED, "write the secret that Twilio showed with the key");
            phone.declare(
                    "auth_token",
                    REQUIRED,
                    callbacks
                            ? "Twilio signs its callbacks with it, so set callback_url: none, or write the Auth Token"
                            : null);
        } else {
            phone.declare("auth_token", REQUIRED, "write the Auth Token of Twilio's console");
        }
        if (!phone.has("sms_from") && !phone.has("messaging_service_sid")) {
            phone.declare("from", REQUIRED, "write a number of the account, such as \"+15551234567\"");
        }
        return phone.with("api", withoutSlash(phone.text("api"))).build(TwilioSettings.class);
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
