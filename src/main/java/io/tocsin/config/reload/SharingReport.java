package io.tocsin.config.reload;

import io.tocsin.config.share.FolderOrigin;
import io.tocsin.config.share.RuleLedger;
import io.tocsin.config.share.RuleLedger.Folder;
import io.tocsin.config.share.RuleLedger.Revision;
import io.tocsin.config.share.RuleMerge;
import io.tocsin.config.share.RuleMerge.Mode;
import io.tocsin.config.share.RuleTree;
import io.tocsin.model.Text;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Words a state of the sharing for the log, the API and the alert. Each text is one line, and null if it does not apply. */
record SharingReport(SharingState state) {
    /** How long a deploy may take to reach all members before what it leaves open raises an alert. */
    private static final Duration ALERT_AFTER = Duration.ofMinutes(2);

    private static final String PULL_OR_FORCE =
            "\"tocsin rules pull\" takes the shared version and keeps a copy of yours, and"
                    + " \"tocsin reload --force\" activates yours";

    private static final String PULL_OR_PUSH =
            "\"tocsin rules pull\" updates the files, and \"tocsin rules push\" activates them";

    /** Why the edit of a merge is refused. */
    static String refusal(RuleMerge merge, FolderOrigin origin, SharingView.Members members) {
        if (merge.edited().isEmpty()
                && merge.conflicts().isEmpty()
                && merge.heldBack().isEmpty()) {
            return null;
        }
        if (members.nameIsTaken()) {
            return "two members are named " + Text.clean(members.self()) + ", so their files cannot be told apart;"
                    + " give the one that you added last its own collect.host.node, and restart it";
        }
        if (!merge.heldBack().isEmpty()) {
            return "this member "
                    + (origin == FolderOrigin.RESTORED ? "was restored from a backup" : "has a new data folder")
                    + ", and its files would delete or revert " + listed(merge.heldBack())
                    + ", so it follows the shared rules; " + PULL_OR_PUSH;
        }
        List<String> conflicts = merge.conflicts().entrySet().stream()
                .map(one -> one.getKey() + " was also changed on " + one.getValue())
                .toList();
        return conflicts.isEmpty() ? null : listed(conflicts) + "; " + PULL_OR_FORCE;
    }

    /** Why the folder's edit is refused. */
    String refused() {
        return state.edit().phase() instanceof LocalEdit.Refused refused ? refused.reason() : null;
    }

    /** What the latest edit waits for. */
    String waiting() {
        return state.edit().hold() == null || view().waits()
                ? state.checks().text()
                : UpgradeHold.text(heldMerge().edited(), view().members().olderLanguage());
    }

    private RuleMerge heldMerge() {
        return state.merge(state.edit().hold().mode(view().ledger()));
    }

    /** The files that differ between the folder and the rules in force, and do not wait either. */
    private List<String> differences() {
        RuleTree files = state.edit().files();
        if (files == null || view().shared() == null) {
            return List.of();
        }
        RuleTree coming = state.edit().hold() == null
                ? view().shared().latest()
                : heldMerge().merged();
        return files.differences(state.running().files()).stream()
                .filter(files.differences(coming)::contains)
                .toList();
    }

    /** Which changed files are not in force, as they look like a late deploy. */
    private String leftOut() {
        List<String> differences = differences();
        if (differences.isEmpty()) {
            return null;
        }
        Folder folder = state.edit().isSettled() && view().known() != null
                ? view().known()
                : state.merge(Mode.CHANGED).folder();
        List<String> names =
                differences.stream().filter(folder.leftOut()::contains).toList();
        return names.isEmpty()
                ? null
                : "your change of " + listed(names)
                        + " is not active: another member has had this version and replaced it,"
                        + " so it looks like a late deploy; " + PULL_OR_FORCE;
    }

