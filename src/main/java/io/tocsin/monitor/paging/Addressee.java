package io.tocsin.monitor.paging;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * Whom a name in a row stands for at present, at the severity of one alert.
 *
 * @param person who is on call for it; null for a receiver, and if nobody is
 * @param methods the receivers behind it
 * @param unreachable the people whom it passes over, because all their contact methods fail
 */
public record Addressee(String person, List<Method> methods, Set<String> unreachable) {
    public Addressee {
        methods = List.copyOf(methods);
        unreachable = Set.copyOf(unreachable);
    }

    /** A name that is a receiver itself. */
    static Addressee of(String receiver) {
        return new Addressee(null, List.of(new Method(receiver, Duration.ZERO, Duration.ZERO, null)), Set.of());
    }

    /**
     * A contact method.
     *
     * @param after for how long it waits for a response once its person's turn has come
     * @param every after how long it is repeated; zero for never
     * @param quietUntil the end of the quiet hours that hold it back at present; null if none do
     */
    public record Method(String receiver, Duration after, Duration every, Instant quietUntil) {}
}
