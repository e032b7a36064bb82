package io.tocsin.cli.run.check;

import io.tocsin.config.Settings;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.service.StoredRotas;
import io.tocsin.store.RotaLookup;
import io.tocsin.store.StoreException;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;

/** Compares the rotas of a configuration with those in its store, for {@code check}. */
public final class RotaComparison {
    private RotaComparison() {}

    /** See {@link io.tocsin.cli.command.ProductServices.Rotas#changes}. */
    public static Map<String, String> of(Settings settings, Recipients recipients, Instant now) throws IOException {
        try {
            return new StoredRotas(RotaLookup.read(settings.store()))
                    .differences(settings.onCall().rotas().values(), recipients, now);
        } catch (StoreException unreadable) {
            throw new IOException(unreadable.getMessage(), unreadable);
        }
    }
}
