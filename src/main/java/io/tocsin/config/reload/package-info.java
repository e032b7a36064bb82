/**
 * Reloads the rules and the configuration. It detects changed files, checks them in the background, and then puts them
 * in force as a whole or not at all. This package may not import {@code cli} or the root package.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link FileWatcher} notices changed files, and {@link ReloadSchedule} says when they are read.
 *   <li>{@link ReloadDecision} decides which edits go into force and which wait.
 *   <li>{@link ReloadRun} is one reload. {@link RuleReloader} and {@link ConfigReloader} check their files and put them
 *       in force.
 *   <li>{@link PagingChange} says whether a reload changes who is paged, and {@link UnseenInputs} which metrics of rules never arrive.
 *   <li>{@link Reconfiguration} hands the reloaded settings to the parts.
 *   <li>{@link RemovedReceivers} keeps a removed receiver running until open alerts have left it.
 *   <li>{@link FormerReceivers} remembers the incidents of receivers that were renamed or removed before a restart.
 *   <li>{@link SharingProtocol} decides how members share their rules, from a {@link SharingState} and a {@link SharingEvent}.
 *       {@link RuleSharing} runs it against the database, and {@link SharingReport} words its state.
 * </ul>
 */
package io.tocsin.config.reload;
