package io.tocsin.notify.mail;

import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.ReceiverHealth.Fault;
import io.tocsin.tracking.Notification;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Which addresses of a message are settled, so that another attempt goes to the others only. Each attempt stores those that it has
 * settled, separated by blanks.
 *
 * @param accepted the server has taken the message for them
 * @param refused the server has refused them for good
 */
record MailProgress(Set<String> accepted, Set<String> refused) {
    /** The name under which an attempt stores the addresses that it has settled this way. */
    static final String ACCEPTED = "accepted";

    private static final String REFUSED = "refused";

    /** The most characters of addresses in the text of a result; of more, it has the number. */
    private static final int NAMED = 300;

    /** What holds for all notifications of a message. */
    static MailProgress of(List<Notification> notifications) {
        MailProgress all = of(notifications.get(0));
        for (Notification one : notifications.subList(1, notifications.size())) {
            MailProgress other = of(one);
            all.accepted.retainAll(other.accepted);
            all.refused.retainAll(other.refused);
        }
        return all;
    }

    private static MailProgress of(Notification notification) {
        MailProgress progress = new MailProgress(new LinkedHashSet<>(), new LinkedHashSet<>());
        for (Notification.Attempt attempt : notification.attempts()) {
            add(progress.accepted, attempt.progress().get(ACCEPTED));
            add(progress.refused, attempt.progress().get(REFUSED));
            if (attempt.gaveUp()) {
                // now tried again for all that have not got it
                progress.refused.clear();
            }
        }
        return progress;
    }

    private static void add(Set<String> addresses, String stored) {
        if (stored != null) {
            addresses.addAll(List.of(stored.split(" ")));
        }
    }

    boolean settled(String address) {
        return accepted.contains(address) || refused.contains(address);
    }

    /** The result of another attempt for all addresses together. */
    DeliveryResult after(Map<String, DeliveryResult> results) {
        List<String> taken = addresses(results, DeliveryResult.Delivered.class);
        List<String> denied = addresses(results, DeliveryResult.GiveUp.class);
        Map<String, String> settled = new HashMap<>();
        store(settled, ACCEPTED, taken);
        store(settled, REFUSED, denied);
        accepted.addAll(taken);
        refused.addAll(denied);

        String text = text(results);
        boolean unsent = results.values().stream().anyMatch(DeliveryResult.Unsent.class::isInstance);
        if (unsent && accepted.isEmpty() && refused.isEmpty()) {
            return new DeliveryResult.Unsent(text);
        }
        List<DeliveryResult> open = results.values().stream()
                .filter(one -> one instanceof DeliveryResult.Retry || one instanceof DeliveryResult.Unsent)
                .toList();
        if (!open.isEmpty()) {
            if (!accepted.isEmpty()) {
                settled.put(Notification.Attempt.PARTLY_DELIVERED, "true");
            }
            return retry(text, open, settled);
        }
        List<Fault> faults = results.values().stream()
                .map(one -> one instanceof DeliveryResult.GiveUp refusal ? refusal.fault() : Fault.REFUSAL)
                .toList();
        Fault fault = faults.contains(Fault.ACCOUNT)
                ? Fault.ACCOUNT
                : faults.contains(Fault.REFUSAL) ? Fault.REFUSAL : Fault.ADDRESS;
        return accepted.isEmpty()
                ? new DeliveryResult.GiveUp(text, fault)
                : new DeliveryResult.Delivered(text, settled);
    }

    /** The receiver works as long as some address gets the message and only mailboxes defer it. */
    private DeliveryResult retry(String text, List<DeliveryResult> open, Map<String, String> settled) {
        if (!accepted.isEmpty() && open.stream().allMatch(MailProgress::isAboutMailbox)) {
            return new DeliveryResult.Retry(text, Optional.empty(), settled, DeliveryResult.Retry.Cause.MESSAGE);
        }
        return open.get(0) instanceof DeliveryResult.Retry first
                ? new DeliveryResult.Retry(text, first.after(), settled, first.cause())
                : new DeliveryResult.Retry(text, Optional.empty(), settled, DeliveryResult.Retry.Cause.SERVICE);
    }

    /** Whether the result for an address is 450, 451 or 452, as of a mailbox that is full or busy, or of greylisting. */
    static boolean isAboutMailbox(DeliveryResult result) {
        return result instanceof DeliveryResult.Retry && result.text().matches("45[012]\\b.*");
    }

    private static List<String> addresses(Map<String, DeliveryResult> results, Class<? extends DeliveryResult> kind) {
        return results.keySet().stream()
                .filter(address -> kind.isInstance(results.get(address)))
                .toList();
    }

    private static void store(Map<String, String> settled, String name, List<String> addresses) {
        if (!addresses.isEmpty()) {
            settled.put(name, String.join(" ", addresses));
        }
    }

    private String text(Map<String, DeliveryResult> results) {
        List<String> parts = new ArrayList<>();
        if (!accepted.isEmpty()) {
            parts.add("accepted for " + named(accepted));
        }
        if (!refused.isEmpty()) {
            parts.add("refused for " + named(refused));
        }
        results.forEach((address, result) -> {
            if (!(result instanceof DeliveryResult.Delivered)) {
                parts.add(address + ": " + result.text());
            }
        });
        return String.join("; ", parts);
    }

    private static String named(Set<String> addresses) {
        String names = String.join(" ", addresses);
        return names.length() <= NAMED ? names : addresses.size() + " addresses";
    }
}
