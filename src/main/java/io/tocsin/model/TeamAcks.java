package io.tocsin.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The acknowledgements that {@linkplain AffectedTeam affected teams} have given for themselves, as a cause shows them.
 *
 * @param given the earliest first
 * @param pauseEscalation whether they stop the escalation of the cause itself, because it has no team of its own
 */
public record TeamAcks(List<Given> given, boolean pauseEscalation) {
    /** No team has acknowledged. */
    public static final TeamAcks NONE = new TeamAcks(List.of(), false);

    public TeamAcks {
        given = List.copyOf(given);
    }

    /**
     * One acknowledgement.
     *
     * @param names the receivers, rotas and people of the teams that it covers, sorted
     */
    public record Given(Ack ack, List<String> names) {
        public Given {
            names = List.copyOf(names);
        }
    }

    /** Those of some teams. One that covers several teams is listed once. */
    public static TeamAcks of(List<AffectedTeam> teams, boolean pauseEscalation) {
        Map<Ack, List<AffectedTeam>> byAck = new LinkedHashMap<>();
        teams.stream()
                .filter(AffectedTeam::hasOwnAck)
                .sorted(Comparator.comparing(team -> team.ack().at()))
                .forEach(team -> byAck.computeIfAbsent(team.ack(), any -> new ArrayList<>())
                        .add(team));
        List<Given> given = new ArrayList<>();
        byAck.forEach((ack, covered) -> given.add(new Given(ack, AffectedTeam.names(covered))));
        return new TeamAcks(given, pauseEscalation);
    }

    /** Who gave them, such as {@code ann, bob}. */
    public String people() {
        return String.join(
                ", ", given.stream().map(one -> one.ack.by()).distinct().toList());
    }
}
