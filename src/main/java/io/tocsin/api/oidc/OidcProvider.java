package io.tocsin.api.oidc;

import io.tocsin.api.access.OidcSettings;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ConnectorVertx;
import io.tocsin.model.Text;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.JWTOptions;
import io.vertx.ext.auth.User;
import io.vertx.ext.auth.oauth2.OAuth2Auth;
import io.vertx.ext.auth.oauth2.OAuth2AuthorizationURL;
import io.vertx.ext.auth.oauth2.OAuth2FlowType;
import io.vertx.ext.auth.oauth2.OAuth2Options;
import io.vertx.ext.auth.oauth2.Oauth2Credentials;
import io.vertx.ext.auth.oauth2.providers.OpenIDConnectAuth;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Asks the provider who a user is. Each log-in reads its configuration and keys anew, so that changes there count at once and a
 * provider that is away concerns nothing but log-ins.
 */
public final class OidcProvider {
    private static final Duration CONNECT = Duration.ofSeconds(8);
    private static final Duration WHOLE = Duration.ofSeconds(15);
    private static final int SHOWN = 300;

    /** What Basic authentication transports alike, whether or not a provider decodes it; the form is for all else. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9._~-]*");

    /** Google and Microsoft go on with the account that is logged in, unless the user is to choose one. */
    private static final Pattern CHOOSING =
            Pattern.compile("https://(accounts\\.google\\.com|login\\.([a-z]+\\.)?microsoftonline\\.[a-z]+)(/.*)?");

    private final OidcSettings settings;
    private final Vertx vertx;
    private final Supplier<Instant> clock;

    /** @param connector reaches the provider */
    public OidcProvider(OidcSettings settings, Connector connector, Supplier<Instant> clock) {
        this.settings = settings;
        this.vertx = new ConnectorVertx(connector, CONNECT, new ClientTlsSettings(settings.ca(), null, null, null));
        this.clock = clock;
    }

    /**
     * The address at which a user logs in.
     *
     * @param redirect where the provider returns the browser
     * @param anew whether the provider asks who logs in, even if a user is logged in there
     */
    public Future<String> loginPage(LoginAttempts.Attempt attempt, String redirect, boolean anew) {
        return discover().map(provider -> {
            OAuth2AuthorizationURL url = new OAuth2AuthorizationURL()
                    .setRedirectUri(redirect)
                    .setScopes(settings.scopes())
                    .setState(attempt.state())
                    .setCodeChallenge(attempt.challenge())
                    .setCodeChallengeMethod("S256")
                    .putAdditionalParameter("nonce", attempt.nonce());
            if (anew) {
                asking(settings.issuer()).forEach(url::putAdditionalParameter);
            }
            String address = provider.authorizeURL(url);
            provider.close();
            return address;
        });
    }

    /** The parameters with which a provider asks who logs in, also while a user is logged in there. */
    static Map<String, String> asking(String issuer) {
        return CHOOSING.matcher(issuer).matches() ? Map.of("prompt", "select_account") : Map.of("max_age", "0");
    }

    /**
     * The user whom the provider has authenticated. Fails with an {@link OidcException}.
     *
     * @param code what the browser brought from the provider
     * @param redirect as it was in {@link #loginPage}
     */
    public Future<ClaimedAccount> account(LoginAttempts.Attempt attempt, String code, String redirect) {
        Oauth2Credentials credentials = new Oauth2Credentials()
                .setFlow(OAuth2FlowType.AUTH_CODE)
                .setCode(code)
                .setCodeVerifier(attempt.verifier())
                .setRedirectUri(redirect);
        return discover()
                .compose(provider -> inTime(provider.authenticate(credentials))
                        .recover(fault -> Future.failedFuture(OidcException.refused(provider()
                                + " does not confirm the log-in: " + reason(fault, code, attempt.verifier()))))
                        .compose(user -> complete(provider, user, verified(user, attempt)))
                        .onComplete(done -> provider.close()))
                .map(claims -> ClaimedAccount.of(claims, settings));
    }

    private Future<OAuth2Auth> discover() {
        OAuth2Options options = new OAuth2Options()
                .setSite(settings.issuer())
                .setClientId(settings.clientId())
                .setUseBasicAuthorization(settings.clientSecret() == null
                        || PLAIN.matcher(settings.clientId()
                                        + settings.clientSecret().reveal())
                                .matches())
                .setJWTOptions(new JWTOptions().setLeeway((int) IdToken.LEEWAY.toSeconds()));
        if (settings.clientSecret() != null) {
            options.setClientSecret(settings.clientSecret().reveal());
        }
        Future<OAuth2Auth> found = OpenIDConnectAuth.discover(vertx, options);
        Future<OAuth2Auth> answer = inTime(found);
        found.onSuccess(provider -> {
            if (answer.failed()) {
                // too late; it would go on to refresh its keys
                provider.close();
            }
        });
        return answer.recover(fault ->
                Future.failedFuture(OidcException.unavailable(provider() + " cannot be asked: " + reason(fault))));
    }

    /** The claims of the ID token, after every check. */
    private JsonObject verified(User user, LoginAttempts.Attempt attempt) {
        JsonObject claims = IdToken.unverified(user.principal().getString("id_token"));
        String problem = claims == null
                ? "is missing or cannot be read; is openid among the scopes?"
                : IdToken.problem(claims, settings.issuer(), settings.clientId(), attempt.nonce(), clock.get());
        // present if a key of the provider signed the token
        JsonObject signed = user.attributes().getJsonObject("idToken");
        if (problem == null && !claims.equals(signed)) {
            problem = "is not signed with a key of the provider";
        }
        if (problem != null) {
            throw OidcException.refused("the ID token of " + provider() + " " + problem);
        }
        return signed;
    }

    /** Some providers tell groups and names only on request. */
    private Future<JsonObject> complete(OAuth2Auth provider, User user, JsonObject claims) {
        if (ClaimedAccount.isComplete(claims, settings)) {
            return Future.succeededFuture(claims);
        }
        return inTime(provider.userInfo(user))
                .map(more -> claims.getValue("sub").equals(more.getValue("sub"))
                        ? more.copy().mergeIn(claims)
                        : claims)
                // it is optional: what is missing is said where it is needed
                .otherwise(claims);
    }

    private static <T> Future<T> inTime(Future<T> answer) {
        return answer.timeout(WHOLE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private String provider() {
        return settings.issuer();
    }

    /** The reason in one line, without secrets that an answer may repeat. */
    private String reason(Throwable fault, String... secrets) {
        if (fault instanceof TimeoutException) {
            return "no response within " + Text.duration(WHOLE);
        }
        String text = fault.getMessage() == null ? fault.getClass().getSimpleName() : fault.getMessage();
        for (String secret : secrets) {
            text = text.replace(secret, "***");
        }
        if (settings.clientSecret() != null) {
            text = settings.clientSecret().redact(text);
        }
        return Text.clean(Text.cut(text.strip(), SHOWN));
    }
}
