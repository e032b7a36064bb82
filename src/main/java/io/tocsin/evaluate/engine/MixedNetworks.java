package io.tocsin.evaluate.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.drools.model.Model;
import org.kie.api.KieBase;

/**
 * Builds networks in which rules of a second module stand in for some of the first, without compiling. The networks are freed with this
 * object, and not with the modules. Thread-safe.
 */
public final class MixedNetworks {
    private final CompiledRules own;
    private final Set<String> removed;
    private final CompiledRules other;
    private final Set<String> added;
    private final Map<Set<String>, KieBase> networks = new ConcurrentHashMap<>();
    private final Map<KieBase, AlphaFilter> alphaFilters = new ConcurrentHashMap<>();

    /**
     * @param removed the names of the rules of {@code own} that are left out
     * @param added the names of the rules of {@code other} that are taken; they must use no fact type that DRL declares
     */
    public MixedNetworks(CompiledRules own, Set<String> removed, CompiledRules other, Set<String> added) {
        this.own = own;
        this.removed = Set.copyOf(removed);
        this.other = other;
        this.added = Set.copyOf(added);
    }

    /** Whether the rule of a name comes from the second module. */
    public boolean isAdded(String rule) {
        return added.contains(rule);
    }

    /** The network without the rules of some names, which is built on the first call. */
    public KieBase network(Set<String> excluded) {
        return networks.computeIfAbsent(Set.copyOf(excluded), this::newNetwork);
    }

    /** The same for a single use, so it is not kept. */
    public KieBase newNetwork(Set<String> excluded) {
        synchronized (own) {
            synchronized (other) {
                List<Model> models = new ArrayList<>(
                        RuleBases.models(own.result(), name -> !removed.contains(name) && !excluded.contains(name)));
                models.addAll(
                        RuleBases.models(other.result(), name -> added.contains(name) && !excluded.contains(name)));
                return RuleBases.of(models);
            }
        }
    }

    /** The filter for the facts of the sessions of a network. */
    public AlphaFilter alphaFilter(KieBase network) {
        return alphaFilters.computeIfAbsent(network, AlphaFilter::new);
    }
}
