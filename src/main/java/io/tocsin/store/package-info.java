/**
 * Keeps the durable state in SQLite or PostgreSQL: alerts, their history, notifications, shared documents, the audit
 * log and leases. Only this package has SQL. It may not import the features that it stores, such as {@code monitor},
 * {@code oncall} and {@code notify}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Store} is what the other packages call. A new table needs a script in
 *       {@code src/main/resources/db/migration/}, which {@link Schema} lists.
 *   <li>{@link DocumentKind} declares a kind of shared document, and {@link DocumentStore} reads and changes such
 *       documents. {@link SharedDocuments} also keeps them in force on every member.
 *   <li>{@link Sqlite} and {@link Postgres} connect to the database, and {@link StoreReader} reads the settings.
 *   <li>{@link CoalescedWriter} has the SQL that writes a step, and {@link GroupWriter} checks its epoch.
 *       {@link LeaseClaims} grants a claim.
 *   <li>{@link PackedLife} is the stored form of an alert, and {@link SeriesStates} stores trends and windows.
 *       {@link ReadingRows} has the readings with a long time to live.
 *   <li>{@link SqlHistory} lists and filters alerts, {@link SqlStats} computes statistics, and {@link SqlAudit} keeps
 *       the audit log.
 *   <li>{@link io.tocsin.store.kept.NoteStore} keeps the notes on alerts, and their verdicts.
 *   <li>{@link AlertSummaries}, {@link MessageLog} and {@link DutyLog} have what reports read, and {@link ProblemFolding} says
 *       which alerts are one problem.
 *   <li>{@link EarlierAlertPacker} packs the alerts that 0.1.0 has stored as text, and {@link RollingUpgradeCheck} refuses to migrate
 *       the database under a member that is too old.
 *   <li>{@link Retention} deletes what is too old.
 *   <li>{@link DegradedMode} goes on without the database, and {@link TemporaryDatabase} without a writable folder.
 *   <li>{@link Rewinds} notices that PostgreSQL has gone back in time, and stores again what it has lost.
 *   <li>{@link SqliteFile} and {@link OverwriteDetector} notice a deleted or overwritten SQLite file.
 *   <li>{@link StoreMeters} exports the metrics of the store.
 * </ul>
 */
package io.tocsin.store;
