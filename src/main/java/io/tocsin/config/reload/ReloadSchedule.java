package io.tocsin.config.reload;

import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * Says when saved files are read: once none has changed for {@link #QUIET}. So a file that is still being written is not taken, and
 * edits that are saved shortly after each other are judged together. Times are nanoseconds of a clock that never jumps, and versions
 * are those of a {@link FileWatcher}. Not thread-safe.
 */
public final class ReloadSchedule {
    /** How long files must stay as they are. Half a file can be valid. */
    public static final Duration QUIET = Duration.ofSeconds(3);

    /** How long a saved part waits at most for the files of the other to stop changing. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The pause between two looks at the files while somebody may be editing them. A save is acknowledged within a second. */
    static final Duration LOOK_OFTEN = Duration.ofMillis(400);

    /** The pause otherwise. Each look asks for the times of hundreds of files, which is much for an idle process. */
    static final Duration LOOK_SELDOM = Duration.ofSeconds(2);

    /** How long after the start or a change somebody may be editing. */
    static final Duration EDITING = Duration.ofMinutes(2);

    private final Map<Part, Long> versions = new EnumMap<>(Map.of(Part.RULES, 0L, Part.CONFIGURATION, 0L));

    /** When the parts changed last whose present version has not been judged. */
    private final Map<Part, Long> changedAt = new EnumMap<>(Part.class);

    /** When a file changed last, or else when the first look was planned; null before that. */
    private Long lastChange;

    /** How long to wait before the next look at the files. */
    Duration untilNextLook(long now) {
        if (lastChange == null) {
            lastChange = now;
        }
        return now - lastChange < EDITING.toNanos() ? LOOK_OFTEN : LOOK_SELDOM;
    }

    /** Notes the version that the files of a part have. Returns whether this begins an edit, rather than continuing one or none. */
    public boolean seen(Part part, long version, long now) {
        if (version <= versions.get(part)) {
            return false;
        }
        versions.put(part, version);
        lastChange = now;
        return changedAt.put(part, now) == null;
    }

    /** Has a part read as if it had been saved now. */
    void saved(Part part, long now) {
        changedAt.put(part, now);
    }

    /**
     * The parts to read now; empty for none.
     *
     * @param retried the parts whose last attempt is to be repeated
     * @param heldBack the parts without mistakes that are not in force, which are read whenever the other is
     */
    public Set<Part> due(Set<Part> retried, Set<Part> heldBack, long now) {
        Set<Part> due = EnumSet.noneOf(Part.class);
        due.addAll(changedAt.keySet());
        due.addAll(retried);
        boolean allQuiet = due.stream().allMatch(part -> isQuiet(part, now));
        due.removeIf(part -> !allQuiet && !hasWaited(part, PATIENCE, now) && !wasJudged(part));
        if (!due.isEmpty()) {
            heldBack.stream().filter(part -> isQuiet(part, now)).forEach(due::add);
        }
        return due;
    }

    /** The versions that were seen last. */
    public Map<Part, Long> versions() {
        return Map.copyOf(versions);
    }

    /**
     * Of some parts that have been read, those to judge. If a file has changed meanwhile, they stay due and are read again.
     *
     * @param before the {@link #versions} from before they were read; those from afterwards must have been {@link #seen}
     */
    public Set<Part> undisturbed(Set<Part> read, Map<Part, Long> before, long now) {
        Set<Part> parts = EnumSet.noneOf(Part.class);
        for (Part part : read) {
            boolean same = versions.get(part).equals(before.get(part));
            if (versions.equals(before) || same && (hasWaited(part, PATIENCE, now) || wasJudged(part))) {
                parts.add(part);
            }
        }
        return parts;
    }

    /** Notes that a version of a part has been judged, so that it is not due any more. */
    public void judged(Part part, long version) {
        if (version >= versions.get(part)) {
            versions.put(part, version);
            changedAt.remove(part);
        }
    }

    /** Whether the files of a part are as they were at its last attempt. */
    boolean wasJudged(Part part) {
        return !changedAt.containsKey(part);
    }

    private boolean isQuiet(Part part, long now) {
        return !changedAt.containsKey(part) || hasWaited(part, QUIET, now);
    }

    private boolean hasWaited(Part part, Duration time, long now) {
        return changedAt.containsKey(part) && now - changedAt.get(part) >= time.toNanos();
    }
}
