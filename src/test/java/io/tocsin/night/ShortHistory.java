package io.tocsin.night;

import static io.tocsin.night.Span.MINUTE;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A few moves, one every two minutes. What they have begun then lasts until the guard and all steps have had their time. */
record ShortHistory(List<Move> moves) {
    private static final int PACE = 2 * MINUTE;
    private static final int AFTERMATH = 9 * MINUTE;

    /** What can happen at a {@link SmallSite}. A fault or a silence ends when its move comes again. */
    enum Move {
        /** A disk gets a warning, then becomes critical, and then is cleaned. */
        DISK,
        SERVER,
        SWITCH,
        APPLICATION,
        CACHE,
        SITE,
        UNRELATED,
        /** The hours of a row end, and then begin again. */
        HOURS,
        SILENCE,
        /** Somebody acknowledges in the web UI, and then withdraws that. */
        ACK,
        /** An acknowledgement for three minutes. */
        BRIEF_ACK,
        /** Somebody presses the button of a message in the chat of a team. */
        DB_BUTTON,
        SHOP_BUTTON,
        RESTART;

        boolean isFault() {
            return compareTo(HOURS) < 0;
        }

        boolean needsAFault() {
            return compareTo(ACK) >= 0;
        }
    }

    /** Every history of some moves that has a fault and is no longer than a limit, the shortest first. */
    static List<ShortHistory> all(List<Move> alphabet, int longest) {
        List<ShortHistory> all = new ArrayList<>(List.of(new ShortHistory(List.of())));
        for (int i = 0; i < all.size() && all.get(i).moves.size() < longest; i++) {
            ShortHistory begun = all.get(i);
            alphabet.stream().filter(begun::allows).map(begun::then).forEach(all::add);
        }
        return all.stream().filter(ShortHistory::hasFault).toList();
    }

    private boolean allows(Move next) {
        return switch (next) {
            case DISK -> times(next).size() < 3;
            case HOURS -> times(next).size() < 2;
            default -> !next.needsAFault() || hasFault();
        };
    }

    private boolean hasFault() {
        return moves.stream().anyMatch(Move::isFault);
    }

    private ShortHistory then(Move next) {
        return new ShortHistory(Stream.concat(moves.stream(), Stream.of(next)).toList());
    }

    /** The seconds at which a move is made. */
    List<Integer> times(Move move) {
        return IntStream.range(0, moves.size())
                .filter(i -> moves.get(i) == move)
                .mapToObj(i -> (i + 1) * PACE)
                .toList();
    }

    /** When a move is made for the first time (0), the second and so on; the end of all faults if it is not. */
    int time(Move move, int index) {
        List<Integer> times = times(move);
        return index < times.size() ? times.get(index) : end();
    }

    int end() {
        return moves.size() * PACE + AFTERMATH;
    }

    /** When at least one of some moves is in effect. */
    List<Span> spans(Move... any) {
        List<Span> spans = new ArrayList<>();
        boolean before = false;
        for (int made = 1; made <= moves.size(); made++) {
            List<Move> soFar = moves.subList(0, made);
            boolean now = Stream.of(any).anyMatch(move -> Collections.frequency(soFar, move) % 2 == 1);
            if (now != before) {
                spans.add(
                        now
                                ? new Span(made * PACE, end())
                                : new Span(spans.remove(spans.size() - 1).from(), made * PACE));
            }
            before = now;
        }
        return spans;
    }

    @Override
    public String toString() {
        return moves.stream().map(Move::name).collect(Collectors.joining("-"));
    }
}