    /** Says that the members run rules which none of them has in its folder, although all folders are the same. */
    private String commonFolder() {
        Folder own = view().known();
        if (own == null
                || !state.edit().isSettled()
                || !view().members().roster().complete()
                || differences().isEmpty()) {
            return null;
        }
        boolean same = view().members().roster().present().stream()
                .map(view().ledger().folders()::get)
                .allMatch(other -> other != null && other.digest().equals(own.digest()));
        return same
                ? "all members have the same files, but the active rules differ from them: " + listed(differences())
                        + "; " + PULL_OR_PUSH
                : null;
    }

    /** What deserves an alert if it lasts. */
    String problem() {
        if (refused() != null) {
            return "changed rules are not active: " + refused();
        }
        if (state.edit().phase() instanceof LocalEdit.Outdated) {
            return "changed rules are not active: their last reload was interrupted; run \"tocsin reload\"";
        }
        if (state.lags()) {
            return "the shared rules are not active on this member: "
                    + Objects.requireNonNullElse(state.running().cannotFollow(), "see its log");
        }
        if (view().paused() != null && view().members().storeReachable()) {
            return "rules are not shared: " + view().paused();
        }
        if (RuleLedger.objects(state.checks().open().get(view().self()))) {
            return waiting();
        }
        String leftOut = leftOut();
        if (leftOut != null) {
            return leftOut;
        }
        // all members see this, and one alert is enough
        return view().self().equals(Collections.min(view().members().roster().ready())) ? commonFolder() : null;
    }

    /** The {@link #problem}, once it has lasted. */
    String alert() {
        Duration since = state.troubledSince();
        return since != null && view().members().uptime().minus(since).compareTo(ALERT_AFTER) >= 0 ? problem() : null;
    }

    /** The lines that the log gets when they begin to apply. */
    List<String> warnings() {
        List<String> differences = state.edit().isSettled() ? differences() : List.of();
        String differing = differences.isEmpty()
                ? null
                : "this member follows the shared rules, and its files differ from them: " + listed(differences) + "; "
                        + PULL_OR_PUSH;
        String unpublished = state.isUnpublished() && view().paused() != null
                ? "the edit applies on this member only, and is shared later: " + view().paused()
                : null;
        return Stream.of(
                        leftOut(),
                        differing,
                        commonFolder(),
                        unpublished,
                        state.checks().anyObjects() ? waiting() : null)
                .filter(Objects::nonNull)
                .toList();
    }

    /** What the response to a requested reload says of the sharing. */
    JsonObject afterReload() {
        return JsonObject.of(
                "differing_files", new JsonArray(differences()), "left_out", leftOut(), "paused", view().paused());
    }

    /** {@code sharing} in {@code GET /api/v1/rules}. */
    JsonObject status() {
        JsonObject json = JsonObject.of("member", view().self(), "paused", view().paused())
                .put("unpublished", state.isUnpublished())
                .put("refused", refused())
                .put("left_out", leftOut())
                .put("common_folder", commonFolder())
                .put("not_followed", state.lags() ? state.running().cannotFollow() : null)
                .put("waiting", waiting());
        if (view().shared() == null) {
            return json;
        }
        RuleTree files = state.edit().files();
        Revision inForce = view().ledger().inForce();
        Map<String, Folder> folders = view().ledger().folders();
        // a pull would undo an edit that awaits an upgrade, so its files are not named as out of date
        List<String> differing = files == null || state.edit().hold() != null
                ? differences()
                : files.differences(state.running().files());
        List<String> members = view().members().roster().ready().stream()
                .filter(name ->
                        folders.containsKey(name) && !folders.get(name).digest().equals(inForce.digest()))
                .toList();
        return json.put("revision", inForce.number())
                .put("edited_on", inForce.member())
                .put("edited_at", Instant.ofEpochMilli(inForce.atMillis()).toString())
                .put("differing_files", differing)
                .put("differing_members", members);
    }

    private SharingView view() {
        return state.view();
    }

    /** Some names in one line. */
    static String listed(List<String> names) {
        String more = names.size() > 5 ? " and " + (names.size() - 5) + " more" : "";
        return Text.clean(String.join(", ", names.subList(0, Math.min(5, names.size()))) + more);
    }
}
