package io.tocsin.api;

/**
 * The state of this member for {@code /-/ready} and {@code /-/healthy}.
 *
 * @param joined whether it has joined its cluster
 * @param store whether the store answers
 * @param rules whether the rules are loaded
 * @param restored whether it has ended the restores that its start began. Clusters that it takes over later do not count, as a load
 *     balancer would otherwise drop all survivors of a failure at once
 * @param restartReason why the process should be restarted; null if it should not
 * @param restoring how many monitored clusters of this member are not evaluated yet, as it claims or restores them
 */
public record Readiness(
        boolean joined, boolean store, boolean rules, boolean restored, String restartReason, int restoring) {

    /** Whether the member can do its work now, for the clusters that it evaluates already. */
    public boolean ready() {
        return joined && store && rules && restored && healthy();
    }

    /** Whether the process can recover without a restart. */
    public boolean healthy() {
        return restartReason == null;
    }
}
