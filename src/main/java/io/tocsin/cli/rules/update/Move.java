package io.tocsin.cli.rules.update;

/**
 * A rule, function, declaration or row that we have moved to another default file. The two files change together or not at all, because
 * otherwise the folder would have it twice or not at all.
 *
 * @param key identifies it in both files, for a rule by its title
 * @param from the name of the file whose base has it
 * @param to the name of the file that has it in this build
 */
record Move(String key, String from, String to) {}
