package io.tocsin.monitor.paging;

import static io.tocsin.monitor.paging.AlertFacts.Certainty.CERTAIN;
import static io.tocsin.monitor.paging.AlertFacts.Certainty.LIKELY;
import static io.tocsin.monitor.paging.AlertFacts.Certainty.WAVE;
import static io.tocsin.monitor.paging.SiteRow.DAY;
import static io.tocsin.monitor.paging.SiteRow.DB;
import static io.tocsin.monitor.paging.SiteRow.DEFAULT;
import static io.tocsin.monitor.paging.SiteRow.NEVER;
import static io.tocsin.monitor.paging.SiteRow.SHOP;

import io.tocsin.monitor.paging.AlertFacts.Certainty;
import io.tocsin.monitor.paging.AlertFacts.Link;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A small site and what happens there. The words of the events are these:
 *
 * <pre>
 * db         fires, or resolves if it is there   calm:db     its readings become normal, or bad again
 * ~db        is pending for a minute first       rise:db     fires as a warning, or changes its severity
 * sw+d1      fire together                       mute:db     a silence begins or ends
 * ack:day    responds to its latest message      edit:db     gets other rows, or its own again
 * old:day    responds to its first message       undo        the last response is withdrawn
 * brief:day  responds for three minutes          restart     nothing is decided for a minute
 * </pre>
 */
record History(Map<String, Problem> site, List<Event> events) {
    record Problem(List<SiteRow> rows, List<Link> links, String group) {}

    record Event(int at, String word) {}

    static final Map<String, Problem> CHAIN = Map.of(
            "db", problem(DEFAULT),
            "proxy", problem(DEFAULT, link("db", LIKELY)),
            "site", problem(DEFAULT, link("db", LIKELY), link("proxy", LIKELY)));

    static final Map<String, Problem> SWITCH = Map.of(
            "sw", problem(DEFAULT),
            "d1", problem(DB, link("sw", WAVE)),
            "d2", problem(DB, link("sw", WAVE)),
            "s1", problem(SHOP, link("sw", WAVE)),
            "app", problem(SHOP, link("d1", CERTAIN)));

    static final Map<String, Problem> HOURS = Map.of(
            "node", problem(DAY),
            "disk", new Problem(List.of(DAY, NEVER), List.of(link("node", CERTAIN)), "disks"),
            "disk2", new Problem(List.of(DAY, NEVER), List.of(), "disks"));

    private static Problem problem(SiteRow row, Link... links) {
        return new Problem(List.of(row), List.of(links), null);
    }

    static Link link(String cause, Certainty certainty) {
        return new Link(cause, certainty, Duration.ofSeconds(certainty == LIKELY ? 180 : 60), true);
    }

    /** Every history of so many events, two minutes apart, that begins with an alert. */
    static Stream<History> all(int length) {
        return Stream.of(
                        all(
                                CHAIN,
                                length,
                                "db site ~proxy rise:site",
                                "calm:db mute:db ack:oncall old:oncall brief:pager undo restart"),
                        all(
                                SWITCH,
                                length,
                                "sw+d1+s1 sw d1 d2 app",
                                "calm:sw ack:db-chat old:slack brief:shop-chat mute:d1 edit:d1"),
                        all(
                                HOURS,
                                length,
                                "node disk disk2 rise:disk",
                                "calm:node mute:disk ack:day brief:slack undo edit:disk restart"))
                .flatMap(some -> some);
    }

    private static Stream<History> all(Map<String, Problem> site, int length, String alerts, String others) {
        Stream<String> texts = Stream.of(alerts.split(" "));
        for (int i = 1; i < length; i++) {
            texts = texts.flatMap(
                    text -> Stream.of((alerts + " " + others).split(" ")).map(word -> text + " " + word));
        }
        return texts.map(text -> text.split(" "))
                .map(words -> new History(
                        site,
                        IntStream.range(0, length)
                                .mapToObj(i -> new Event(120 * i, words[i]))
                                .toList()));
    }

    /** Up to 22 events at a site of up to six problems. */
    static History generated(long seed) {
        Random random = new Random(seed);
        Map<String, Problem> site = new LinkedHashMap<>();
        for (int i = random.nextInt(2, 7); i > 0; i--) {
            List<Link> links = some(random, List.copyOf(site.keySet()), one(random, List.of(0, 1, 1, 1, 2))).stream()
                    .map(cause -> link(cause, one(random, List.of(Certainty.values()))))
                    .toList();
            List<SiteRow> rows = random.nextBoolean()
                    ? some(random, List.of(SiteRow.values()), one(random, List.of(1, 1, 2)))
                    : List.of(DEFAULT);
            site.put("a" + site.size(), new Problem(rows, links, random.nextDouble() < 0.15 ? "g" : null));
        }
        List<String> keys = List.copyOf(site.keySet());
        List<String> names = Stream.of(SiteRow.values())
                .flatMap(SiteRow::everybody)
                .distinct()
                .toList();
        List<String> words = List.of(
                "K K K K K ~K ALL calm:K calm:K rise:K mute:K edit:K ack:N ack:oncall old:N brief:N undo restart"
                        .split(" "));
        List<Event> events = new ArrayList<>();
        for (int i = random.nextInt(5, 23), at = 0; i > 0; i--) {
            String word = one(random, words)
                    .replace("ALL", String.join("+", keys))
                    .replace("K", one(random, keys))
                    .replace("N", one(random, names));
            events.add(new Event(at, word));
            at += one(random, List.of(0, 30, 30, 60, 120, 240, 420));
        }
        return new History(site, events);
    }

    private static <T> T one(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static <T> List<T> some(Random random, List<T> choices, int count) {
        List<T> shuffled = new ArrayList<>(choices);
        Collections.shuffle(shuffled, random);
        return shuffled.stream().limit(count).toList();
    }
}
