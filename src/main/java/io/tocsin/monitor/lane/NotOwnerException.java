package io.tocsin.monitor.lane;

import io.tocsin.model.Text;
import io.tocsin.store.FencedException;
import io.tocsin.store.LeaseHeldException;

/** Thrown when a cluster belongs to another member, or is not monitored yet. */
final class NotOwnerException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** With the owner, null if it is unknown. */
    NotOwnerException(String cluster, String owner) {
        super("cluster " + Text.clean(cluster)
                + (owner == null ? " has no owner at present" : " belongs to " + Text.clean(owner)));
    }

    private NotOwnerException(String message) {
        super(message);
    }

    /** For a cluster of this member whose monitor is not ready yet. */
    static NotOwnerException restoring(String cluster) {
        return new NotOwnerException("cluster " + Text.clean(cluster) + " is being restored");
    }

    /** Whether a failure means that another member owns the cluster, so that the request should go there. */
    static boolean isCause(Throwable failure) {
        return failure instanceof NotOwnerException
                || failure instanceof LeaseHeldException
                || failure instanceof FencedException;
    }
}
