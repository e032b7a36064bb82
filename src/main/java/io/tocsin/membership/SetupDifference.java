package io.tocsin.membership;

import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * How the configuration of a member differs from that of the member whose files were edited last.
 *
 * @param member {@code host:port} of the member that differs
 * @param model {@code host:port} of the member that it is compared with
 * @param lacks what only the model has, such as {@code person ann}
 * @param surplus what only the member has
 * @param otherKey whether the two have different session keys
 */
public record SetupDifference(String member, String model, List<String> lacks, List<String> surplus, boolean otherKey) {
    private static final int MOST_NAMED = 6;

    /** After a restart no edit is known, and a forgotten addition is more common than a forgotten removal. */
    private static final Comparator<MemberSetup> NEWER = Comparator.comparing(
                    MemberSetup::editedAt, Comparator.nullsFirst(Comparator.naturalOrder()))
            .thenComparingInt(one ->
                    one.receivers().size() + one.people().size() + one.rotas().size())
            .thenComparing(MemberSetup::watchdog)
            .thenComparingInt(one -> -one.unreached().size());

    /**
     * One for each member that differs.
     *
     * @param setups by {@code host:port}, the oldest member first
     */
    public static List<SetupDifference> among(Map<String, MemberSetup> setups) {
        String model = setups.keySet().stream()
                .max(Comparator.comparing(setups::get, NEWER))
                .orElse(null);
        List<SetupDifference> found = new ArrayList<>();
        setups.forEach((member, own) -> {
            MemberSetup wanted = setups.get(model);
            found.add(new SetupDifference(
                    member,
                    model,
                    lacking(own, wanted),
                    lacking(wanted, own),
                    !own.sessionKey().equals(wanted.sessionKey())));
        });
        return found.stream().filter(one -> one.otherKey || one.hasOtherNames()).toList();
    }

    /** The names can be the same while a key such as {@code alerts} differs. */
    private static List<String> lacking(MemberSetup one, MemberSetup other) {
        List<String> names = other.beyond(one);
        return names.isEmpty() && one.reachesLessThan(other) ? List.of("a recipient for critical alerts") : names;
    }

    /** Whether the receivers, people, rotas or the watchdog differ, so that it matters which member owns a cluster. */
    public boolean hasOtherNames() {
        return !lacks.isEmpty() || !surplus.isEmpty();
    }

    /** Sentences that say what differs, and what to copy where. */
    public String text() {
        StringJoiner text = new StringJoiner(" ");
        String files = "the configuration file and the secrets that it names from " + model + " to " + member + ".";
        if (!surplus.isEmpty()) {
            // a copy would delete what somebody may have added there on purpose
            text.add("The member " + member + " has " + listed(surplus) + ", which " + model + " has not"
                    + (lacks.isEmpty() ? "" : ", and lacks " + listed(lacks)) + ". Add on " + model
                    + " what you still need. Then copy " + files);
        } else if (!lacks.isEmpty()) {
            text.add("The member " + member + " lacks " + listed(lacks) + ". Copy " + files);
        }
        if (otherKey) {
            text.add("The members " + member + " and " + model
                    + " have different session keys, so a button or link stops working when"
                    + " its sender fails. Give all members the same accounts.session_key_file, and restart them.");
        }
        return Text.clean(text.toString());
    }

    private static String listed(List<String> names) {
        List<String> shown = new ArrayList<>(names.subList(0, Math.min(names.size(), MOST_NAMED)));
        String last = names.size() > MOST_NAMED ? names.size() - MOST_NAMED + " more" : shown.remove(shown.size() - 1);
        return shown.isEmpty() ? last : String.join(", ", shown) + " and " + last;
    }
}
