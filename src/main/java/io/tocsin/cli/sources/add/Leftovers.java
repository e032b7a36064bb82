package io.tocsin.cli.sources.add;

import io.tocsin.oncall.PersonWays;
import io.tocsin.oncall.StoredWays;
import io.tocsin.platform.settings.KindKeys;
import io.tocsin.recipients.ContactMethodKind;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names what the store keeps under the name of a person who is not configured. It applies to the next person of that name. */
final class Leftovers {
    private final String person;

    /** Each thing, with what ends it once the name is configured again. */
    private final Map<String, String> things = new LinkedHashMap<>();

    Leftovers(String person, StoredWays stored) {
        this.person = person;
        if (stored.choice() != null) {
            things.put("a choice of contact methods", "./tocsin oncall ways " + person + " --reset");
        }
        if (stored.phone() != null) {
            things.put("a phone number", "./tocsin oncall phone " + person + " --remove");
        }
        StoredWays.Report push = stored.reports().get(ContactMethodKind.PUSH);
        if (push != null && !PersonWays.NO_DEVICE.equals(push.problem())) {
            things.put("devices for push", "remove them in the web UI");
        }
        if (!stored.failing().isEmpty()) {
            things.put("a failure of a receiver", "./tocsin oncall ring " + person + " tries it again");
        }
    }

    /** For the command that removes the person; empty if nothing is stored. */
    Optional<String> atRemoval() {
        return Optional.of(things)
                .filter(any -> !any.isEmpty())
                .map(all -> "the store keeps "
                        + KindKeys.listed(all.keySet().stream().toList(), " and ") + ", for the case that " + person
                        + " is added again");
    }

    /** For the command that adds a person of that name; empty if nothing is stored. */
    Optional<String> atAddition() {
        return Optional.of(things)
                .filter(any -> !any.isEmpty())
                .map(all -> all.entrySet().stream()
                        .map(one -> one.getKey() + " (" + one.getValue() + ")")
                        .collect(Collectors.joining(
                                ", ", "warning: what is stored of an earlier " + person + " applies again: ", ".")));
    }
}
