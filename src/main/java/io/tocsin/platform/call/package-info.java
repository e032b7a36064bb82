/**
 * Lets the parts of one member start, stop and call each other. This package may not import any of the parts.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Port} runs a call on the thread of the verticle that serves it, and {@link Refusals} makes and reads the
 *       failure of a call.
 *   <li>{@link AppliancePart} is what a part implements to be started, given new settings and closed.
 *   <li>{@link Deployments} deploys verticles in order, and undeploys them in reverse.
 * </ul>
 */
package io.tocsin.platform.call;
