/**
 * Runs rules over facts. {@link RuleSet} loads and compiles the rules, and {@link RuleSession} evaluates the readings
 * of one cluster. Only this package and those inside it use Drools. Rules decide by facts alone, so it has no bus,
 * store or clock, and beside the packages inside it may import only {@code model}, {@code tracking}, {@code sources},
 * {@code display} and {@code labels}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link SessionView} is the part of a session that most callers need, as it only answers questions. {@link SavedSession},
 *       {@link SessionRemoval}, {@link SessionRouting} and {@link NodeUpdates} are the parts for their own few callers.
 *   <li>{@link SessionFacts} keeps the facts of a session. {@link SeriesMap} has its series, and packs those that no rule reads
 *       into {@link UnreadSeries}. {@link SeriesGrowth} counts those that other rules would begin to read.
 *   <li>{@link SeriesRoom} decides whether there is room for a new series, and which ones may use the reserve.
 *   <li>{@link TrendWindow} computes the mean, deviation and slope of a trend.
 *   <li>{@link StateBlocks} divides the state that outlasts a restart into blocks, and {@link Savable} is one piece of
 *       it.
 *   <li>{@link LastingReadings} decides which readings outlast a restart.
 *   <li>{@link WindowFacts} keeps windows and totals in {@link Buckets}, and {@link WindowEvidence} says when the end of
 *       a finding on them is evidence.
 *   <li>{@link TimeOfDayFact} and {@link SilentNodeFacts} compute the facts of these names.
 *   <li>{@link EventFacts} computes recent and overdue events and recurrences from the times in each {@link EventTrack}.
 *   <li>{@link OutageFacts} keeps the outages that the monitor has found, and {@link BehindLabels} checks the label {@code behind}.
 *   <li>{@link SourceTable} decides when the data of a node or check is missing, and when it is gone.
 *   <li>{@link LabelSources} says which source gives a node which labels, and {@link NodeLabelTable} how long they are
 *       kept.
 *   <li>{@link VaryingLabels} finds labels that change with each reading, such as request ids.
 *   <li>{@link CountedEvidence} says what an alert on an aggregate waits for after a restart.
 *   <li>{@link OpenChanges} keeps the routes and causes of problems away from changes.
 *   <li>{@link OpenPages} keeps causes away from the pages of colleagues, and knows whom each names.
 *   <li>{@link CombinedHealth} computes the health that is shown for a cluster.
 * </ul>
 */
package io.tocsin.evaluate;
