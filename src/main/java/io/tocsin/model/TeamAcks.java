package io.tocsin.model;

import java.util.List;

/**
 * The acknowledgements that affected teams have given for themselves, as a cause shows them.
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

    /** Who gave them, such as {@code ann, bob}. */
    public String people() {
        return String.join(
                ", ", given.stream().map(one -> one.ack.by()).distinct().toList());
    }
}
