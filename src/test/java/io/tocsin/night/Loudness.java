package io.tocsin.night;

import io.tocsin.night.Transcript.Message;
import java.util.List;
import java.util.function.Predicate;

/**
 * How many messages of a night have asked for a response. What one receiver gets in one second is one message.
 *
 * @param rings those to the contact methods of people
 * @param incidents the incidents that were opened, or opened again after an acknowledgement
 * @param chats those to channels
 */
record Loudness(long rings, long incidents, long chats) {
    static Loudness of(Transcript played) {
        List<Message> loud = played.messages.stream()
                .filter(one -> one.calls() && one.shown())
                .toList();
        Predicate<Message> isIncident = one -> Installation.isPager(one.receiver());
        Predicate<Message> isPersonal =
                one -> !Installation.person(one.receiver()).equals(one.receiver());
        return new Loudness(
                count(loud, isPersonal.and(isIncident.negate())),
                loud.stream().filter(isIncident).count(),
                count(loud, isPersonal.or(isIncident).negate()));
    }

    private static long count(List<Message> loud, Predicate<Message> kind) {
        return loud.stream()
                .filter(kind)
                .map(one -> List.of(one.receiver(), one.at()))
                .distinct()
                .count();
    }

    @Override
    public String toString() {
        return rings + " rings, " + incidents + " incidents, " + chats + " messages to chats";
    }
}
