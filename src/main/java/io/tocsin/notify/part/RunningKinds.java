package io.tocsin.notify.part;

import io.tocsin.notify.KindContext;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverKind;
import io.tocsin.notify.ReceiverKinds;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.RunningKind;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.StartFailure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The kinds of receiver on one member. Hands each of them the settings that are its own. */
final class RunningKinds {
    private final ReceiverKinds kinds;
    private final Map<ReceiverKind<?>, Started<?>> started = new LinkedHashMap<>();

    private record Started<S extends ReceiverSettings>(Class<S> type, RunningKind<S> kind) {
        static <S extends ReceiverSettings> Started<S> of(ReceiverKind<S> kind, KindContext member) {
            return new Started<>(kind.settingsClass(), kind.start(member));
        }

        Receiver create(ReceiverSettings settings, ReceiverServices services) {
            return kind.create(type.cast(settings), services);
        }

        void apply(List<ReceiverSettings> all, ReceiverServices services, Deployments verticles) throws StartFailure {
            kind.apply(all.stream().filter(type::isInstance).map(type::cast).toList(), services, verticles);
        }
    }

    /** @param contexts gives the context for the name of a kind */
    RunningKinds(ReceiverKinds kinds, Function<String, KindContext> contexts) {
        this.kinds = kinds;
        kinds.all().forEach(kind -> started.put(kind, Started.of(kind, contexts.apply(kind.name()))));
    }

    Receiver create(ReceiverSettings settings, ReceiverServices services) {
        return started.get(kinds.of(settings)).create(settings, services);
    }

    void apply(List<ReceiverSettings> receivers, ReceiverServices services, Deployments verticles) throws StartFailure {
        for (Started<?> one : started.values()) {
            one.apply(receivers, services, verticles);
        }
    }

    void membersChanged() {
        started.values().forEach(one -> one.kind.membersChanged());
    }
}
