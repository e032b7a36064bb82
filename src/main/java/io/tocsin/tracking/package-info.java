/**
 * Keeps track of an alert beyond what the rules see of it: its findings, timers, history and notifications. These are
 * immutable values without I/O or clock, which may import only {@code model} and {@code labels}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link StoredAlert} is an alert with its {@link StoredFinding findings} and its {@link LifecycleState}. An
 *       {@link ActiveFinding} holds now, and is not stored.
 *   <li>{@link Transition} is an entry of its history, and {@link Notification} a change of it for one receiver.
 *   <li>{@link AlertPhase} says what an alert may do at present. {@link StateHistory} decides whether it flaps, and
 *       {@link Episode} joins the alerts of a problem that comes and goes.
 * </ul>
 */
package io.tocsin.tracking;
