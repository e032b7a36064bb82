/**
 * Writes and reads numbers, texts and instants in a compact binary form. This package imports no other package of
 * Tocsin.
 */
package io.tocsin.platform.binary;
