package io.tocsin.notify.mail;

import io.tocsin.platform.secret.Secret;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;

/**
 * How a mail receiver gets the access tokens with which it logs in by XOAUTH2.
 *
 * @param tokenUrl the token endpoint of OAuth 2.0
 * @param scope what the tokens are for; null for the default of the provider
 * @param grant what proves the right to them
 * @param allowHttp whether the token endpoint may be {@code http://} on another host
 */
public record OAuthSettings(String tokenUrl, String scope, Grant grant, boolean allowHttp) {
    /** What is exchanged for an access token. */
    public sealed interface Grant {}

    /**
     * A registered application: RFC 6749, sections 4.4 and 6.
     *
     * @param id its client id
     * @param secret its client secret
     * @param refreshToken the consent of the user; null if the application acts for itself, by its client credentials
     */
    public record Client(String id, Secret secret, Secret refreshToken) implements Grant {}

    /**
     * A service account of Google, which acts for a user of a Workspace domain: RFC 7523.
     *
     * @param email its address
     * @param privateKey its RSA key, PKCS #8 in PEM
     */
    public record ServiceAccount(String email, Secret privateKey) implements Grant {
        /**
         * Reads the JSON file of a key.
         *
         * @throws IllegalArgumentException if it is none; the text does not quote it
         */
        public static ServiceAccount parse(Secret file) {
            try {
                JsonObject json = new JsonObject(file.reveal());
                if (json.getValue("client_email") instanceof String email
                        && json.getValue("private_key") instanceof String key) {
                    ServiceAccount account = new ServiceAccount(email, Secret.of(key));
                    account.key();
                    return account;
                }
            } catch (DecodeException | ClassCastException e) {
                throw new IllegalArgumentException("is not a JSON object");
            } catch (GeneralSecurityException | IllegalArgumentException e) {
                throw new IllegalArgumentException("has a private_key that is not an RSA key in PEM");
            }
            throw new IllegalArgumentException("lacks client_email or private_key");
        }

        PrivateKey key() throws GeneralSecurityException {
            byte[] encoded = Base64.getMimeDecoder().decode(privateKey.reveal().replaceAll("-----[A-Z ]+-----", ""));
            return KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(encoded));
        }
    }
}
