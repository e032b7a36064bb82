/**
 * Knows all sources of telemetry: {@link io.tocsin.collect.part.CollectPart} starts them, applies changed settings and stops them.
 * A new source gets a package of its own beside this one, its settings in {@link io.tocsin.collect.part.CollectSettings}, and a
 * few lines in {@code CollectPart}. No other package of {@code collect} may import this one.
 */
package io.tocsin.collect.part;
