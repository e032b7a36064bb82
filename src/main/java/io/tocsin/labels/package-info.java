/**
 * Matches and merges labels. {@link LabelMatcher} is a matcher of a silence, a maintenance window or a route, and
 * {@link LabelSets} merges labels when sources disagree. This package may import only {@code model}.
 */
package io.tocsin.labels;
