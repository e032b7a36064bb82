/**
 * Keeps secrets from being printed, and makes and compares tokens. This package may import no other package of Tocsin.
 */
package io.tocsin.platform.secret;
