package io.tocsin.night;

import java.util.List;
import java.util.Map;

/** The part of the {@link Manual} about absences, holidays and {@code nobody}. Every night begins on a Monday. */
final class DaysOffManual {
    private final Night night;
    private final boolean holiday;
    private final List<Event.Absence> absences;

    DaysOffManual(Night night) {
        this.night = night;
        this.holiday = !night.all(Event.Holiday.class).isEmpty();
        this.absences = night.all(Event.Absence.class);
    }

    /** In a row or a rota, a holiday counts as a Sunday. */
    private boolean includeTheNight(String days) {
        return days == null || holiday != days.equals("mon-fri");
    }

    /** Whether the hours of a row hold on the day of the night. */
    boolean applies(Row row) {
        return includeTheNight(DaysOff.days(night, row.hours()));
    }

    /** A window goes by the real weekday, and may also name {@code holiday}. */
    boolean applies(Installation.Window window) {
        String days = DaysOff.days(night, window.span());
        return days == null || days.equals("mon-fri") || days.equals("holiday") && holiday;
    }

    /** The people of each rota in the order of the layer that wins. */
    Map<String, List<String>> rotas() {
        Map<String, List<String>> rotas = night.installation().rotas();
        night.all(Event.SecondLayer.class).stream()
                .filter(layer -> includeTheNight(layer.days()))
                .forEach(layer -> rotas.compute(layer.rota(), (name, people) -> List.of(people.get(1), people.get(0))));
        return rotas;
    }

    boolean isAway(String person, int at) {
        return absences.stream()
                .anyMatch(one -> one.person().equals(person) && one.span().contains(at));
    }

    boolean isEverAway(String person) {
        return absences.stream().anyMatch(one -> one.person().equals(person));
    }

    /** Who is on call in the shift of a person: a colleague who is there, or else that person after all. */
    String inPlaceOf(String person, List<String> colleagues, int at) {
        return isAway(person, at)
                ? colleagues.stream()
                        .filter(other -> !isAway(other, at))
                        .findFirst()
                        .orElse(person)
                : person;
    }

    /** The rota of a lead's team, which every row or rule that names the lead has in the same step or in an earlier one. */
    static String rotaOf(String lead) {
        return Installation.rota(lead.equals("manager") ? Installation.OPS : lead.replaceFirst("-lead$", ""));
    }

    /** Whether some rows leave an alert to the default escalation. */
    boolean leaveToShippedSteps(List<Row> rows) {
        boolean nobody =
                !rows.isEmpty() && rows.stream().allMatch(row -> row.receivers().isEmpty());
        return !nobody && rows.stream().allMatch(row -> row.steps() == null);
    }
}
