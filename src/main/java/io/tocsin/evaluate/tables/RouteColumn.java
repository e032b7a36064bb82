package io.tocsin.evaluate.tables;

import io.tocsin.model.Wire;
import java.util.Arrays;
import java.util.List;

/** The columns of a table of routes. */
enum RouteColumn implements Wire {
    CLUSTER,
    NODE,
    TYPE,
    SEVERITY,
    LABELS,
    HOURS,
    ZONE,
    UNLESS,
    RECEIVERS,
    GROUP_BY,
    GROUP_WAIT,
    DELAY,
    ESCALATE,
    HEARTBEAT,
    CONTINUE,
    COMMENT;

    /** Their names in the header. */
    static final List<String> NAMES = Arrays.stream(values()).map(Wire::wire).toList();

    /** The column of a name such as {@code group_by} or {@code Group by}; null if there is none. */
    static RouteColumn of(String name) {
        int index = NAMES.indexOf(TableText.column(name).replaceAll("[ -]", "_"));
        return index < 0 ? null : values()[index];
    }
}
