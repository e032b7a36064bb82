package io.tocsin.sources;

import io.tocsin.model.Reading;
import java.util.List;

/** Tells a source which alerts the rules in force can raise on its readings, without the source knowing any rule. Thread-safe. */
public interface RuleCoverage {
    /**
     * What is watched.
     *
     * @param ruleHash the rules for which this holds
     * @param types the types of the alerts that can be raised, sorted
     * @param switchedOff the types that exceptions switch off for all of the readings, sorted
     */
    record Result(String ruleHash, List<String> types, List<String> switchedOff) {}

    /** The alerts whose rules find all that they need among the readings. Blocks. */
    Result on(List<Reading> readings);

    /** Whether a result is one of the rules in force. Does not block. */
    boolean isCurrent(Result result);
}
