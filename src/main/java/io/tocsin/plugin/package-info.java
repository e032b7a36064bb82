/**
 * Runs the users' own verticles, which the key {@code verticles} names, so that none of them can hold up an alert. It may import
 * only {@code platform}, {@code bus} and {@code model}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link PluginReader} reads an entry. {@link PluginPart} has a {@link Plugin} for each, which decides when to redeploy.
 *   <li>{@link PluginJar} checks a jar, and loads its classes.
 *   <li>{@link RunningVerticle} is one deployment, on a Vert.x instance of its own. {@link BridgedEventBus} connects that instance
 *       to Tocsin's event bus. These two use internal classes of Vert.x, so look at them when you upgrade it.
 *   <li>{@link VerticleHealth} words what is wrong with a deployment, and {@link VerticleFaults} keeps secrets out of that.
 * </ul>
 */
package io.tocsin.plugin;
