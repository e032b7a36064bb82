package io.tocsin.oncall.service;

import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.RotaChange;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.store.DocumentStore;
import io.tocsin.store.RotaLookup;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rotas in force, as the store has them. Each start and reload changes them to those of its configuration, and all members follow.
 * A rota that a configuration lacks stays stored, so its shifts go on once a mistake in it is corrected.
 */
public final class StoredRotas {
    private static final Logger LOG = LoggerFactory.getLogger(StoredRotas.class);

    private final Map<String, Rota> rotas = new LinkedHashMap<>();
    private final boolean ofEarlierVersion;

    private record Document(Map<String, RotaJson> rotas) {}

    /** @param document {@link RotaLookup#ROTAS}; null if there is none */
    public StoredRotas(String document) {
        ofEarlierVersion = RotaLookup.OF_EARLIER_VERSION.equals(document);
        if (document != null && !ofEarlierVersion) {
            JsonBinder.decode(document, Document.class).rotas().forEach((name, one) -> rotas.put(name, one.rota()));
        }
    }

    /** Stores the configured rotas of a member that starts, puts them in force there, and logs who comes instead of whom. */
    static CompletionStage<Void> adopt(OnCall onCall, DocumentStore store, Instant now) {
        return store(onCall.settings().rotas().values(), onCall.get(), store, now)
                .thenAccept(onCall::replace);
    }

    /**
     * Stores configured rotas, each going on from its running shift, and logs who comes instead of whom.
     *
     * @param recipients of their configuration
     * @return all stored rotas by name
     */
    static CompletionStage<Map<String, Rota>> store(
            Collection<Rota> configured, Recipients recipients, DocumentStore store, Instant now) {
        AtomicReference<StoredRotas> before = new AtomicReference<>();
        return store.update(RotaLookup.ROTAS, document -> {
                    before.set(new StoredRotas(document));
                    return before.get().documentWith(configured, now);
                })
                .thenApply(document -> {
                    before.get()
                            .differences(configured, recipients, now)
                            .forEach((rota, text) -> LOG.warn(LogFamily.ACTION, "⚠️ rota {} changes: {}", rota, text));
                    return new StoredRotas(document).rotas();
                });
    }

    /** The rotas by name. */
    Map<String, Rota> rotas() {
        return rotas;
    }

    /** For each configured rota whose shifts would change, by its name: who comes instead of whom. */
    public Map<String, String> differences(Collection<Rota> configured, Recipients recipients, Instant now) {
        Map<String, String> texts = new LinkedHashMap<>();
        for (Rota rota : configured) {
            change(rota, now)
                    .text(recipients::reaches, recipients.settings().holidays())
                    .ifPresent(text -> texts.put(rota.name(), text));
        }
        return texts;
    }

    /** A configured rota as it would be in force from an instant on, where it goes on from the running shift. */
    public Rota continued(Rota configured, Instant now) {
        return change(configured, now).after();
    }

    private RotaChange change(Rota configured, Instant now) {
        Rota inForce = ofEarlierVersion
                ? RotaChange.ofEarlierVersion(configured)
                : rotas.getOrDefault(configured.name(), configured);
        return RotaChange.of(inForce, configured, now);
    }

    private String documentWith(Collection<Rota> configured, Instant now) {
        Map<String, RotaJson> all = new LinkedHashMap<>();
        rotas.forEach((name, rota) -> all.put(name, RotaJson.of(rota)));
        configured.forEach(
                rota -> all.put(rota.name(), RotaJson.of(change(rota, now).after())));
        return JsonBinder.encode(new Document(all));
    }
}
