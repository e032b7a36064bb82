/**
 * The rows of tables of routes: which of them fit an alert at a time, and whom they name. Pure functions of the time; imports
 * {@code model}, the matchers of {@code silence} and the hours of {@code oncall}.
 */
package io.tocsin.evaluate.routes;
