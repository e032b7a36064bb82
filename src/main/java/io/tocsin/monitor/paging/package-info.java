/**
 * Decides how many messages it takes to tell everybody what is due. The rules decide who is due and what is linked. This package has no
 * SQL, threads or clock, and may import only {@code model} and {@code evaluate.routes}. The monitor does not use it yet, and pages by
 * {@code plan}.
 *
 * <p>{@link Pager} is the way in, and {@link Round} lists the order of the decisions. There are six rules, and each has a file.
 *
 * <ol>
 *   <li><b>Each alert has its own clock</b> ({@link OwnClock}). What it owes to a name follows from its own history and its present rows.
 *       No time and no list of people passes from one alert to another. {@link People} turns the names into receivers.
 *   <li><b>A ledger says what each receiver was last told of each alert</b> ({@link Reconciler}). A receiver is paged when the ledger lacks
 *       the latest thing that is due. The page names all alerts of the incident that are routed there. An incident is a tree of the links
 *       that rules conclude, and {@link Incidents} derives it anew each time.
 *   <li><b>A page pays for one due notification of each other alert of its incident</b> ({@link Sharing}). It must be at least as severe,
 *       at most five minutes old, and unanswered. For a step, it must also have named the alert or a certain cause of it.
 *   <li><b>A response covers what its message has named or counted</b> ({@link Coverage}).
 *   <li><b>An alert that outlasts the title of its page is released</b> ({@link Release}). After its time to recover, it loses that page and
 *       the response to it, and so rings again. Each receiver may know an alert under another title.
 *   <li><b>There are three waits</b> ({@link Waits}): for a pending cause, after a repair, and for a group.
 * </ol>
 *
 * <p>Without four exceptions, an acknowledged dead server with four later alerts would ring ten times instead of twice. None of them moves a
 * time between alerts. A further one would be a reason to change a rule instead.
 *
 * <ol>
 *   <li>A certain consequence shares the page of its cause at any age, and leaves its steps to an older, unanswered cause with the same rows.
 *   <li>A response also covers certain consequences that come later.
 *   <li>A response covers the rest of a wave, if its message was about that wave.
 *   <li>A cause without an owner is covered while all its equally severe consequences are.
 * </ol>
 *
 * <p>{@link LastWords} tells receivers that a page was taken or is over, and {@link Agenda} keeps the work to the incidents that have changed.
 */
package io.tocsin.monitor.paging;
