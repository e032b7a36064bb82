/**
 * Merges a site's edit of a default file with our change of it, given the version that both began with. {@link FileMerge} is the way
 * in. A {@link Syntax} cuts DRL and tables into {@link Part}s, which {@link PartMerge} pairs by their names, and {@link Gap} keeps the
 * comments between them. This package works on texts alone, and knows neither folders nor releases.
 */
package io.tocsin.cli.rules.update.merge;
