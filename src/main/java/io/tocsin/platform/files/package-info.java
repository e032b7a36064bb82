/**
 * Writes files so that a reader finds the former or the new one and never half of it, decodes their text, deletes
 * temporary folders, and words the errors of files. This package may import only {@code model}.
 */
package io.tocsin.platform.files;
