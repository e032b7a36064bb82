package io.tocsin.config.reload;

import io.tocsin.evaluate.RuleSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The rule set in force, and earlier ones that a lane may still use. Closes each when no lane uses it any more. */
final class ActiveRuleSet implements AutoCloseable {
    private final List<RuleSet> previous = new ArrayList<>();
    private RuleSet current;
    private String announced;
    private Consumer<String> listener = hash -> {};

    ActiveRuleSet(RuleSet first) {
        this.current = first;
        this.announced = first.hash();
    }

    /** Calls the listener with the hash of each following rule set. */
    synchronized void onChange(Consumer<String> newListener) {
        listener = newListener;
    }

    synchronized RuleSet current() {
        return current;
    }

    /**
     * Puts another rule set in force.
     *
     * @param onAllLanes whether all lanes use it already, so that earlier ones can be closed
     * @param announce whether the listener hears of it now, or at the next {@link #announce}
     */
    synchronized void replace(RuleSet next, boolean onAllLanes, boolean announce) {
        previous.add(current);
        current = next;
        if (announce) {
            announce();
        }
        if (onAllLanes) {
            closePrevious();
        }
    }

    /** Tells the listener of the rule set in force, unless it knows it. */
    synchronized void announce() {
        announce(current);
    }

    /** The same for a rule set that is about to replace it. */
    synchronized void announce(RuleSet rules) {
        if (!rules.hash().equals(announced)) {
            announced = rules.hash();
            listener.accept(announced);
        }
    }

    private void closePrevious() {
        previous.forEach(RuleSet::close);
        previous.clear();
    }

    /** Call this after all lanes have ended. */
    @Override
    public synchronized void close() {
        closePrevious();
        current.close();
    }
}
