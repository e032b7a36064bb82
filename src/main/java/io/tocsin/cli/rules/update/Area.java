package io.tocsin.cli.rules.update;

import java.util.stream.Stream;

/**
 * A folder with default files. Each can be of another release: whoever moves their rules into a new archive has old rules beside new
 * runbooks.
 */
enum Area {
    /** Rules, tables and scenarios. */
    RULES("rules/"),
    /** The mappings of exporters. */
    MAPPINGS("config/exporters/"),
    /** The pages that alerts link to. */
    RUNBOOKS("docs/runbooks/");

    /** What the names of its files begin with, wherever the folder is. */
    final String prefix;

    Area(String prefix) {
        this.prefix = prefix;
    }

    static Area of(String name) {
        return Stream.of(values())
                .filter(area -> name.startsWith(area.prefix))
                .findFirst()
                .orElseThrow();
    }
}
