/**
 * The interfaces by which the parts of one member call each other, and {@link io.tocsin.platform.call.Port}, which runs such a call on
 * the right thread. Imports {@code model}, {@code bus} and {@code clock}; none of the parts.
 */
package io.tocsin.platform.call;
