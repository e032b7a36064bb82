package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.parse.SharedByText;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.kie.api.KieBase;

/**
 * Compiled DRL with the networks that were built from it. Rule sets that differ only in their tables share one, and its networks
 * are freed when the last of them has released it. Thread-safe.
 */
public final class CompiledRules {
    private static final SharedByText<CompiledRules> SHARED = new SharedByText<>();

    private final RuleCompiler.Result result;
    private final AtomicInteger users = new AtomicInteger(1);

    /** By the names of the rules that are excluded. */
    private final Map<Set<String>, KieBase> networks = new ConcurrentHashMap<>();

    private final Map<KieBase, AlphaFilter> alphaFilters = new ConcurrentHashMap<>();

    private CompiledRules(RuleCompiler.Result result) {
        this.result = result;
    }

    /**
     * Compiles DRL, unless the same texts are compiled and still in use. The caller must {@link #release} it once. Blocks.
     *
     * @param texts by file name
     */
    public static CompiledRules of(Map<String, String> texts) {
        return SHARED.find(texts)
                .filter(other -> other.users.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0)
                .orElseGet(() -> SHARED.add(texts, new CompiledRules(RuleCompiler.compile(texts))));
    }

    /** Compiles a few rules that are no folder of a site, so that no cache takes them for one. Blocks. */
    public static CompiledRules uncached(Map<String, String> texts) {
        return new CompiledRules(RuleCompiler.compileUncached(texts));
    }

    /** The module, or the errors of the compiler. Synchronize on this object while you read the module's rules. */
    public RuleCompiler.Result result() {
        return result;
    }

    /** The network without the rules of some names, which is built on the first call. */
    public KieBase network(Set<String> excluded) {
        return networks.computeIfAbsent(Set.copyOf(excluded), this::newNetwork);
    }

    /** The same for a single use, so it is not kept. */
    public synchronized KieBase newNetwork(Set<String> excluded) {
        return RuleBases.of(result, excluded);
    }

    /** The filter for the facts of the sessions of a network. */
    public AlphaFilter alphaFilter(KieBase network) {
        return alphaFilters.computeIfAbsent(network, AlphaFilter::new);
    }

    /** Ends one use. Close its sessions before. */
    public void release() {
        if (users.decrementAndGet() == 0) {
            SHARED.remove(this);
            networks.clear();
            alphaFilters.clear();
        }
    }
}
