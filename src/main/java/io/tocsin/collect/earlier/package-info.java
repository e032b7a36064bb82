/**
 * Completes the mappings of exporters that users have kept from earlier releases. An upgrade leaves an edited file as it is, so this
 * stays. It may import only {@code platform.settings}.
 *
 * <ul>
 *   <li>{@link OlderMappings} adds the readings and sections that today's rules need.
 * </ul>
 *
 * <p>The stores in {@code src/test/resources/upgrade/} have no edited mappings. ExportersConfigTest and WorkMappingTest
 * write files that lack those readings and sections.
 */
package io.tocsin.collect.earlier;
