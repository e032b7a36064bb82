/**
 * Loads the configuration from a YAML file, the environment and {@code --set}, and collects every problem in it. The
 * settings record and the reader of a section belong to the package that the section configures, and the engine that
 * reads YAML is in {@code platform/settings/}. This package may not import {@code cli} or the root package.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@code config/keys.yaml} declares the type, default, range and meaning of a key, and whether it needs a
 *       restart. A kind declares its keys in a file of its own.
 *   <li>{@link Kinds} lists the kinds of receivers, probes and discovery.
 *   <li>{@link ConfigLoader} calls the readers of the sections, and returns {@link Settings}.
 *   <li>{@link OverrideLayers} applies {@code --set} and variables such as {@code TOCSIN__HTTP__PORT}.
 *   <li>{@link FaultyParts} lets Tocsin start despite a mistake in a part that it can do without. {@link LastInForce}
 *       keeps the copy with which it starts after a refused edit.
 * </ul>
 */
package io.tocsin.config;
