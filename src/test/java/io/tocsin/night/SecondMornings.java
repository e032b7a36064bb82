package io.tocsin.night;

import static io.tocsin.night.Span.MINUTE;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Lets the hours of a team's rows end during a fault and begin again, while a warning becomes critical or an acknowledgement expires. The
 * hours last nearly all day, as {@code 03:50-03:30} does, so that the next morning comes within minutes.
 */
final class SecondMornings {
    private SecondMornings() {}

    static Night night(long seed) {
        return addTo(Mixtures.night(seed));
    }

    static Night addTo(Night night) {
        SplittableRandom random = new SplittableRandom(Long.rotateLeft(night.seed(), 11));
        List<Span> faults = Problem.of(night).stream()
                .map(Problem::span)
                .filter(span -> span.length() > 8 * MINUTE)
                .toList();
        Span fault = faults.isEmpty() ? new Span(10 * MINUTE, 40 * MINUTE) : faults.get(random.nextInt(faults.size()));
        int minutes = fault.length() / MINUTE;
        int evening = (fault.from() / MINUTE + random.nextInt(2, minutes / 2)) * MINUTE;
        Span pause = new Span(evening, evening + random.nextInt(2, minutes / 2) * MINUTE);

        List<Event> more = new ArrayList<>();
        if (random.nextBoolean()) {
            int at = evening - random.nextInt(1, MINUTE);
            more.add(new Event.Answer(new Span(at, at), random.nextInt(1000), random.nextInt(MINUTE, pause.length())));
        }
        if (night.all(Event.Gauge.class).isEmpty()) {
            more.add(new Event.FullDisk(
                    fault, night.installation().nodes().get(0).name(), evening + random.nextInt(pause.length())));
        }
        Installation installation = night.installation().with(rows(night.installation(), pause, random));
        return new Night(night.seed(), installation, night.events()).with(more);
    }

    /** During the pause, the alerts of a team go to nobody, or to whatever comes next in the table. */
    private static List<Row> rows(Installation installation, Span pause, SplittableRandom random) {
        List<Row> rows = new ArrayList<>(installation.rows());
        for (String team : installation.teams()) {
            List<Match> labels = Match.of("team", team);
            List<Row> own =
                    rows.stream().filter(row -> row.labels().equals(labels)).toList();
            if (own.isEmpty() || own.stream().anyMatch(row -> row.hours() != null)) {
                continue;
            }
            int next = rows.lastIndexOf(own.get(own.size() - 1)) + 1;
            rows.replaceAll(row -> own.contains(row) ? row.during(pause.restOfTheDay()) : row);
            if (random.nextBoolean()) {
                rows.add(next, new Row(labels, null, pause, List.of(), List.of(), Row.DEFAULT_GROUP_WAIT, false));
            }
        }
        return rows;
    }
}
