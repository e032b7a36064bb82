package io.tocsin.evaluate;

import io.tocsin.model.LostNode;
import io.tocsin.model.Outage;
import java.util.HashMap;
import java.util.Map;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.rule.FactHandle;

/** Keeps the outages and their servers as facts. The monitor finds them, as they depend on routes and silences. */
public final class OutageFacts {
    /** Applies if no rule says {@code @outage_size}. */
    private static final int USUAL_SIZE = 5;

    private record Fact(Object value, FactHandle handle) {}

    private final Map<String, Fact> outages = new HashMap<>();
    private final Map<String, Fact> nodes = new HashMap<>();
    private KieSession session;
    private boolean wanted;
    private int size = USUAL_SIZE;
    private long changes;

    OutageFacts() {}

    void attach(KieSession session) {
        this.session = session;
    }

    void use(RuleSet rules) {
        wanted = rules.wants(Outage.class);
        size = rules.outageSize().orElse(USUAL_SIZE);
    }

    /** How many servers have to be lost together for an outage, under the rules in force. */
    public int size() {
        return size;
    }

    /** Whether some rule asks for outages. */
    public boolean isWanted() {
        return wanted;
    }

    /** How often a fact was inserted, replaced or removed so far. */
    public long changes() {
        return changes;
    }

    /** Sets the outage of a name; null removes it. */
    public void putOutage(String name, Outage outage) {
        put(outages, name, outage);
    }

    /** Sets the name of the outage to which a node belongs; null if it belongs to none. */
    public void putNode(String node, String outage) {
        put(nodes, node, outage == null ? null : new LostNode(node, outage));
    }

    private void put(Map<String, Fact> facts, String key, Object value) {
        Fact before = facts.get(key);
        if (before == null ? value == null : before.value.equals(value)) {
            return;
        }
        changes++;
        if (value == null) {
            session.delete(facts.remove(key).handle);
        } else if (before == null) {
            facts.put(key, new Fact(value, session.insert(value)));
        } else {
            session.update(before.handle, value);
            facts.put(key, new Fact(value, before.handle));
        }
    }

    /** Inserts all into the session that was attached last. */
    void refill() {
        outages.replaceAll((name, fact) -> new Fact(fact.value, session.insert(fact.value)));
        nodes.replaceAll((node, fact) -> new Fact(fact.value, session.insert(fact.value)));
    }

    void copyInto(KieSession other) {
        outages.values().forEach(fact -> other.insert(fact.value));
        nodes.values().forEach(fact -> other.insert(fact.value));
    }
}
