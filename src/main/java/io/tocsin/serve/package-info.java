/**
 * The HTTP layer that every package with routes shares. It knows no account and no reading, and may import only
 * {@code platform}, {@code bus} and {@code model}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Routes} is the table of routes, and {@link HttpRoute} one row of it. {@link Access} says who may call
 *       it.
 *   <li>{@link RequestBody} and {@link RequestParameters} read a request within limits.
 *   <li>{@link Responses} writes the status and body of an error.
 * </ul>
 */
package io.tocsin.serve;
