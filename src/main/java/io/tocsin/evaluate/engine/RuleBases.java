package io.tocsin.evaluate.engine;

import java.util.Set;
import org.drools.model.impl.ModelImpl;
import org.drools.modelcompiler.KieBaseBuilder;
import org.kie.api.KieBase;
import org.kie.api.KieBaseConfiguration;
import org.kie.api.KieServices;
import org.kie.api.conf.EventProcessingOption;
import org.kie.internal.conf.ShareBetaNodesOption;

/** Builds the network of the engine from compiled rules. */
public final class RuleBases {
    private RuleBases() {}

    /**
     * A new network, with aggregates as {@link AggregateModel} has them. Only one is built at a time, because rule sets share the
     * models of their rules, and Drools does not promise that two threads can build from the same.
     *
     * @param excluded the names of the rules to leave out
     */
    public static synchronized KieBase of(RuleCompiler.Result compiled, Set<String> excluded) {
        KieBaseConfiguration settings = KieServices.get().newKieBaseConfiguration();
        settings.setOption(EventProcessingOption.STREAM);
        // Drools takes two joins for the same if their texts are, although their variables may be bound to other facts
        settings.setOption(ShareBetaNodesOption.NO);
        ModelImpl model = new ModelImpl();
        RuleCompiler.rules(compiled).forEach((name, rule) -> {
            if (!excluded.contains(name)) {
                model.addRule(AggregateModel.forEngine(rule));
            }
        });
        return KieBaseBuilder.createKieBaseFromModel(model, settings);
    }
}
