/**
 * Binds JSON to records, so that each shape is declared once. Of Tocsin, this package imports only {@code model}.
 */
package io.tocsin.platform.json;
