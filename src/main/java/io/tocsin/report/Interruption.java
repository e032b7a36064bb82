package io.tocsin.report;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One time that a person was woken. A push, an SMS two minutes later and then a call are three pages, and one interruption.
 *
 * @param pages the first page, and those that the same person got within {@link #LASTS} of it
 */
record Interruption(List<Page> pages) {
    private static final Duration LASTS = Duration.ofMinutes(30);

    /** Decides whether the interruption was at night or at the weekend. */
    Page first() {
        return pages.get(0);
    }

    /** The ids of the alerts that it was about, the first page's first. */
    List<String> alertIds() {
        return pages.stream()
                .flatMap(page -> page.message().alertIds().stream())
                .distinct()
                .toList();
    }

    /** The interruptions of people and of services that keep incidents; both lists have the newest first. */
    static List<Interruption> of(List<Page> messages) {
        List<Interruption> all = new ArrayList<>();
        Map<String, Interruption> latest = new HashMap<>();
        for (int i = messages.size() - 1; i >= 0; i--) {
            Page page = messages.get(i);
            if (!page.woke()) {
                continue;
            }
            Interruption running = latest.get(page.addressee());
            if (running == null
                    || !page.message()
                            .at()
                            .isBefore(running.first().message().at().plus(LASTS))) {
                running = new Interruption(new ArrayList<>(2));
                latest.put(page.addressee(), running);
                all.add(running);
            }
            running.pages.add(page);
        }
        Collections.reverse(all);
        return all;
    }
}
