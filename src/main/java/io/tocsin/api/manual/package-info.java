/**
 * The manual in the jar, for the web UI and for {@code tocsin help}. This package imports only {@code model} and
 * {@code api.runbook}, whose renderer it uses.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Manual} finds a page by its name or by a search, and {@link ManualFiles} reads the jar.
 *   <li>{@link ManualPage} resolves the links of a page and writes it as HTML. {@link PageText} writes it for a terminal.
 *   <li>{@link SearchIndex} ranks the pages. {@link SearchTerms} turns a text into terms, and the resource
 *       {@code api/manual/synonyms.txt} has the words that stand for each other.
 * </ul>
 */
package io.tocsin.api.manual;
