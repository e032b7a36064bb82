package io.tocsin.api.access;

import io.tocsin.model.Wire;

/**
 * An action to be audited.
 *
 * @param actor the name of the user or program; null if unknown
 * @param verified whether the actor was authenticated
 * @param action one word for the action
 * @param target what the action changed; null for nothing in particular
 * @param outcome the result
 * @param detail further information; null for none
 * @param client the client's address; null for this process
 * @param request the id of the HTTP request; null if there was none
 */
public record AuditEvent(
        String actor,
        boolean verified,
        String action,
        String target,
        Outcome outcome,
        String detail,
        String client,
        String request) {

    /** The result of an action. */
    public enum Outcome implements Wire {
        /** It was carried out. */
        OK,
        /** It was not allowed or not possible. */
        REFUSED,
        /** It was started, and has failed or has an unknown result. */
        FAILED
    }

    /** An action of this process itself. */
    static AuditEvent internal(String actor, String action, String target, String detail) {
        return new AuditEvent(actor, false, action, target, Outcome.OK, detail, null, null);
    }
}
