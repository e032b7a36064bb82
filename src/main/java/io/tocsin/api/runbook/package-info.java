/**
 * Reads the runbooks that rules name, and writes them as HTML. This package imports only {@code model}, {@code display}
 * and {@code platform.files}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Runbooks} finds and reads a runbook, and {@link Runbook} turns it into HTML.
 *   <li>{@link Markdown} has the parser and the renderer, which the manual uses too.
 * </ul>
 */
package io.tocsin.api.runbook;
