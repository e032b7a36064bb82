package io.tocsin.notify;

import io.tocsin.connect.SecretFilter;
import io.tocsin.model.Loopback;
import io.tocsin.platform.secret.Secret;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A validated address of a receiver, with the secrets that error texts must not quote. */
public final class Endpoint {

    private final URI uri;
    private final SecretFilter filter;

    private Endpoint(URI uri, List<String> secrets) {
        this.uri = uri;
        this.filter = new SecretFilter(secrets);
    }

    /**
     * An endpoint whose address is not secret.
     *
     * @param where the config key, for the error text
     * @throws IllegalArgumentException if the address is invalid or not allowed
     */
    public static Endpoint open(String where, String url, Secret... secrets) {
        return open(where, url, false, secrets);
    }

    /** The same for a receiver whose setting {@code allow_http} can permit http to another host. */
    public static Endpoint open(String where, String url, boolean allowHttp, Secret... secrets) {
        return new Endpoint(
                checked(where, url, allowHttp),
                Arrays.stream(secrets).map(Secret::reveal).toList());
    }

    /**
     * An endpoint whose address is a secret, as are its path and query and each part of them.
     *
     * @param where the config key, for the error text
     * @param more further secrets that an answer could quote
     * @throws IllegalArgumentException if the address is invalid or not allowed; the text does not quote it
     */
    public static Endpoint secret(String where, Secret url, Secret... more) {
        return secret(where, url, false, more);
    }

    /** The same for a receiver whose setting {@code allow_http} can permit http to another host. */
    public static Endpoint secret(String where, Secret url, boolean allowHttp, Secret... more) {
        URI uri = checked(where, url.reveal(), allowHttp);
        List<String> secrets = new ArrayList<>(List.of(url.reveal(), uri.getRawPath()));
        secrets.addAll(Arrays.asList(uri.getRawPath().split("/")));
        if (uri.getRawQuery() != null) {
            secrets.add(uri.getRawQuery());
            secrets.addAll(Arrays.asList(uri.getRawQuery().split("[&=]")));
        }
        Arrays.stream(more).map(Secret::reveal).forEach(secrets::add);
        return new Endpoint(uri, secrets);
    }

    private static URI checked(String where, String url, boolean allowHttp) {
        URI uri;
        try {
            uri = new URI(url.trim());
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(where + ": not an address; write https://host/path");
        }
        String host = uri.getHost();
        boolean https = "https".equalsIgnoreCase(uri.getScheme());
        boolean http = "http".equalsIgnoreCase(uri.getScheme());
        if (host == null || !(https || http)) {
            throw new IllegalArgumentException(where + ": not an address; write https://host/path");
        }
        if (http && !allowHttp && !Loopback.is(host)) {
            throw new IllegalArgumentException(where + ": http:// is for loopback addresses only; write https://");
        }
        if (uri.getRawUserInfo() != null) {
            throw new IllegalArgumentException(where + ": an address with a user name in it is not allowed");
        }
        return uri;
    }

    URI uri() {
        return uri;
    }

    /** The text without secrets and control characters, shortened to one line. */
    public String quote(String text) {
        return filter.quote(text, 200);
    }
}
