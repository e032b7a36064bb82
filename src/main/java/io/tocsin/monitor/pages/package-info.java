/**
 * Opens the alerts by which colleagues page a rota or a person. It imports only the folders of the core that stand below it.
 *
 * <p>{@link ColleaguePages} accepts or refuses each page. The route of a page is in {@link io.tocsin.evaluate.AlertConclusions}, and
 * {@link io.tocsin.silence.SilenceIndex} says which silences count for it.
 */
package io.tocsin.monitor.pages;
