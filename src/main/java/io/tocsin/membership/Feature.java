package io.tocsin.membership;

/**
 * What members of an earlier release would ignore or misread, so that it is refused while one of them would have to honour it.
 * Members tell their release by the version of the database schema that they know, so a new constant needs a migration that no
 * earlier release has. Delete a constant and its callers once no member that lacks it can take part in a rolling upgrade.
 */
public enum Feature {
    /** All that rules, tables and scenarios can say. Raise its version in each release that adds to that. */
    RULE_LANGUAGE(34, "the rules of this release");

    private final int schema;
    private final String words;

    Feature(int schema, String words) {
        this.schema = schema;
        this.words = words;
    }

    /** The lowest version of the schema whose members have it. */
    public int schema() {
        return schema;
    }

    /** What it is, to follow "does not support". */
    public String words() {
        return words;
    }
}
