package io.tocsin.oncall.service;

import io.tocsin.oncall.Absence;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.Schedule;
import io.tocsin.oncall.service.OnCallResponse.RowGap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the rows of routing tables that still page somebody who is away, such as {@code team=db,dan,never}. It looks at each row by
 * itself, as only an alert tells which other rows apply beside it.
 *
 * @param rows by the place of each row, all names that it can notify
 */
record RowGaps(Map<String, Set<String>> rows, Recipients recipients) {
    /** The gaps that some absences leave from an instant on. Do not call it on an event loop. */
    List<RowGap> of(List<Absence> absences, Instant now) {
        List<RowGap> gaps = new ArrayList<>();
        for (Absence absence : absences) {
            rows.forEach((row, names) -> {
                if (names.contains(absence.person())) {
                    addGaps(row, names, absence, Collections.max(List.of(now, absence.from())), gaps);
                }
            });
        }
        return gaps;
    }

    private void addGaps(String row, Set<String> names, Absence absence, Instant from, List<RowGap> gaps) {
        Instant open = null;
        for (Instant at : changes(names, from, absence.until())) {
            boolean covered = names.stream().anyMatch(name -> recipients.leadsToSomebodyPresent(name, at));
            if (covered && open != null) {
                gaps.add(new RowGap(row, absence.person(), open, at));
                open = null;
            } else if (!covered && open == null) {
                open = at;
            }
        }
        if (open != null) {
            gaps.add(new RowGap(row, absence.person(), open, absence.until()));
        }
    }

    /** The beginning of a time, and the instants within it at which other people may be behind some names. */
    private NavigableSet<Instant> changes(Set<String> names, Instant from, Instant until) {
        NavigableSet<Instant> changes = new TreeSet<>(Set.of(from));
        recipients.timeOff().absences().forEach(one -> Collections.addAll(changes, one.from(), one.until()));
        for (String name : names) {
            // without the end of "oncall/next"
            Schedule schedule = recipients.schedules().get(name.split("/")[0]);
            if (schedule != null) {
                schedule.between(from, until).forEach(shift -> changes.add(shift.from()));
            }
        }
        return changes.subSet(from, true, until, false);
    }
}
