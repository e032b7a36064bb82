package io.tocsin.monitor.responses;

import io.tocsin.evaluate.SessionView;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.PageAlert;
import io.tocsin.monitor.escalation.AnswerSource;
import io.tocsin.monitor.evidence.InternalFindings;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.teams.TeamResponses;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.AccountScope;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.StoredAlert;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds all that a command would touch, and refuses it unless the scope of its account allows each. The owner of the cluster does this
 * in the step that carries the command out, so no label can change in between. A refusal is an {@link AccountScope.Refused}.
 */
public record ScopeCheck(
        String cluster,
        SessionView session,
        AlertRegistry alerts,
        TeamResponses teamResponses,
        Acknowledgements acknowledgements) {
    /** The same scope, which also looks at each node of an alert about several. */
    public AccountScope knowingNodes(AccountScope scope) {
        return scope.withNodes(alert -> session.nodesOf(alert).stream()
                .map(node -> labels(node).toList())
                .toList());
    }

    /** Checks a command about nodes. Any other kind of command without an alert is refused. */
    public void onCluster(Command command, AccountScope scope) {
        if (!scope.isLimited()) {
            return;
        }
        if (command instanceof Command.Forget forget) {
            requireWholeNode(forget.node(), scope);
        } else if (command instanceof Command.HandsOffNode off) {
            requireWholeNode(off.node(), scope);
        } else {
            throw scope.refusal("this command");
        }
    }

    /**
     * Whether an alert is a page that an account with matchers has sent or was paged by, so that its matchers do not count. As in a
     * rota, the person must have exactly the name of the account.
     */
    static boolean isPartyToPage(StoredAlert life, AccountScope scope, Recipients recipients) {
        if (!scope.isLimited() || !PageAlert.is(life.alert())) {
            return false;
        }
        String account = scope.account();
        return account.equals(PageAlert.author(life.alert()))
                || recipients.people().contains(account)
                        && (account.equals(PageAlert.target(life.alert()))
                                || recipients.tried(account).stream()
                                        .anyMatch(contact ->
                                                life.tracking().heard().contains(contact.receiver())));
    }

    /** Checks a command about an alert. An affected team may respond to a cause, as long as that changes only its own part. */
    void onAlert(StoredAlert life, Command command, String by, AnswerSource source) {
        AccountScope scope = source.scope();
        Alert alert = life.alert();
        if (!scope.isLimited()) {
            return;
        }
        if (alert.alertType().equals(InternalFindings.RECOVERY_OFF)) {
            // it has no labels, and whoever may stop the recovery actions of a node may allow them again
            requireWholeNode(alert.node(), scope);
            return;
        }
        boolean responds = command instanceof Command.Acknowledge
                || command instanceof Command.Withdraw
                || command instanceof Command.NextPerson;
        List<AffectedTeam> teams = responds ? acknowledgements.teamsOf(life, by, source, null) : List.of();
        if (teams.isEmpty() && !scope.allows(alert)) {
            throw scope.refusal(alert);
        }
        if (command instanceof Command.Withdraw withdraw) {
            requireHolders(life, acknowledgements.withdrawnBy(life, by, withdraw.givenBy(), source), scope);
        } else if (command instanceof Command.NextPerson
                || command instanceof Command.Acknowledge ack && ack.setsDuration()) {
            requireHolders(life, Acknowledgements.standing(alert, teams), scope);
        }
    }

    /** An acknowledgement that is ended or changed may also stand for other alerts and teams. */
    private void requireHolders(StoredAlert life, Set<Ack> acks, AccountScope scope) {
        for (String id : acknowledgements.sharingMessages(life)) {
            StoredAlert sharing = alerts.life(id);
            if (acknowledgements.hasOneOf(id, acks) && !scope.allows(sharing.alert())) {
                throw scope.refusal(sharing.alert());
            }
            List<AffectedTeam> others = sharing.tracking().affected().stream()
                    .filter(team -> team.running() && team.hasOwnAck() && acks.contains(team.ack()))
                    .filter(team -> !teamResponses.isAllowed(sharing, team, scope))
                    .toList();
            if (!others.isEmpty()) {
                throw scope.refusal("the acknowledgement for " + String.join(", ", AffectedTeam.names(others)));
            }
        }
    }

    /** Every source of a node and each of its alerts must match. A node without labels, as one of Prometheus, goes by its alerts. */
    private void requireWholeNode(String node, AccountScope scope) {
        List<Alert> open = alerts.openLives().stream()
                .map(StoredAlert::alert)
                .filter(alert -> node.equals(alert.node()) && !InternalFindings.isInternal(alert))
                .toList();
        boolean goesByAlerts = !open.isEmpty() && labelSets(node).stream().allMatch(Map::isEmpty);
        if (!goesByAlerts && !labels(node).allMatch(scope::allows)) {
            throw scope.refusal((labels(node).anyMatch(scope::allows) ? "a part of node " : "node ") + node);
        }
        for (Alert alert : open) {
            if (!scope.allowsWhole(alert)) {
                throw scope.refusal(alert);
            }
        }
    }

    /** The labels of a node as matchers see them, once for each of its sources that disagree. */
    private Stream<Map<String, String>> labels(String node) {
        return labelSets(node).stream().map(set -> {
            Map<String, String> all = new HashMap<>(Map.of("cluster", cluster, "node", node));
            all.putAll(set);
            return all;
        });
    }

    private List<Map<String, String>> labelSets(String node) {
        List<Map<String, String>> known = session.sources().labels().of(node);
        return known == null || known.isEmpty() ? List.of(Map.of()) : known;
    }
}
