package io.tocsin.api;

/**
 * The state of this member for {@code /-/ready} and {@code /-/healthy}.
 *
 * @param joined whether it has joined its cluster
 * @param store whether the store answers
 * @param rules whether the rules are loaded
 * @param restartReason why the process should be restarted; null if it should not
 * @param restoring how many monitored clusters of this member are not evaluated yet, as it claims or restores them
 */
public record Readiness(boolean joined, boolean store, boolean rules, String restartReason, int restoring) {

    /** Whether the member can do its work now, for the clusters that it evaluates already. */
    public boolean ready() {
        return joined && store && rules && healthy();
    }

    /** Whether the process can recover without a restart. */
    public boolean healthy() {
        return restartReason == null;
    }
}
