/**
 * Writes and reads what is tracked of an alert as JSON. {@link StoredAlertJson} has the form in the database and in
 * recordings, and {@link HistoryJson} the one that users see. It may import only {@code model}, {@code bus},
 * {@code labels} and {@code tracking}.
 */
package io.tocsin.tracking.json;
