/**
 * Reloads the rules and the configuration: detects changed files, checks them in the background, then puts them in force as a whole
 * or not at all. The lanes and other parts that take them are passed in; it never imports owner, alert, collect, notify or api.
 */
package io.tocsin.config.reload;
