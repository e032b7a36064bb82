package io.tocsin.collect.query;

/** A request that gave no results. The message says why. */
final class QueryFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean ofQuery;

    private QueryFailure(String message, boolean ofQuery) {
        super(message, null, false, false);
        this.ofQuery = ofQuery;
    }

    /** The server works, but refuses the expression or gives an answer that Tocsin refuses. */
    static QueryFailure refused(String message) {
        return new QueryFailure(message, true);
    }

    /** There was no answer of the query API, which may be the fault of the server or of an expensive query. */
    static QueryFailure unanswered(String message) {
        return new QueryFailure(message, false);
    }

    /** Whether it is certain that the server works. */
    boolean isOfQuery() {
        return ofQuery;
    }
}
