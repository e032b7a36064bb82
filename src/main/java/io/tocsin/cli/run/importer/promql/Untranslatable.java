package io.tocsin.cli.run.importer.promql;

/** Says why a rule has no exact translation. The message is for the report, and follows the name of the rule there. */
public final class Untranslatable extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** @param reason a sentence without its capital and its period, such as {@code it uses offset} */
    public Untranslatable(String reason) {
        super(reason, null, false, false);
    }
}
