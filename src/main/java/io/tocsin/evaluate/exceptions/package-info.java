/**
 * Decides which rows of the tables of exceptions apply to an alert, and what they change. It may import only {@code model}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link ExceptionTable} finds the first {@link ExceptionRow} that sets something for an {@link ExceptionTarget}.
 *   <li>{@link AppliedExceptions} changes the hold and severity of a finding after its rule has fired.
 *   <li>{@link MarkedLimits} gives rules the limit in force while they are evaluated.
 * </ul>
 */
package io.tocsin.evaluate.exceptions;
