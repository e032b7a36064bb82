/**
 * Compact encodings of numbers, texts and instants, for recordings and for the saved state of windows and trends. Knows no other
 * package of Tocsin.
 */
package io.tocsin.platform.binary;
