/**
 * Adapts the rule folders of earlier releases, edited or not, and any mix of old and new default files. Users keep their folders through
 * an upgrade, so these classes stay. This package may not import {@code evaluate.rules}, which calls it while it loads a folder.
 *
 * <ul>
 *   <li>{@link OlderRules} supplies the annotations and the disk cause that earlier releases had in Java.
 *   <li>{@link DefaultFacts} supplies a file of shared facts that is missing.
 *   <li>{@link SplitDefaults} leaves out a file whose rules are still in their former one.
 * </ul>
 *
 * <p>OlderRulesTest loads the rules of the archives in {@code src/test/resources/upgrade/}, and ReleasedRulesTest runs the scenarios of
 * each. DeclarationsTest has the folders that lack a file.
 */
package io.tocsin.evaluate.earlier;
