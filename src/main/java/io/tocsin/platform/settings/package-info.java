/**
 * Reads YAML into records by the declared keys, and collects all mistakes with their places. Each feature has its
 * reader in its own folder, so this package may not import any of them.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Key} is the declaration of a key, and {@link KindKeys} adds the keys that kinds declare.
 *   <li>{@link ValueType} lists the types of values, and {@link ValueReader} reads one.
 *   <li>{@link ConfigVariables} finds environment variables in the file.
 *   <li>{@link ConfigReference} writes all keys as YAML, {@link ConfigPage} as a page of the manual, and {@link ConfigSchema} as
 *       a schema.
 * </ul>
 */
package io.tocsin.platform.settings;
