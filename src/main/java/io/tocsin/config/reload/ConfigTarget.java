package io.tocsin.config.reload;

import io.tocsin.config.Settings;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.monitor.simulate.CriticalRouting;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The running appliance, as a reload sees it. */
public interface ConfigTarget {
    /** The receivers of some settings, and the names that would lead to them. */
    CriticalRouting.Receivers receivers(Settings settings);

    /** Tries critical alerts as of now, also like those that are open. Blocks. */
    CriticalRouting criticalRouting();

    /** What the change from the settings in force leaves to people, a line each. */
    List<String> warnings(Settings next);

    /**
     * Has monitors keep their present receivers for as long as they run some rules, so that they take the next settings and the next
     * rules in one step. The returned action ends this.
     */
    Runnable holdReceivers(RuleSet rules);

    /** Puts settings in force; parts whose settings are the same are not touched. If the stage fails, the former ones stay in force. */
    CompletionStage<Void> apply(Settings next);

    /**
     * Raises the alert about the configuration, or ends it.
     *
     * @param problem null if there is none
     */
    void report(String problem);
}
