package io.tocsin.monitor.pages;

import io.tocsin.bus.Failure;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Limit;
import io.tocsin.model.PageAlert;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.registry.AlertFollower;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.monitor.settle.SettleLoop;
import io.tocsin.oncall.DefaultRoute;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Opens an alert for each page of a colleague. As with the alert of a webhook, its finding rests on no rule or reading, and is restored
 * from the stored alert. Only a person's resolution removes it.
 */
public final class ColleaguePages implements AlertFollower {
    @Limit("unanswered pages of one colleague")
    private static final int MOST_UNANSWERED = 10;

    /** Without accounts, a script can give any number of names. */
    @Limit("open pages of all colleagues")
    private static final int MOST_OPEN = 1000;

    private final Set<AlertKey> open = new LinkedHashSet<>();
    private final AlertRegistry alerts;
    private final AlertEvidence evidence;
    private final SettleLoop settleLoop;
    private final Supplier<Recipients> recipients;

    /** For one cluster. Add it to the followers of the registry. */
    public ColleaguePages(
            AlertRegistry alerts, AlertEvidence evidence, SettleLoop settleLoop, Supplier<Recipients> recipients) {
        this.alerts = alerts;
        this.evidence = evidence;
        this.settleLoop = settleLoop;
        this.recipients = recipients;
    }

    /** Gives the stored pages their findings again. */
    public void restore(List<StoredAlert> stored) {
        stored.stream()
                .map(StoredAlert::alert)
                .filter(PageAlert::is)
                .forEach(page ->
                        assume(page.key(), PageAlert.target(page), PageAlert.text(page), PageAlert.author(page)));
    }

    /** Opens the alert of a page, or finds the one that it repeats. The result is described at {@link Command.Page}. */
    public CommandResult take(Command.Page page, Instant now) {
        Set<String> names = names();
        if (!names.contains(page.to())) {
            return unknown(page.to(), names);
        }
        AlertKey key = new AlertKey(page.cluster(), PageAlert.TYPE, page.to() + "/" + page.requestId());
        if (alerts.life(key) != null) {
            // the router has sent the same request again, as the owner has changed
            return accepted(alerts.life(key).alert(), false, now);
        }
        List<Alert> unanswered = unansweredOf(page.by());
        for (Alert earlier : unanswered) {
            if (PageAlert.target(earlier).equals(page.to())
                    && PageAlert.text(earlier).equals(page.message())) {
                return accepted(earlier, true, now);
            }
        }
        if (unanswered.size() >= MOST_UNANSWERED) {
            return refused(page.by() + " has " + unanswered.size() + " unanswered pages");
        }
        if (open.size() >= MOST_OPEN) {
            return refused(open.size() + " pages are open");
        }
        assume(key, page.to(), page.message(), page.by());
        settleLoop.settle(TransitionCause.COMMAND, now);
        return accepted(alerts.life(key).alert(), false, now);
    }

    private void assume(AlertKey key, String target, String text, String author) {
        open.add(key);
        evidence.assume(new ActiveFinding(
                PageAlert.finding(key.subject(), target, text, author), PageAlert.RULE, List.of(), 0));
    }

    /** The rotas and people. A site that keeps its rota at another service has a receiver in the place of the default one. */
    private Set<String> names() {
        Recipients known = recipients.get();
        Set<String> names = new LinkedHashSet<>(known.schedules().keySet());
        if (known.knows(DefaultRoute.ROTA)) {
            names.add(DefaultRoute.ROTA);
        }
        names.addAll(known.people());
        return names;
    }

    /** A silence is a response too, and must not swallow the next page with the same text. */
    private List<Alert> unansweredOf(String author) {
        return open.stream()
                .map(alerts::life)
                .filter(Objects::nonNull)
                .map(StoredAlert::alert)
                .filter(page ->
                        PageAlert.author(page).equals(author) && !page.acknowledged() && page.suppression() == null)
                .toList();
    }

    private static CommandResult unknown(String name, Set<String> names) {
        String hint = names.isEmpty()
                ? "; none is configured, see ./tocsin help guides/on-call"
                : DidYouMean.hintWithAll(name, names);
        return new CommandResult(
                null,
                null,
                Failure.NOT_FOUND,
                "nobody was paged: there is no rota or person " + Text.quoted(name, 80) + hint);
    }

    private static CommandResult refused(String reached) {
        return CommandResult.refused(
                "nobody was paged: " + reached + ", which is the limit; resolve one of them first");
    }

    private CommandResult accepted(Alert page, boolean repeated, Instant now) {
        Recipients known = recipients.get();
        String to = PageAlert.target(page);
        String person = known.person(to, Severity.CRITICAL, now);
        boolean reachable = known.leadsToReceiver(to, now) && known.works(to);
        JsonObject answer = new JsonObject()
                .put("alert_id", page.id())
                .put("repeated", repeated)
                .put("to", to)
                .put("person", person)
                .put("away", person != null && known.timeOff().isAway(person, now))
                .put("unreachable", reachable ? null : whyUnreachable(to, now));
        return new CommandResult(page, answer, 0, null);
    }

    private String whyUnreachable(String to, Instant now) {
        Recipients known = recipients.get();
        List<String> failing = known.unreachable(to, now);
        if (!failing.isEmpty()) {
            return failing.stream().map(known::whyUnreachable).collect(Collectors.joining("; "));
        }
        return known.schedules().containsKey(to)
                ? "no one is on call in " + to
                : to + " has no contact method that works";
    }

    @Override
    public StoredAlert ending(StoredAlert life, Instant now) {
        AlertKey key = life.alert().key();
        if (open.remove(key)) {
            evidence.report(key.alertType(), key.subject(), null);
        }
        return life;
    }
}
