package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.AlertFacts.Certainty;
import io.tocsin.monitor.paging.AlertFacts.State;
import io.tocsin.monitor.paging.Judges.Promise;
import io.tocsin.monitor.paging.Transcript.Pair;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Judges the loud messages by what each alert would have sent alone. Each such notification needs a page of its own, at most five minutes early.
 * And each page needs such a notification, or an alert that has lost the page which stood for it.
 */
final class Debts {
    /** What one alert owes to one name. */
    private static final class Account {
        boolean owed;

        /** Since when it has been owed while the alert failed; null if not yet. */
        Integer owedSince;

        /** {@link Rank#NONE} unless a page has paid. */
        Rank paidRank = Rank.NONE;

        int paidDue;

        /** The second of the last page that has paid. */
        int usedAt = -1;

        /** That page, if it has not named the alert. */
        Message lent;

        /** Whether the alert is a reason for a further page. */
        boolean justifies;

        void settle() {
            owed = false;
            owedSince = null;
        }

        void forget() {
            paidRank = Rank.NONE;
            lent = null;
        }
    }

    private final Transcript seen;
    private final BiConsumer<Promise, String> fail;
    private final Map<String, Stopwatches> watches = new HashMap<>();
    private final Map<String, Map<String, Account>> accounts = new HashMap<>();

    /** For each alert, when each name was last due. */
    final Map<String, Map<String, Integer>> dues = new HashMap<>();

    Debts(Transcript seen, BiConsumer<Promise, String> fail) {
        this.seen = seen;
        this.fail = fail;
    }

    boolean isOwed(Pair pair) {
        return account(pair.name(), pair.key()).owed;
    }

    boolean isPaid(Pair pair) {
        return account(pair.name(), pair.key()).paidRank != Rank.NONE;
    }

    /** Whether it is paid by a page that has not named the alert. */
    boolean isLent(Pair pair) {
        return account(pair.name(), pair.key()).lent != null;
    }

    private Account account(String name, String key) {
        return accounts(key).computeIfAbsent(name, _ -> new Account());
    }

    private Map<String, Account> accounts(String key) {
        return accounts.computeIfAbsent(key, _ -> new HashMap<>());
    }

    void judge() {
        Moment now = seen.now;
        for (String key : seen.alerts.keySet()) {
            Stopwatches alone = watches.computeIfAbsent(key, _ -> new Stopwatches());
            dues.put(key, alone.run(key, now, now.at() - seen.before.at()));
        }
        Set<String> settled = seen.settled();
        for (String key : seen.alerts.keySet()) {
            review(key, settled);
            if (now.asks(key)) {
                dues.get(key).forEach((name, due) -> charge(name, key, due));
            }
        }
        now.sent().stream().filter(Transcript::isLoud).forEach(this::justify);
    }

    private void review(String key, Set<String> settled) {
        Moment now = seen.now;
        boolean startsAnew = !now.isOpen(key) && seen.relatives(key).stream().noneMatch(now::isOpen)
                || now.covers().containsKey(key)
                || now.isOpen(key) && now.isMuted(key);
        accounts(key).forEach((name, account) -> {
            if (startsAnew) {
                account.forget();
            }
            if (!now.asks(key) || !dues.get(key).containsKey(name)) {
                account.settle();
            }
        });
        if (!now.isOpen(key)
                || seen.alerts.get(key).fired == now.at()
                || !Collections.disjoint(seen.relatives(key), settled)) {
            seen.loud.keySet().forEach(name -> account(name, key).justifies = true);
        }
    }

    private void charge(String name, String key, int ownDue) {
        Moment now = seen.now;
        Account account = account(name, key);
        boolean wasPaid = account.paidRank != Rank.NONE;
        boolean isFirst = account.paidRank.compareTo(now.rank(key)) < 0;
        account.usedAt = wasPaid && isFirst ? -1 : account.usedAt;
        if (isLeftOutByAResponse(name, key, account.lent)) {
            isFirst = true;
            account.forget();
        }
        int due = ownDue;
        if (wasPaid && leavesStepsToCause(key)) {
            account.justifies |= due > account.paidDue;
            due = account.paidDue;
            if (!isFirst) {
                account.settle();
            }
        }
        if (isFirst || due > account.paidDue) {
            account.justifies = true;
            account.owed = true;
            if (account.owedSince == null && now.fails(key)) {
                account.owedSince = now.at();
            }
        } else if (account.owedSince == null) {
            // the step came while the readings were normal, and its row no longer applies
            account.settle();
        }
        account.justifies |= SiteRow.keepsIncidents(name) && seen.noted.contains(key);
        if (account.owed) {
            pay(name, key, due, isFirst);
        }
        if (account.owed && now.fails(key) && !(now.at() < account.owedSince + 300 && mayWait(name, key, isFirst))) {
            fail.accept(Promise.NOTHING_IS_LATE, name + " is owed " + key + " since " + account.owedSince);
        }
    }

