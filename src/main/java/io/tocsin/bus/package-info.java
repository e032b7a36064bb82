/**
 * The addresses of the event bus, and the JSON in which readings and alerts travel there and in the API. Other
 * applications use this package as a library, so it may import only {@code model}, Vert.x and Jackson.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Address} lists the addresses.
 *   <li>{@link TelemetryDecoder} has the fields of each type of message and says which values are valid.
 *       {@link NameChecks} does so for names and labels.
 *   <li>{@link AlertJson} writes an alert.
 * </ul>
 */
package io.tocsin.bus;
