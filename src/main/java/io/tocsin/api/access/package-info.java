/**
 * Accounts, sessions, rate limits and the audit log. This package imports no route of the API.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Passwords} says which passwords are allowed, and {@link PasswordVerifier} limits failed log-ins.
 *   <li>{@link Sessions} and {@link Token} are what a client shows, and {@link Credentials} checks those of a request.
 *   <li>{@link AccountNames} says which names are allowed, and {@link Role} lists the roles.
 *   <li>{@link AuditWriter} decides what is written to the audit log.
 * </ul>
 */
package io.tocsin.api.access;
