/** Writes files so that a reader finds the former or the new one, never half of it. Imports no other package. */
package io.tocsin.platform.files;
