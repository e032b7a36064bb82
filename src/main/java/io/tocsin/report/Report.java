package io.tocsin.report;

import io.tocsin.model.Text;
import io.tocsin.store.MessageLog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The figures of a period.
 *
 * @param receivers the messages to each receiver, sorted by its name
 * @param noise the type to fix first is at the top
 * @param foreignTypes those of the first types whose alerts no rule of Tocsin has decided on, such as those of Prometheus
 * @param recordedSince since when messages and hours on call are recorded; null if that has not begun
 */
record Report(
        Reports.Past past,
        List<Interruption> interruptions,
        List<PersonLoad> people,
        Map<String, MessageLog.Count> receivers,
        List<TypeNoise> noise,
        Set<String> foreignTypes,
        Instant recordedSince) {
    private static final Pattern PLAIN_WORD = Pattern.compile("\\w[\\w.:/-]*");

    Period period() {
        return past.period();
    }

    int alerts() {
        return noise.stream().mapToInt(type -> type.fired).sum();
    }

    long silencedProblems() {
        return past.problems().stream().filter(one -> one.alert().isSilenced()).count();
    }

    long messages() {
        return receivers.values().stream().mapToLong(MessageLog.Count::messages).sum();
    }

    int atNight() {
        return people.stream().mapToInt(load -> load.atNight).sum();
    }

    int atWeekend() {
        return people.stream().mapToInt(load -> load.atWeekend).sum();
    }

    /** Empty if no alert was needless. */
    Optional<TypeNoise> fixFirst() {
        return noise.stream().findFirst().filter(type -> type.needless > 0);
    }

    /** The command that finds better thresholds for a type, fit to be pasted into a shell; null if it cannot help. */
    String tuneCommand(TypeNoise type) {
        if (type.needless == 0
                || foreignTypes.contains(type.alertType)
                || noise.indexOf(type) >= Reports.MOST_ADVISED) {
            return null;
        }
        String name = type.alertType;
        return "./tocsin tune "
                + (PLAIN_WORD.matcher(name).matches() ? name : "-- '" + name.replace("'", "'\\''") + "'");
    }

    /** Why a type is noise: {@code Of 9 problems, 7 paged somebody (3 at night), 8 got no response, 2 were marked as noise.} */
    static String evidence(TypeNoise type) {
        List<String> parts = new ArrayList<>();
        parts.add((type.paged == 0 ? "none" : type.paged) + " paged somebody"
                + (type.pagedAtNight == 0 ? "" : " (" + type.pagedAtNight + " at night)"));
        if (type.nobodyActed > 0) {
            parts.add(type.nobodyActed + " got no response");
        }
        if (type.brief > 0) {
            parts.add(type.brief + " ended unaided within " + TypeNoise.BRIEF.toMinutes() + " minutes");
        }
        if (type.markedNoise > 0) {
            parts.add(type.markedNoise + (type.markedNoise == 1 ? " was" : " were") + " marked as noise");
        }
        return "Of " + Text.counted(type.problems, "problem") + ", " + String.join(", ", parts) + ".";
    }

    static String times(int count) {
        return count == 1 ? "once" : count == 2 ? "twice" : Text.counted(count, "time");
    }
}