    private boolean isLeftOutByAResponse(String name, String key, Message lent) {
        return lent != null
                && !Collections.disjoint(seen.now.covers().keySet(), lent.page().own())
                && seen.loud(name).stream()
                        .filter(one -> one.at().isAfter(lent.at()) && Moment.second(one) < seen.now.at())
                        .noneMatch(one -> one.names().containsKey(key));
    }

    /** The steps of an older certain cause with the same rows stand for those of its consequence. */
    private boolean leavesStepsToCause(String key) {
        Moment now = seen.now;
        return now.causes(key, Certainty.CERTAIN).stream()
                .anyMatch(cause -> now.fails(cause)
                        && now.asks(cause)
                        && now.rank(cause).compareTo(now.rank(key)) >= 0
                        && watches.get(cause).age >= watches.get(key).age
                        && now.facts()
                                .get(cause)
                                .rows()
                                .containsAll(now.facts().get(key).rows()));
    }

    private void pay(String name, String key, int due, boolean isFirst) {
        Account account = account(name, key);
        Rank rank = seen.now.rank(key);
        int earliest = (due > 0 && !isFirst ? due : seen.now.at()) - 300;
        seen.loud(name).stream()
                .sorted(Comparator.comparing(page -> !seen.shows(page, key)))
                .filter(page -> Moment.second(page) > account.usedAt && !seen.words.containsKey(page.page()))
                .filter(page -> seen.kin(key).stream()
                        .anyMatch(
                                one -> page.names().getOrDefault(one, Rank.NONE).compareTo(rank) >= 0))
                .filter(page -> Moment.second(page) >= earliest || showsACertainCause(page, key, isFirst))
                .filter(page -> seen.shows(page, key)
                        || rank == Rank.WARNING
                        || !seen.now.causes(key, Certainty.WAVE).isEmpty())
                .findFirst()
                .ifPresent(page -> {
                    account.settle();
                    account.paidRank = rank;
                    account.paidDue = due;
                    account.usedAt = Moment.second(page);
                    account.lent = page.names().getOrDefault(key, Rank.NONE).compareTo(rank) < 0 ? page : null;
                });
    }

    private boolean showsACertainCause(Message page, String key, boolean isFirst) {
        return (isFirst || seen.alerts.get(key).opened > Moment.second(page))
                && seen.now.causes(key, Certainty.CERTAIN).stream()
                        .anyMatch(cause -> cause.equals(page.title())
                                || seen.shows(page, cause)
                                || account(page.page().receiver(), cause).usedAt == Moment.second(page));
    }

    /** The three waits. */
    private boolean mayWait(String name, String key, boolean isFirst) {
        Moment now = seen.now;
        Transcript.Times times = seen.alerts.get(key);
        int recovery = seen.relatives(key).stream()
                .mapToInt(one -> seen.alerts.get(one).recovery)
                .reduce(times.recovery, Math::max);
        boolean afterRepair = seen.relatives(key).stream().anyMatch(one -> {
            Integer stopped = seen.alerts.get(one).stopped;
            return !now.fails(one)
                    && stopped != null
                    && now.at() < Math.max(stopped, now.isOpen(one) ? times.began : 0) + recovery;
        });
        boolean forCause = now.at() < times.fired + (now.rank(key) == Rank.CRITICAL ? 30 : 300)
                && Stream.concat(Stream.of(key), now.causes(key, Certainty.LIKELY).stream())
                        .flatMap(one -> now.facts().get(one).links().stream())
                        .anyMatch(link -> now.is(link.cause(), State.PENDING));
        boolean forGroup = now.facts().get(key).group() != null
                && seen.loud(name).stream().anyMatch(page -> Moment.second(page) > now.at() - 30);
        return afterRepair || isFirst && (forCause || forGroup);
    }

    private void justify(Message page) {
        Moment now = seen.now;
        String name = page.page().receiver();
        if (page.page().own().stream()
                .noneMatch(key -> now.fails(key)
                        && now.asks(key)
                        && now.route(key).contains(name)
                        && account(name, key).justifies)) {
            fail.accept(Promise.NO_PAGE_IS_NEEDLESS, name + " is paged for " + page.names());
        }
        page.page().own().forEach(key -> account(name, key).justifies = false);
    }
}
