package io.tocsin.tracking;

import io.tocsin.model.Alert;

/** Says what the alerts of an alert group share beside their cluster. */
public final class GroupKey {
    /** The word in a row's {@code group_by} that lets one group have alerts of several types. It then begins the group of its routes. */
    public static final String ANY_TYPE = "any_type";

    private GroupKey() {}

    /**
     * A text that is equal for the alerts of one group.
     *
     * @param group the values of the labels by which its route groups, as in {@code [env=eu]} or {@code any_type[node=db-1]}
     */
    public static String of(Alert alert, String group) {
        return (spansTypes(group) ? "" : alert.alertType()) + "\n" + group;
    }

    /** Whether a route with this group has {@link #ANY_TYPE}. */
    public static boolean spansTypes(String group) {
        return group.startsWith(ANY_TYPE + "[");
    }
}
