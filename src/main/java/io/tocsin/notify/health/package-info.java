/**
 * Reports how deliveries to receivers and contact methods go, as readings that rules judge like any others.
 */
package io.tocsin.notify.health;
