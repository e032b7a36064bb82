/**
 * Writes the log of the process. This package knows no feature, and outside of {@code platform} it may import only
 * {@code bus} and {@code model}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link ColourLayout} has the layout and colours for people, and {@link JsonLayout} the form for machines.
 *   <li>{@link LogSetup} sets the levels, and {@link AsyncConsoleAppender} keeps logging from blocking.
 * </ul>
 */
package io.tocsin.platform.log;
