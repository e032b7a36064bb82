package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.AlertFacts.Link;
import io.tocsin.monitor.paging.AlertFacts.State;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The history of the alerts with one key, and their part of the ledger. It outlives an alert, because a fault can come and go. */
final class TrackedAlert {
    /** A critical alert that is back within this time goes on with its clock, unless somebody has responded to it. */
    static final Duration RETURN = Duration.ofMinutes(15);

    /**
     * The response that an alert has.
     *
     * @param rank the severity up to which it holds
     * @param since from when it has stopped the clock
     * @param ties the alerts under which it was taken on
     */
    record Cover(Response response, Rank rank, Instant since, List<Tie> ties) {}

    /**
     * The clock of a critical alert to which nobody has responded.
     *
     * @param until when it has ceased to be critical; null while it still is
     */
    private record Unanswered(OwnClock clock, Instant until) {}

    final String key;

    /** Null while no rule concludes it. */
    AlertFacts facts;

    /** Orders alerts by when they have appeared. */
    long arrival;

    /** When the last facts went. */
    Instant goneSince = Instant.MIN;

    /** Whether it has ended since the last decision, although it may be back already. */
    boolean endIsUnseen;

    Rank rank = Rank.NONE;
    OwnClock clock = OwnClock.from(Instant.MIN);

    /** When it last fired. */
    Instant opened = Instant.MIN;

    /** When it last fired or got worse. */
    Instant fired = Instant.MIN;

    boolean failing;

    /** When it last began or ceased to fail. */
    Instant failingChangedAt = Instant.MIN;

    boolean muted;

    /** Null unless a response covers it. */
    Cover cover;

    /** Whether it is covered only because all its consequences are, and so only for as long as that holds. */
    boolean restsOnConsequences;

    /** The open causes that it has outlasted, and so no longer follows. */
    final Set<String> outlasted = new HashSet<>();

    /** By receiver. */
    final Map<String, LedgerEntry> ledger = new HashMap<>();

    /** On whom it counts, by the name in its rows. */
    final Map<String, People.Turn> turns = new HashMap<>();

    /** By receiver, when its person has passed the alert on to a colleague. */
    final Map<String, Instant> passedOn = new HashMap<>();

    private Unanswered unanswered;

    TrackedAlert(String key) {
        this.key = key;
    }

    boolean isOpen() {
        return facts != null && facts.state() != State.PENDING;
    }

    boolean isPending() {
        return facts != null && facts.state() == State.PENDING;
    }

    /** Whether it is not open yet, or not yet as severe as a rank, but its hold for that is running. */
    boolean isPendingAt(Rank other) {
        return isPending()
                || isOpen() && rank.isBelow(other) && Rank.of(facts.coming()).isAtLeast(other);
    }

    /** Whether it asks people for a response. */
    boolean needsResponse() {
        return isOpen() && cover == null && !muted;
    }

    /** Whether a reading shows that it fails at present. Nothing else wakes anybody. */
    boolean isConfirmed() {
        return facts != null && facts.state() == State.FAILING;
    }

    List<Link> links() {
        return facts == null ? List.of() : facts.links();
    }

    /** The titles other than its own under which it was paged or taken on. Each receiver may know it under another one. */
    Stream<Tie> ties() {
        return Stream.concat(
                        Stream.ofNullable(cover).map(Cover::ties),
                        ledger.values().stream().map(this::ties))
                .flatMap(List::stream);
    }

    /** The alerts under which a receiver was paged for it; none if its last word was no page. */
    List<Tie> ties(LedgerEntry entry) {
        return entry.rank() == Rank.NONE ? List.of() : entry.page().ties(key);
    }

    LedgerEntry entry(String receiver) {
        return ledger.getOrDefault(receiver, LedgerEntry.UNTOLD);
    }

    /**
     * Brings the history up to the present facts.
     *
     * @param titleIsOpen whether a title under which it was paged is open; if so, that page still speaks for it when it comes back
     */
    void observe(Now now, boolean titleIsOpen) {
        if (endIsUnseen) {
            // a response ends with its alert, however soon the next one fires
            AlertFacts next = facts;
            endIsUnseen = false;
            facts = null;
            observe(now, titleIsOpen);
            facts = next;
        }
        Rank present = isOpen() ? Rank.of(facts.severity()) : Rank.NONE;
        if (unanswered != null && rank == Rank.CRITICAL && present != Rank.CRITICAL) {
            unanswered = new Unanswered(unanswered.clock, now.instant);
        }
        if (cover != null && (now.hasReached(cover.response.until()) || cover.rank.isBelow(present))) {
            uncover(now.instant);
        }
        if (isOpen()) {
            setClock(present, now.instant);
        } else if (!titleIsOpen && !(isPending() && cover != null)) {
            cover = null;
            restsOnConsequences = false;
            outlasted.clear();
            forgetPages();
        }
        rank = present;
        muted = isOpen() && facts.muted();
        if (cover != null || muted) {
            unanswered = null;
            turns.clear();
            passedOn.clear();
        } else if (rank == Rank.CRITICAL) {
            unanswered = new Unanswered(clock, null);
        }
        if (failing != (isOpen() && facts.state() != State.CALM)) {
            failing = !failing;
            failingChangedAt = now.instant;
        }
    }

    private void setClock(Rank present, Instant now) {
        if (present != rank) {
            boolean isBack =
                    present == Rank.CRITICAL && unanswered != null && !now.isAfter(unanswered.until.plus(RETURN));
            clock = isBack ? unanswered.clock : OwnClock.from(now);
            fired = present.isBelow(rank) ? fired : now;
            opened = rank == Rank.NONE ? now : opened;
            passedOn.clear();
            if (rank == Rank.NONE && !isBack) {
                turns.clear();
            }
        }
        if (muted && !facts.muted()) {
            clock = clock.restarted(now);
        }
    }

    /** Takes a response between two returns, so that the next one is a new fault. */
    void forgetClock() {
        unanswered = null;
    }

    /** Ends its response, so that its clock runs again. */
    void uncover(Instant now) {
        if (cover.since.isBefore(now)) {
            clock = clock.paused(cover.since, now);
        }
        cover = null;
        restsOnConsequences = false;
    }

    /** Makes it news for every receiver. */
    private void forgetPages() {
        ledger.replaceAll((_, entry) -> entry.withRank(Rank.NONE));
    }

    /** Whether it has been gone for so long that its return would be a new fault. */
    boolean isOver(Now now) {
        return facts == null && now.hasReached(goneSince.plus(RETURN).plusMillis(1));
    }

    /** A value that is equal for equal histories. */
    Object state() {
        return Arrays.asList(
                rank,
                clock,
                fired,
                failing,
                failingChangedAt,
                muted,
                cover,
                Set.copyOf(outlasted),
                Map.copyOf(ledger),
                unanswered);
    }
}
