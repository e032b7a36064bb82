/**
 * The templates of messages. This package defines what they can write, keeps values text in them, and finds their
 * mistakes. It imports no kind of receiver.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link MessageFields} has the fields that templates can use, and {@link TemplateCheck} finds mistakes in a
 *       template.
 * </ul>
 */
package io.tocsin.notify.template;
