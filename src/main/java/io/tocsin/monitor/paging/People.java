package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.Addressee.Method;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The part of rule 1 that turns what an alert owes to names into what it owes to receivers. It sees no other alert.
 *
 * <p>Ann is on call with {@code [push, call after 5m every 10m]}, and her turn comes at 3:00. Her push is due then, and her call at 3:05 and
 * 3:15. If Bob takes over at 3:10, he is not paged for that, but his turn begins at 3:15. If Ann cannot be reached, it begins at once.
 */
final class People {
    /**
     * The time during which an alert counts on one person for a name.
     *
     * @param since from when the contact methods wait
     * @param due for what the name was due then
     * @param rank the severity of the alert then
     * @param hurried the contact methods that were waiting when a step or a rise came, and so wait no longer
     */
    record Turn(Addressee to, Instant since, Instant due, Rank rank, Set<String> hurried) {}

    private final TrackedAlert alert;
    private final Now now;
    private final Map<String, Due> dues = new HashMap<>();

    private People(TrackedAlert alert, Now now) {
        this.alert = alert;
        this.now = now;
    }

    /** The latest thing that is due to each receiver. One whose turn has not come is absent. */
    static Map<String, Due> dues(TrackedAlert alert, Now now) {
        Map<String, Instant> byName = alert.clock.dues(alert.facts.rows(), now);
        alert.turns.keySet().retainAll(byName.keySet());
        People people = new People(alert, now);
        byName.forEach(people::address);
        people.dues.entrySet().removeIf(one -> people.hasPassedOn(one.getKey(), one.getValue()));
        return people.dues;
    }

    /** Begins the turn of a person who has taken over a shift, once a page for another alert has named this one to them. */
    static void haveHeard(TrackedAlert alert, String receiver) {
        alert.turns.entrySet().removeIf(turn -> {
            Addressee present = alert.facts.addressee(turn.getKey());
            return !Objects.equals(turn.getValue().to.person(), present.person())
                    && present.methods().stream().map(Method::receiver).anyMatch(receiver::equals);
        });
    }

    private void address(String name, Instant due) {
        Addressee to = alert.facts.addressee(name);
        Turn turn = alert.turns.get(name);
        boolean isHandedOver = turn != null && !Objects.equals(turn.to.person(), to.person());
        if (isHandedOver && !isLost(turn, to) && isSettled(turn, due) || isQuiet(to)) {
            return;
        }
        if (turn == null || isHandedOver) {
            turn = new Turn(to, now.instant, due, alert.rank, Set.of());
        } else if (due.isAfter(turn.due) || turn.rank.isBelow(alert.rank)) {
            Set<String> waiting =
                    turn.to.methods().stream().map(Method::receiver).collect(Collectors.toSet());
            turn = new Turn(to, now.instant, due, alert.rank, waiting);
        }
        if (alert.needsResponse() && alert.isConfirmed()) {
            alert.turns.put(name, new Turn(to, turn.since, turn.due, turn.rank, turn.hurried));
        }
        for (Method method : to.methods()) {
            if (method.quietUntil() == null && hasWaited(turn, method)) {
                dues.merge(method.receiver(), latest(method, due), Due::later);
            }
        }
    }

    /** Whether a name stands for somebody else because contact methods have failed, or work again. */
    private static boolean isLost(Turn turn, Addressee present) {
        return turn.to.person() == null
                || present.unreachable().contains(turn.to.person())
                || turn.to.unreachable().contains(present.person());
    }

    /** Whether somebody has got all that is due so far, so that a change of shift alone pages nobody. */
    private boolean isSettled(Turn turn, Instant due) {
        return !turn.to.methods().isEmpty()
                && !due.isAfter(turn.due)
                && !turn.rank.isBelow(alert.rank)
                && turn.to.methods().stream()
                        .filter(method -> hasWaited(turn, method))
                        .allMatch(method -> {
                            LedgerEntry entry = alert.entry(method.receiver());
                            return entry.rank().isAtLeast(alert.rank)
                                    && !latest(method, due).at().isAfter(entry.paidUpTo());
                        });
    }

    /** A turn begins only after the quiet hours, so that the contact methods follow each other then. */
    private boolean isQuiet(Addressee to) {
        to.methods().stream().map(Method::quietUntil).filter(Objects::nonNull).forEach(now::expect);
        return to.methods().stream().allMatch(method -> method.quietUntil() != null);
    }

    private boolean hasWaited(Turn turn, Method method) {
        return turn.hurried.contains(method.receiver()) || now.hasReached(turn.since.plus(method.after()));
    }

    /** What is due to a contact method: that of its name, or a reminder that counts from its last page. */
    private Due latest(Method method, Instant due) {
        LedgerEntry entry = alert.entry(method.receiver());
        if (method.every().isZero() || entry.rank().isBelow(alert.rank)) {
            return Due.of(due);
        }
        Instant reminder = entry.paidAt().plus(method.every());
        reminder =
                reminder.isAfter(entry.paidUpTo()) ? reminder : entry.paidUpTo().plus(method.every());
        boolean reminds = now.hasReached(reminder) && !due.isAfter(entry.paidUpTo());
        return reminds ? new Due(reminder, Message.Occasion.REMINDER) : Due.of(due);
    }

    private boolean hasPassedOn(String receiver, Due due) {
        Instant passed = alert.passedOn.get(receiver);
        return passed != null && !due.at().isAfter(passed);
    }
}
