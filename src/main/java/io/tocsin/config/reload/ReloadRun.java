package io.tocsin.config.reload;

import io.tocsin.api.RuleReloads;
import io.tocsin.config.reload.ReloadAttempt.Outcome;
import io.tocsin.config.reload.ReloadAttempt.Trigger;
import io.tocsin.config.share.RuleMerge.Mode;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One reload: reads some parts, has them {@linkplain ReloadDecision judged}, and puts in force what may go. The configuration goes
 * first, so that its dispatchers run before a rule routes to them, but monitors take both in one step.
 */
final class ReloadRun {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadRun.class);

    private final RuleReloader rules;
    private final ConfigReloader config;
    private final WorkerExecutor worker;
    private final Trigger trigger;
    private final boolean force;
    private final Map<Part, Long> versions = new EnumMap<>(Part.class);

    /** Null if the rules are not read, as is the next for the configuration. */
    private PreparedRuleSet prepared;

    private Mode mode;
    private boolean readFolder = true;
    private ConfigReloader.Read read;
    private ReloadDecision decision;
    private ConfigAttempt ofConfig;

    /** Null unless other rules or receivers go into force. */
    private PagingChange paging;

    private Runnable releaseReceivers = () -> {};

    ReloadRun(RuleReloader rules, ConfigReloader config, WorkerExecutor worker, Trigger trigger, boolean force) {
        this.rules = rules;
        this.config = config;
        this.worker = worker;
        this.trigger = trigger;
        this.force = force;
        this.mode = force ? Mode.FORCED : Mode.CHANGED;
    }

    /** Takes the whole folder as an edit, whatever other members have changed. */
    ReloadRun withAllFiles() {
        mode = Mode.ALL;
        return this;
    }

    /** Makes the next step of the sharing, and leaves the folder unread. */
    ReloadRun withoutFolder() {
        readFolder = false;
        return this;
    }

    /** Reads and checks parts. Completes with the versions that the files of both have afterwards. */
    Future<Map<Part, Long>> read(Set<Part> parts) {
        return worker.executeBlocking(() -> {
            if (rules.shared() != null && readFolder && parts.contains(Part.CONFIGURATION)) {
                rules.shared().sharing().on(new SharingEvent.Reconfigured());
            }
            if (parts.contains(Part.RULES)) {
                versions.put(Part.RULES, rules.watcher().version());
                prepared = rules.read(readFolder, mode, force);
            }
            // last, as the rules take long
            if (parts.contains(Part.CONFIGURATION)) {
                versions.put(Part.CONFIGURATION, config.watcher().version());
                read = config.read();
            }
            return presentVersions(rules, config);
        });
    }

    /** Looks at the files of both parts. Blocks. */
    static Map<Part, Long> presentVersions(RuleReloader rules, ConfigReloader config) {
        return Map.of(
                Part.RULES,
                rules.watcher().version(),
                Part.CONFIGURATION,
                config.watcher().version());
    }

    /** The version that each part had when it was read. */
    Map<Part, Long> versions() {
        return versions;
    }

    /**
     * Puts parts in force unless they are refused or held back, and reports the results. Other parts that were read are dropped.
     *
     * @param repeated the parts that are unchanged since their last attempt, so that the same result is no news
     * @return the response of {@code POST /-/reload}; null without the rules
     */
    Future<RuleReloads.Result> finish(Set<Part> parts, Set<Part> repeated) {
        return worker.executeBlocking(() -> {
                    keepOnly(parts);
                    try {
                        judgeAndConfigure();
                    } catch (RuntimeException | Error unexpected) {
                        keepOnly(Set.of());
                        throw unexpected;
                    }
                    if (prepared != null && rules.shared() != null) {
                        rules.shared().ended(prepared);
                    }
                    return prepared;
                })
                .compose(ready -> ready == null ? Future.succeededFuture() : rules.putInForce(trigger, ready, worker))
                .andThen(any -> releaseReceivers.run())
                .compose(ofRules -> {
                    RuleReloads.Result result = report(ofRules, repeated);
                    return ofRules == null || ofRules.outcome() != Outcome.TAKEN
                            ? Future.succeededFuture(result)
                            : rules.unseenInputs()
                                    .ofEdit(ofRules)
                                    .onSuccess(lines -> result.document().put("unseen_inputs", new JsonArray(lines)))
                                    .map(result);
                });
    }

    private void keepOnly(Set<Part> parts) {
        if (!parts.contains(Part.RULES) && prepared != null) {
            prepared.discard();
            prepared = null;
            if (rules.shared() != null) {
                rules.shared().sharing().on(new SharingEvent.Dropped(readFolder));
            }
        }
        read = parts.contains(Part.CONFIGURATION) ? read : null;
    }

    /** If one part fails on its way into force, the other is judged again without it. Blocks. */
    private void judgeAndConfigure() {
        Function<RuleSet, PagingChange> comparison = config.pagingSince(rules.inForce());
        judge();
        if (takesRules()) {
            prepared = rules.store(
                    prepared,
                    force,
                    () -> config.knownNames(decision.against(Part.CONFIGURATION) == null ? read : null));
            if (prepared.rules() == null) {
                judge();
            }
        }
        if (read != null) {
            if (takesRules() && editedRules() != rules.inForce()) {
                releaseReceivers = config.holdReceivers(rules.inForce());
            }
            ofConfig = config.putInForce(trigger, read, force, decision.against(Part.CONFIGURATION));
            if (ofConfig.outcome() == Outcome.FAILED) {
                read = null;
                judge();
            }
        }
        if (decision.heldBack().contains(Part.RULES)) {
            prepared = prepared.heldBack(decision.objection());
        }
        paging = comparison.apply(takesRules() ? editedRules() : rules.inForce());
    }

    private void judge() {
        boolean forcedElsewhere = rules.shared() != null
                && editedRules() != rules.inForce()
                && rules.shared().wasForced();
        decision = config.judge(rules.inForce(), editedRules(), read, force || forcedElsewhere);
    }

    private boolean takesRules() {
        return prepared != null
                && prepared.rules() != null
                && !decision.heldBack().contains(Part.RULES);
    }

    /** The rules in force, unless others without errors were read. */
    private RuleSet editedRules() {
        RuleSet inForce = rules.inForce();
        RuleSet next = prepared == null ? null : prepared.rules();
        return next == null || next.hash().equals(inForce.hash()) ? inForce : next;
    }

    private RuleReloads.Result report(ReloadAttempt ofRules, Set<Part> repeated) {
        JsonObject document = ofRules == null ? null : rules.report(ofRules, repeated.contains(Part.RULES));
        if (ofConfig != null) {
            config.report(ofConfig, repeated.contains(Part.CONFIGURATION));
        }
        decision.warnings().forEach(warning -> LOG.warn(LogFamily.ACTION, "⚠️ {}", warning));
        if (paging != null) {
            paging.log();
        }
        if (document == null) {
            return null;
        }
        if (paging != null) {
            document.put("paging", paging.json());
        }
        document.put("routing_warnings", new JsonArray(decision.warnings()));
        if (ofConfig == null) {
            return new RuleReloads.Result(ofRules.outcome().status, document);
        }
        return new RuleReloads.Result(
                Math.max(ofRules.outcome().status, ofConfig.outcome().status),
                document.put("configuration", ofConfig.json()).put("exporter_problems", ofConfig.exporterProblems()));
    }
}
