package io.tocsin.oncall;

import io.tocsin.oncall.OnCallSettings.Cadence;
import io.tocsin.oncall.OnCallSettings.Hours;
import io.tocsin.oncall.OnCallSettings.Layer;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Set;

/**
 * Counts the turns of a layer through the hours in which it applies. A hand-over begins a turn unless the shift after it has
 * none of these hours, or only a remnant: less than half of the shift, and less than half of the hours that it cuts into.
 * Then the person before goes on. The pattern repeats with the week, so counting takes constant time.
 *
 * <p>Holidays are not counted, so adding one moves no other shift. A layer that applies only on holidays counts as if every day were one.
 */
final class Turns {
    private static final int DAY = 24 * 60;
    private static final int WEEK = 7 * DAY;

    /** For each hand-over of one repetition, how many turns have begun with it or before it. */
    private final int[] begun;

    Turns(Layer layer) {
        long length =
                layer.every() instanceof Cadence.Fixed fixed ? fixed.length().toMinutes() : WEEK;
        if (layer.hours().isEmpty() || length >= WEEK) {
            begun = new int[] {1};
            return;
        }
        begun = new int
                [WEEK / BigInteger.valueOf(length).gcd(BigInteger.valueOf(WEEK)).intValue()];
        boolean onlyHolidays =
                layer.hours().stream().allMatch(hours -> hours.days().isEmpty());
        List<Hours> weekly = layer.hours().stream()
                .map(hours ->
                        onlyHolidays ? new Hours(Set.of(DayOfWeek.values()), hours.from(), hours.to(), false) : hours)
                .toList();
        int turns = 0;
        for (int i = 0; i < begun.length; i++) {
            LocalDateTime handover = layer.every().handover(layer.first(), i);
            int from = minute(handover.getDayOfWeek(), handover.toLocalTime());
            turns += weekly.stream().anyMatch(hours -> makeATurn(hours, from, (int) length)) ? 1 : 0;
            begun[i] = turns;
        }
    }

    /** Times are minutes since Monday, 00:00. */
    private static boolean makeATurn(Hours hours, int shift, int length) {
        int span = Math.floorMod((hours.to().toSecondOfDay() - hours.from().toSecondOfDay()) / 60 - 1, DAY) + 1;
        for (DayOfWeek day : hours.days()) {
            for (int from = minute(day, hours.from()) - WEEK; from < shift + length; from += WEEK) {
                int shared = Math.min(from + span, shift + length) - Math.max(from, shift);
                if (2 * shared >= Math.min(span, length)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static int minute(DayOfWeek day, LocalTime time) {
        return day.ordinal() * DAY + time.toSecondOfDay() / 60;
    }

    /** The turn that runs after a hand-over: 0 for the first that begins with hand-over 0 or later. */
    long after(long handover) {
        return Math.floorDiv(handover, begun.length) * begun[begun.length - 1]
                + begun[Math.floorMod(handover, begun.length)]
                - 1;
    }

    /** Whether a hand-over begins a turn. */
    boolean begins(long handover) {
        return after(handover) != after(handover - 1);
    }

    /** Whether each hand-over begins a turn. */
    boolean atEachHandover() {
        return begun[begun.length - 1] == begun.length;
    }
}
