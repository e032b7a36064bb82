/**
 * Selects scenarios for {@code tocsin test}, runs them and reports the results. The scenarios themselves are read and
 * played in {@code scenario/}. This package starts no appliance, and does not import {@code store}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link ResultText} writes the results for people, and {@link JunitXml} for a build server.
 * </ul>
 */
package io.tocsin.cli.rules.test;
