package io.tocsin.model;

/**
 * Words and recognizes the alert by which a colleague pages a rota or a person. Internal: not for rules or other applications, as any
 * version may change it.
 */
public final class PageAlert {
    /** Stands in the place of a rule under each of these alerts, and under its route. */
    public static final RuleRef RULE = new RuleRef("a colleague has paged", "(built in)", 0);

    /** The type of these alerts. */
    public static final String TYPE = "manual_page";

    /** Messages show a text of this length in full. */
    @Limit("characters of the text of a colleague's page")
    public static final int LONGEST_TEXT = 500;

    private static final String TARGET = "paged";
    private static final String AUTHOR = "paged_by";

    private PageAlert() {}

    /** The finding of a new page, which says {@code Customers cannot pay (paged by sam)}. */
    public static Finding finding(String subject, String target, String text, String author) {
        return Finding.ofCluster(TYPE, subject)
                .critical(signed(text, author))
                .label(TARGET, target)
                .label(AUTHOR, author)
                .runbook("docs/runbooks/built-in/manual_page.md");
    }

    /** Whether an alert is such a page. Its type alone does not tell, as an alert of Prometheus may have any. */
    public static boolean is(Alert alert) {
        return alert.alertType().equals(TYPE) && alert.symptom().rules().contains(RULE);
    }

    /** The rota or person that a page names. */
    public static String target(Alert page) {
        return page.labels().getOrDefault(TARGET, "");
    }

    /** Who has sent a page. */
    public static String author(Alert page) {
        return page.labels().getOrDefault(AUTHOR, "");
    }

    /** What the author of a page has written. */
    public static String text(Alert page) {
        String signature = signed("", author(page));
        String message = page.message();
        return message.endsWith(signature) ? message.substring(0, message.length() - signature.length()) : message;
    }

    static String signed(String text, String author) {
        return text + " (paged by " + author + ")";
    }
}
