/**
 * Shares the rule files among members through their database. This package may not import {@code config.reload}, which
 * compiles the files and puts them in force.
 *
 * <ul>
 *   <li>{@link RuleTree} is the content of a rules folder.
 *   <li>{@link RuleLedger} is what the database remembers, and {@link RuleMerge} decides what a member's files mean for it.
 *   <li>{@link RuleLedgerStore} reads and writes both.
 *   <li>{@link FolderOrigin} and {@link DefaultRules} tell the files of a restore or a reinstall from an edit.
 * </ul>
 */
package io.tocsin.config.share;
