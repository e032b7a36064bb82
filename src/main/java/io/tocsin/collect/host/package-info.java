/**
 * Samples this host's processor, memory, file systems and network, each with a {@code Sampler} of its own. It imports no other
 * source.
 */
package io.tocsin.collect.host;
