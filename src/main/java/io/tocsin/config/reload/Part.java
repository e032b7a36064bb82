package io.tocsin.config.reload;

/** The files that a reload puts in force as a whole or not at all. */
public enum Part {
    /** The folder of rules, with its tables and scenarios. */
    RULES,
    /** The configuration file, the files that it names, and the mappings of exporters. */
    CONFIGURATION
}
