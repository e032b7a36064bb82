package io.tocsin.membership;

import io.tocsin.bus.Failure;
import io.tocsin.model.Text;
import io.tocsin.platform.call.Refusals;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** Finds what a user names by the beginning of its id. */
public final class IdPrefix {
    private IdPrefix() {}

    /** The only one that fits; else a refusal that names the kind, such as {@code silence}. */
    public static <T> Future<T> find(Collection<T> all, Function<T, String> id, String prefix, String kind) {
        List<T> found =
                all.stream().filter(one -> id.apply(one).startsWith(prefix)).toList();
        String problem = found.isEmpty() ? "there is no " + kind + " " : found.size() + " " + kind + "s begin with ";
        return found.size() == 1
                ? Future.succeededFuture(found.get(0))
                : Refusals.failed(Failure.NOT_FOUND, problem + Text.clean(prefix));
    }
}
