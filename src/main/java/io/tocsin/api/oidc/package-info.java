/**
 * Single sign-on with an OpenID Connect provider. This package knows accounts, and imports neither routes nor cookies.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link OidcProvider} asks the provider who a user is, and {@link ClaimedAccount} derives the user's name and
 *       role.
 * </ul>
 */
package io.tocsin.api.oidc;
