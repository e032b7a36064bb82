package io.tocsin.store;

import io.tocsin.bus.Address;
import java.util.regex.Pattern;

/**
 * A kind of documents that members share. A feature declares its kind with {@link #of} in its own folder, and passes it to {@link
 * Store#documents}; it needs no table and no bus address. The constants are the kinds that have a table of their own, because
 * members of earlier releases read and write it during a rolling upgrade.
 */
public final class DocumentKind {
    /** The reports of jobs, a document for each. */
    public static final DocumentKind CHECK_INS = withTable("checkin", "check-in");

    /** The rotas in force and their calendars, people's contact methods, and which receivers have kept incidents. */
    public static final DocumentKind ON_CALL = withTable("oncall", "document about rotas");

    /** The targets that each scrape job has found last. */
    public static final DocumentKind SCRAPE_JOBS = withTable("scrape_job", "scrape job");

    /** The key of Web Push, and the subscriptions of devices; secrets. */
    public static final DocumentKind PUSH = withTable("push", "push subscription");

    /** The latest calls or SMS of each receiver. */
    public static final DocumentKind PHONE_LOGS = withTable("phone_log", "log of calls or SMS");

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]{0,39}");

    private final String name;
    private final String noun;
    private final boolean ownTable;

    private DocumentKind(String name, String noun, boolean ownTable) {
        this.name = name;
        this.noun = noun;
        this.ownTable = ownTable;
    }

    private static DocumentKind withTable(String table, String noun) {
        return new DocumentKind(table, noun, true);
    }

    /**
     * Declares a kind.
     *
     * @param name is stored with each document and is part of a bus address, so it must be unique and must never change
     * @param noun what one document is, for error messages such as "storing a rule file"
     * @throws IllegalArgumentException unless the name is a lower-case letter and up to 39 more of them, digits or underscores
     */
    public static DocumentKind of(String name, String noun) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("kind of documents: found \"" + name + "\", allowed is " + NAME);
        }
        return new DocumentKind(name, noun, false);
    }

    /** The value of the column {@code kind}, or the name of its own table. */
    String name() {
        return name;
    }

    String noun() {
        return noun;
    }

    boolean hasOwnTable() {
        return ownTable;
    }

    /** Where a member hears of changes, without its {@code host:port}. */
    String address() {
        return this == ON_CALL ? Address.MEMBER_ONCALL : Address.MEMBER_DOCUMENTS + name + ".";
    }
}
