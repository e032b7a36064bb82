/**
 * A seeded simulation of whole installations and whole nights.
 *
 * <ol>
 *   <li>{@link io.tocsin.night.NightGenerator} makes a {@link io.tocsin.night.Night} of a seed.
 *   <li>{@link io.tocsin.night.NightRun} plays it to the product and keeps a {@link io.tocsin.night.Transcript}.
 *   <li>Each {@link io.tocsin.night.Invariant} compares that with what the {@link io.tocsin.night.Manual} promises.
 *   <li>{@link io.tocsin.night.Shrinker} reduces a failing night, and {@link io.tocsin.night.NightFile} keeps it as data.
 * </ol>
 *
 * <p>The manual and the invariants may not use the product's code for routes, silences, rotas or causes. All times are
 * seconds since the beginning of the night.
 */
package io.tocsin.night;
