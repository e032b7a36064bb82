/**
 * Reads what earlier releases have kept of the configuration in the data folder. Users may upgrade from any release, so this stays. It
 * may not import {@code config} or any feature.
 *
 * <ul>
 *   <li>{@link HashedSecrets} finds the secrets of which the copy that was last in force has only hashes.
 * </ul>
 *
 * <p>The archives in {@code src/test/resources/upgrade/} start with a valid configuration, which needs no such copy. ConfigOriginTest
 * therefore writes one in that form.
 */
package io.tocsin.config.earlier;
