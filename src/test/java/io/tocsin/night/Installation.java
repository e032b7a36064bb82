package io.tocsin.night;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What is configured when a night begins.
 *
 * <p>A team {@code db} has the receivers {@code db-chat} and {@code db-pager}, the rota {@code db-oncall} of {@code db-a} and
 * {@code db-b}, and the person {@code db-lead}. The shipped names {@code slack}, {@code pagerduty}, {@code oncall} and
 * {@code manager} are those of the team {@code ops}. Each person has one receiver, such as {@code db-a-phone}.
 *
 * @param quorum the nodes that are listed under {@code clusters}; empty if none are
 * @param handover when the second person of each rota follows the first
 */
record Installation(
        List<String> teams, List<Node> nodes, List<String> quorum, List<Row> rows, List<Window> windows, int handover) {
    static final String OPS = "ops";

    /** A chat that several teams use. */
    static final String NOC = "noc";

    private static final Set<String> METHODS = Set.of("phone", "call", "ownpager", "sms", "push");

    /**
     * A scraped server.
     *
     * @param place its switch
     * @param appTeam the team of a second exporter, which has no other labels; null without one
     */
    record Node(String name, String team, String env, String place, String appTeam) {
        /** A web site that is only probed. */
        static Node site(String name, String team) {
            return new Node(name, team, "prod", "nowhere", null);
        }

        boolean isSite() {
            return place.equals("nowhere");
        }
    }

    /** A maintenance window. */
    record Window(Span span, List<Match> matchers) {}

    static String chat(String team) {
        return team.equals(OPS) ? "slack" : team + "-chat";
    }

    static String pager(String team) {
        return team.equals(OPS) ? "pagerduty" : team + "-pager";
    }

    static String rota(String team) {
        return team.equals(OPS) ? "oncall" : team + "-oncall";
    }

    static String lead(String team) {
        return team.equals(OPS) ? "manager" : team + "-lead";
    }

    static String phone(String person) {
        return person + "-phone";
    }

    /** The {@linkplain Event.LaterCall second method} of a person. */
    static String call(String person) {
        return person + "-call";
    }

    /** A contact method that keeps incidents. */
    static String ownPager(String person) {
        return person + "-ownpager";
    }

    /** The person of a contact method; any other receiver is its own. */
    static String person(String receiver) {
        int end = Math.max(receiver.lastIndexOf('-'), receiver.lastIndexOf('/'));
        return end > 0 && METHODS.contains(receiver.substring(end + 1)) ? receiver.substring(0, end) : receiver;
    }

    static boolean isPager(String receiver) {
        return receiver.contains("pager");
    }

    /** The people of each rota, in the order of their shifts. */
    Map<String, List<String>> rotas() {
        Map<String, List<String>> rotas = new TreeMap<>();
        allTeams().forEach(team -> rotas.put(rota(team), List.of(team + "-a", team + "-b")));
        return rotas;
    }

    List<String> people() {
        List<String> people = new ArrayList<>();
        allTeams().forEach(team -> people.addAll(List.of(team + "-a", team + "-b", lead(team))));
        return people;
    }

    Set<String> pagers() {
        Set<String> pagers = teamPagers();
        people().forEach(person -> pagers.add(ownPager(person)));
        return pagers;
    }

    Set<String> teamPagers() {
        return new TreeSet<>(allTeams().stream().map(Installation::pager).toList());
    }

    Set<String> receivers() {
        Set<String> receivers = pagers();
        receivers.addAll(List.of("log", NOC));
        allTeams().forEach(team -> receivers.add(chat(team)));
        people().forEach(person -> receivers.addAll(List.of(phone(person), call(person))));
        return receivers;
    }

    Installation with(List<Row> table) {
        return new Installation(teams, nodes, quorum, table, windows, handover);
    }

    Node node(String name) {
        for (Node node : nodes) {
            if (node.name().equals(name)) {
                return node;
            }
        }
        return null;
    }

    private List<String> allTeams() {
        List<String> all = new ArrayList<>(teams);
        all.add(OPS);
        return all;
    }
}
