/**
 * Writes files so that a reader finds the former or the new one and never half of it, deletes temporary folders, and
 * words the errors of files. This package may import no other package of Tocsin.
 */
package io.tocsin.platform.files;
