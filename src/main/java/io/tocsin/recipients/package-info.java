/**
 * Names who is notified and how, for the configuration, the rotas and the store alike: the kinds of contact methods,
 * the overrides of rotas, and the names of derived receivers. It may import only {@code model}.
 */
package io.tocsin.recipients;
