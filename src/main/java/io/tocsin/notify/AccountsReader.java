package io.tocsin.notify;

import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.RecordBuilder;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Reads {@code receivers.NAME.accounts}, which tells whose account a person has who responds at the service. */
public final class AccountsReader {
    private AccountsReader() {}

    /**
     * Begins the settings of answers with the accounts of people, by their id at the service in upper case.
     *
     * @param missing the key that answers need; null if it is set
     */
    public static RecordBuilder read(ConfigSection entry, String missing) {
        Map<String, String> accounts = new HashMap<>();
        entry.<Map<String, String>>value("accounts")
                .forEach((id, account) -> accounts.put(id.toUpperCase(Locale.ROOT), account));
        entry.section("accounts").skipRest();
        if (missing != null && !accounts.isEmpty()) {
            entry.warning("accounts", "has no effect without " + missing);
        }
        return entry.with("accounts", accounts);
    }
}
