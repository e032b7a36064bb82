/**
 * Takes a snapshot of this member when a critical alert fires, and asks other applications for theirs. It imports no other
 * source.
 */
package io.tocsin.collect.capture;
