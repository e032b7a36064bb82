package io.tocsin.connect;

import io.tocsin.platform.secret.Secret;
import io.tocsin.platform.secret.Tokens;
import java.net.URI;
import java.util.regex.Pattern;

/** User name and password in a URL, {@code http://user:p%40ss@host/}. */
public final class BasicLogin {
    private BasicLogin() {}

    /** The value of an Authorization header for the user in the URL; null if there is none. */
    public static Secret of(URI url) {
        String encoded = UrlAuthority.of(url).user();
        if (encoded == null) {
            return null;
        }
        String user = URI.create("http://" + encoded + "@host").getUserInfo();
        return Secret.of("Basic " + Tokens.basic(user.contains(":") ? user : user + ":"));
    }

    /** The URL without the user. */
    public static URI remove(URI url) {
        String user = UrlAuthority.of(url).user();
        return user == null ? url : URI.create(url.toString().replaceFirst(Pattern.quote(user + "@"), ""));
    }
}
