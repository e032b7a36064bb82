package io.tocsin.monitor.port;

/**
 * How lanes have changed their rules.
 *
 * @param clusters the clusters that continue under the new rules
 * @param failed the clusters whose monitor failed in the change; they are restored from the store under the new rules
 * @param pauseMillis the longest time for which a cluster was not evaluated
 */
public record RuleChange(int clusters, int failed, double pauseMillis) {
    /** The lanes got no rules, or did not answer. */
    public static final RuleChange NONE = new RuleChange(0, 0, 0);

    /** The change of these lanes and others together. */
    public RuleChange plus(RuleChange other) {
        return new RuleChange(
                clusters + other.clusters, failed + other.failed, Math.max(pauseMillis, other.pauseMillis));
    }
}
