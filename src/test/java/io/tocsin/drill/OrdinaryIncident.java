package io.tocsin.drill;

import io.tocsin.model.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** What happens to the recorded site, from a healthy quarter of an hour until 20 minutes after the repair, and how often that should ring. */
final class OrdinaryIncident {
    /** When the fault begins. It is day, so that the phone gets warnings too. */
    static final Instant BEGIN = Instant.parse("2026-01-05T10:00:00Z");

    static final Instant START = BEGIN.minus(Duration.ofMinutes(15));

    /**
     * A time in which the site stays in one state.
     *
     * @param story what happens as it begins; empty if an earlier phase has said so
     * @param written changes the recorded pages; null if nothing does
     */
    record Phase(Instant from, Instant until, SiteState state, String story, Consumer<SiteMoment> written) {}

    final String name;
    final NavigableMap<Instant, Phase> phases = new TreeMap<>();

    /** Without escalations, while nobody responds. */
    int rings = 1;

    /** The latest time of the first of them after {@link #BEGIN}. */
    Duration ringsWithin = Duration.ofSeconds(90);

    /** Why the first page cannot name the cause, which therefore gets an incident of its own; null if it can. */
    String lateCause;

    boolean hasDependsOn = true;

    /** When Tocsin is restarted; null for never. */
    Instant restart;

    OrdinaryIncident(String name) {
        this.name = name;
        phases.put(START, new Phase(START, BEGIN, SiteState.HEALTHY, "", null));
    }

    /** Adds a phase that lasts for a time such as {@code 8m}. */
    OrdinaryIncident then(String lasts, SiteState state, String story) {
        phases.put(end(), new Phase(end(), end().plus(Text.duration(lasts)), state, story, null));
        return this;
    }

    /** Adds the last phase. */
    OrdinaryIncident repaired(String story) {
        return then("20m", SiteState.HEALTHY, story);
    }

    /** Writes into the pages of the phase that was added last. */
    OrdinaryIncident written(Consumer<SiteMoment> change) {
        phases.compute(phases.lastKey(), (from, last) -> new Phase(from, last.until, last.state, last.story, change));
        return this;
    }

    /** Adds a state that comes back some times, with healthy pauses. */
    OrdinaryIncident inBursts(int times, String lasts, String pause, SiteState state, String story) {
        then(lasts, state, story);
        for (int i = 1; i < times; i++) {
            then(pause, SiteState.HEALTHY, "").then(lasts, state, "");
        }
        return this;
    }

    OrdinaryIncident rings(int times) {
        rings = times;
        return this;
    }

    OrdinaryIncident ringsWithin(String time) {
        ringsWithin = Text.duration(time);
        return this;
    }

    OrdinaryIncident lateCause(String why) {
        lateCause = why;
        return this;
    }

    OrdinaryIncident withoutDependsOn() {
        hasDependsOn = false;
        return this;
    }

    OrdinaryIncident restartsTocsinAfter(String time) {
        restart = BEGIN.plus(Text.duration(time));
        return this;
    }

    Phase at(Instant instant) {
        return phases.floorEntry(instant).getValue();
    }

    Instant repair() {
        return phases.lastKey();
    }

    Instant end() {
        return phases.lastEntry().getValue().until;
    }

    @Override
    public String toString() {
        return name;
    }
}
