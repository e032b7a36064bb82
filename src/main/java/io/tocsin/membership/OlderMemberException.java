package io.tocsin.membership;

import io.tocsin.bus.Failure;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.List;

/** The refusal of a {@link Feature} for the sake of older members, with the code {@link Failure#CONFLICT}. Nothing has changed. */
public final class OlderMemberException extends ReplyException {
    private static final long serialVersionUID = 1;

    /** @param members {@code host:port} of each that lacks the feature; at least one */
    public OlderMemberException(List<String> members, Feature feature) {
        super(
                ReplyFailure.RECIPIENT_FAILURE,
                Failure.CONFLICT,
                (members.size() == 1
                                ? "the member " + members.get(0) + " runs"
                                : "the members " + String.join(", ", members) + " run")
                        + " an earlier release, which does not support " + feature.words()
                        + "; nothing was changed, try again after the upgrade");
    }
}
