/**
 * Watches jobs that report when they are done. A member evaluates their stored times, by pure functions of the time, and sends
 * an alert as telemetry. It imports no other source.
 *
 * <p>{@code CheckInRoutes} takes the calls of jobs, and {@code OutputText} decodes their output and removes secrets from it.
 * {@code CheckInSettings} and {@code CronExpression} hold the schedule of a job, and {@code CheckInState} decides whether it is
 * late, failed or slow.
 */
package io.tocsin.collect.checkin;
