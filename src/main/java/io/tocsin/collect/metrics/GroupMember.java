package io.tocsin.collect.metrics;

/** What a {@link SeriesGroup} keeps of one of its series. */
final class GroupMember {
    final SeriesGroup group;

    /** Identifies the series within the group. */
    final long id;

    /** What it is in the group; the members are sorted by it, then by the bound. */
    final int role;

    /** The upper bound of a bucket, or a quantile. */
    final double bound;

    /** The newest value; NaN if the source says so. */
    double value = Double.NaN;

    /** The value in the last complete round; NaN if there is none. */
    double before = Double.NaN;

    /** The timestamp of the newest value, milliseconds since 1970; 0 if it has had none since it joined. */
    long at;

    /** Whether the newest value has not been used for a reading yet. */
    boolean unused;

    /** Whether the value is of the present round. */
    boolean reported;

    /** Whether it reported since the last complete round, late samples included. */
    boolean seen = true;

    boolean joined;

    /** Whether its two values are the first of a counter that is new on its target. */
    boolean appeared;

    GroupMember(SeriesGroup group, long id, int role, double bound) {
        this.group = group;
        this.id = id;
        this.role = role;
        this.bound = bound;
    }

    boolean isBefore(GroupMember other) {
        return role != other.role ? role < other.role : bound < other.bound;
    }
}
