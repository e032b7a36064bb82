package io.tocsin.api.answer;

import io.tocsin.display.EffectsText;
import io.tocsin.model.Alert;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Limit;
import io.tocsin.silence.AccountScope;
import io.tocsin.store.History;
import io.tocsin.tracking.ShownAlert;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * The alerts that probably have the same fault as one, and which of them its acknowledgement would cover. The owner of the cluster decides
 * that when the acknowledgement arrives. This is a forecast from what is stored, and in doubt it promises less.
 *
 * @param alert the one that was asked about
 * @param leader the alert that pages in its place; null if there is none, or that is no longer stored
 * @param followers the open alerts for which it pages; those that users feel, such as a site, come first
 */
public record AlertGroup(Alert alert, Alert leader, List<Follower> followers) {
    @Limit("grouped alerts that are listed with the alert that pages for them")
    private static final int MOST_FOLLOWERS = 1000;

    /**
     * An alert for which another one pages.
     *
     * @param text what it says to a reader of that other one, such as {@code shop fails}
     * @param covered whether it is firing, and would be acknowledged with that other one
     */
    public record Follower(Alert alert, String text, boolean covered) {}

    /**
     * Reads the group of an alert. Blocks.
     *
     * @param receiver the one in whose message the person responds; null for the web UI and the API
     * @param scope what that person's account may change
     */
    public static AlertGroup read(History history, StoredAlert life, String receiver, AccountScope scope, Instant now) {
        Alert alert = life.alert();
        Alert leader = life.link().follows()
                ? history.life(life.link().leaderId()).map(StoredAlert::alert).orElse(null)
                : null;
        // an acknowledgement may hold for one affected team alone, and then covers nothing
        boolean holdsForAll = life.tracking().affected().isEmpty();
        boolean mayCover = alert.open() && !alert.acknowledged() && holdsForAll;
        Set<ShownAlert> named = life.tracking().group().mentions().shown(receiver, now);
        List<Follower> followers = history.followers(alert, MOST_FOLLOWERS).stream()
                .sorted(Comparator.comparing((StoredAlert one) -> !EffectsText.isAboutAProbe(one.alert()))
                        .thenComparing(StoredAlert.OLDEST_FIRST))
                .map(one -> new Follower(
                        one.alert(),
                        EffectsText.of(one.alert(), alert),
                        mayCover && wouldBeCovered(one, named, receiver) && scope.allows(one.alert())))
                .toList();
        return new AlertGroup(alert, leader, followers);
    }

    /** One that escalates by itself has steps that its leader lacks, so it needs an acknowledgement of its own. */
    private static boolean wouldBeCovered(StoredAlert follower, Set<ShownAlert> named, String receiver) {
        boolean wasShown = ShownAlert.of(follower.alert()).orWorse().anyMatch(named::contains)
                || receiver == null && hadOwnMessage(follower);
        return wasShown
                && !follower.alert().acknowledged()
                && follower.tracking().group().paused();
    }

    private static boolean hadOwnMessage(StoredAlert follower) {
        Instant since = follower.severeSince().truncatedTo(ChronoUnit.MICROS);
        return follower.tracking().group().mentions().messages().values().stream()
                .anyMatch(at -> !at.isBefore(since));
    }

    /** What the followers say that an acknowledgement would cover. */
    List<String> covered() {
        return followers.stream().filter(Follower::covered).map(Follower::text).toList();
    }

    /** What the followers say that would still need an acknowledgement afterwards. */
    List<String> leftOut() {
        return followers.stream()
                .filter(one -> !one.covered && !one.alert.acknowledged())
                .map(Follower::text)
                .toList();
    }

    /** As the API returns it. */
    public JsonObject json() {
        GroupLink link = GroupLink.of(alert);
        JsonArray listed = new JsonArray();
        followers.forEach(one -> listed.add(member(one.alert, one.text).put("covered", one.covered)));
        return new JsonObject()
                .put(
                        "likely_cause",
                        link.causeId() == null ? null : JsonObject.of("id", link.causeId(), "text", link.cause()))
                .put("leader", leader == null ? null : member(leader, EffectsText.of(leader, alert)))
                .put("followers", listed);
    }

    private static JsonObject member(Alert one, String text) {
        return JsonObject.of("id", one.id(), "text", text, "state", one.state().wire());
    }
}
