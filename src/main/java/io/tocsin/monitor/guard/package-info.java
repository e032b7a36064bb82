/**
 * Checks every critical alert that is held back, without trusting what has held it back. It reads only what is stored of alerts and what
 * the rules conclude, and may import none of the folders that decide on a suppression, a group or the coverage of a response. So a mistake
 * in one of those costs five minutes, and not the page.
 *
 * <ul>
 *   <li>{@link PageGuard} knows which alerts are held back, and for how long each has had no justification.
 *   <li>{@link Justifications} says whether a message or a response stands for an alert.
 *   <li>{@link PromiseExceptions} is the list of the cases in which an alert needs neither.
 * </ul>
 */
package io.tocsin.monitor.guard;
