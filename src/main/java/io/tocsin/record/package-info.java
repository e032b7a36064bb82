/**
 * Writes and reads recordings. A recording holds what arrived at each lane, when its batches were cut and when it
 * ticked, so that a replay is exact. This package may not import {@code monitor}, and takes only a record from {@code evaluate}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Recorder} decides when a file begins, and {@link RecordingFolder} which files are deleted.
 *   <li>{@link FrameFormat} is the format of a file, and {@link EntryWriter} that of its entries.
 *       {@link Redaction} leaves out the errors that may quote an address.
 *   <li>{@link ClusterScan} reads one cluster and finds the gaps. An {@link Excerpt} is a part of what it reads, and
 *       {@link KeptExcerpts} has those that outlast the recording. {@link SkippedSeries} decides what a replay can leave out.
 * </ul>
 */
package io.tocsin.record;
