package io.tocsin.monitor.plan;

import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.LastNotification;
import io.tocsin.tracking.StoredAlert;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds the receivers that are owed a page, by comparing each route that waits for a response with its {@linkplain LastNotification last words}. It
 * does not matter how the two have come to differ. For example, a warning becomes critical outside the hours of its row, and in the morning
 * the last word to that row is still the warning. The first row that fits a receiver applies:
 *
 * <pre>
 * the receiver                                                       is owed
 * -----------------------------------------------------------------  -------------------------------------
 * has last heard that the alert fires, at this severity or higher    nothing
 * belongs to a rota that has last heard so, before a hand-over       nothing
 * does not know the alert                                            a page
 * knows an alert whose readings are normal at present                nothing until the next bad one
 * is a pager that only backs up the teams of a shared cause          nothing, as the next level calls it
 * is a channel whose team has acknowledged something more severe     nothing
 * is any other one                                                   a page
 * </pre>
 *
 * The names in steps are called by their steps. They count here only when a route goes on with an escalation that was interrupted.
 */
public final class DuePages {
    private final Notices notices;
    private final StoredAlert life;
    private final AlertChange change;
    private final Predicate<StoredAlert> isLeftToTeams;

    /** Each with the route that owes it the page. The own route comes first, and then the most severe team. */
    final Map<String, Audience> receivers = new TreeMap<>();

    /**
     * Decides for one alert.
     *
     * @param isLeftToTeams whether a cause belongs to nobody, and its affected teams are paged for all of it
     */
    public DuePages(Notices notices, Predicate<StoredAlert> isLeftToTeams) {
        this.notices = notices;
        this.life = notices.life;
        this.change = notices.change;
        this.isLeftToTeams = isLeftToTeams;
        if (life.alert().state() != AlertState.FIRING || !life.phase().mayNotify()) {
            return;
        }
        Audience own = notices.audiences.own();
        if (!life.alert().escalationPaused() && life.phase() != AlertPhase.FLAPPING_NORMAL) {
            boolean goesOn = notices.hasResumed && change.skippedBy == null
                    || change.event(own, RouteEvent.Kind.RESUMED) != null && !isLeftToTeams.test(life);
            compare(goesOn ? own : own.named(notices.routes), false);
        }
        for (Audience team : notices.audiences.teams()) {
            if (team.team().waitsForAnswer()) {
                boolean isNew = change.event(team, RouteEvent.Kind.AFFECTED) != null;
                compare(isNew ? team : team.named(team.team().route().receivers()), isNew);
            }
        }
    }

    /** Whether an alert can owe a page to a receiver that knows it. Most cannot, and this costs little to find out. */
    public static boolean concern(StoredAlert life) {
        if (life.alert().state() == AlertState.FIRING && life.phase().mayNotify()) {
            for (LastNotification word : life.tracking().paging().lastWords().values()) {
                if (!word.rings(life.alert().severity())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** One line for the history, if the alert needs a new revision to page receivers that know it; otherwise null. */
    public String news() {
        List<String> again = receivers.keySet().stream()
                .filter(one -> notices.lastWord(one) != null)
                .toList();
        return again.isEmpty() ? null : "the last notification is out of date for " + String.join(", ", again);
    }

    private void compare(Audience route, boolean isNewTeam) {
        // whoever is on call by now hears of a release, and of new critical consequences
        boolean isNews = change.released != null || isNewTeam && route.severity() == Severity.CRITICAL;
        Audience untold = isNews
                ? route
                : route.named(route.names().stream()
                        .filter(name -> !isToldRota(name, route))
                        .toList());
        for (String receiver : untold.receivers()) {
            LastNotification word = notices.lastWord(receiver);
            boolean isDue = word == null
                    || !word.rings(route.severity())
                            && change.hasRevision
                            && (isNewTeam || life.phase() != AlertPhase.RECOVERING)
                            && !(word.isTaken() && change.released == null && staysTaken(receiver, route, isNewTeam));
            if (isDue) {
                receivers.putIfAbsent(receiver, untold);
            }
        }
    }

    /** A rota counts as told while the person who was notified for it does, so that a hand-over alone notifies nobody. */
    private boolean isToldRota(String name, Audience route) {
        if (!life.tracking().heard().contains(name) || !notices.recipients.isOnCall(name)) {
            return false;
        }
        String person = life.tracking().paging().people().get(name);
        Audience methods = route.named(person == null ? name : person);
        if (person != null && wasHandedOverBeforeTheRise(name, methods)) {
            return false;
        }
        Predicate<String> rings =
                one -> notices.lastWord(one) != null && notices.lastWord(one).rings(route.severity());
        // a team with lesser consequences gets a critical cause without the contact methods that say "if critical"
        Predicate<String> isNeeded = one -> notices.lastWord(one) != null
                || !life.tracking().affected().isEmpty()
                        && !methods.ofWarning().receivers().contains(one);
        return methods.receivers().stream().filter(isNeeded).allMatch(rings)
                && (person != null
                        || notices.audiences.receiversSoFar(methods).stream().anyMatch(rings));
    }

    /** Whoever was on call for the warning may have heard of its rise for another reason, but no longer for that rota. */
    private boolean wasHandedOverBeforeTheRise(String rota, Audience former) {
        if (!life.severeSince().isAfter(life.alert().firedAt())) {
            return false;
        }
        Set<String> present =
                notices.recipients.of(life.alert(), List.of(rota), notices.now).keySet();
        return Collections.disjoint(present, former.receivers())
                && present.equals(notices.recipients
                        .of(life.alert(), List.of(rota), life.severeSince())
                        .keySet());
    }

    private boolean staysTaken(String receiver, Audience route, boolean isNewTeam) {
        boolean pages = notices.kinds.pages(receiver, notices.recipients);
        if (route.team() == null) {
            // a pager that takes over from a row is more than a backup, as the people of that row are no longer called
            return pages
                    && isLeftToTeams.test(life)
                    && life.tracking().schedule().left().isEmpty();
        }
        if (isNewTeam ? pages : notices.kinds.expectsAnswer(receiver, notices.recipients)) {
            return false;
        }
        return !isNewTeam && life.alert().escalationPaused()
                || notices.audiences.teams().stream()
                        .anyMatch(other -> other.team().hasOwnAck()
                                && other.severity().compareTo(route.severity()) > 0
                                && other.team().route().names().contains(receiver));
    }
}
