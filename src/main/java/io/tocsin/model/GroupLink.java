package io.tocsin.model;

/**
 * How an alert belongs to others that probably have the same fault. For example, a site fails because Redis is down. The alert that
 * was announced first <i>leads</i> their group: it rings and escalates, and the others <i>follow</i> it.
 *
 * @param causeId the id of its likely cause; null if it has none
 * @param cause what that alert says, such as {@code Redis is down on db-1}; null if it has none
 * @param leaderId the id of the alert that it follows, which may have resolved; null if it pages by itself
 * @param sharesIncident whether its incident at PagerDuty is one that a leader has opened
 * @param released whether the guard has released it, so that no cause may hold it back again
 * @param afterword what its resolution says of the alerts that still fail; null while it is open, or if none does
 */
public record GroupLink(
        String causeId, String cause, String leaderId, boolean sharesIncident, boolean released, String afterword) {
    /** That of an alert without a likely cause or a group. */
    public static final GroupLink NONE = new GroupLink(null, null, null, false, false, null);

    /** That of an alert; never null. */
    public static GroupLink of(Alert alert) {
        return alert.incident() == null ? NONE : alert.incident().link();
    }

    /** Whether another alert pages in its place. */
    public boolean follows() {
        return leaderId != null;
    }

    /** The same with another likely cause; both are null for none. */
    public GroupLink withCause(String id, String text) {
        return new GroupLink(id, text, leaderId, sharesIncident, released, afterword);
    }

    /** The same behind another leader; null for none. */
    public GroupLink following(String id) {
        return new GroupLink(causeId, cause, id, sharesIncident, released, afterword);
    }

    /** The same with another {@link #sharesIncident}. */
    public GroupLink sharingIncident(boolean shares) {
        return new GroupLink(causeId, cause, leaderId, shares, released, afterword);
    }

    /** The same after the guard has released it. */
    public GroupLink asReleased() {
        return new GroupLink(causeId, cause, leaderId, sharesIncident, true, afterword);
    }

    /** The same with an {@link #afterword}. */
    public GroupLink endingWith(String text) {
        return new GroupLink(causeId, cause, leaderId, sharesIncident, released, text);
    }

    /** The alert with this link in place of its own. */
    public Alert on(Alert alert) {
        return equals(of(alert)) ? alert : alert.in(Incident.of(alert).with(this));
    }
}
