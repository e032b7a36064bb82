package io.tocsin.cli.sources.add;

import io.tocsin.cli.output.Exit;
import io.tocsin.config.Settings;
import io.tocsin.oncall.StoredWays;
import io.tocsin.oncall.service.StoredPeople;
import io.tocsin.oncall.service.StoredRotas;
import io.tocsin.store.RotaLookup;
import io.tocsin.store.StoreException;
import io.tocsin.store.StoreFiles;
import io.tocsin.store.StoreSettings;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the store has about rotas and people, as far as a command can find that out.
 *
 * @param rotas the rotas in force; none unless the database itself was read
 * @param ways by person; null if neither the database nor the running member can be read
 * @param problem why they cannot; null if the ways are known
 */
record StoredOnCall(StoredRotas rotas, Map<String, StoredWays> ways, String problem) {
    /** How the user lets a command read the store. */
    static final String REMEDY =
            "Start Tocsin, or name its data folder with --data. A member with accounts needs --token-file.";

    /**
     * Reads the database, or else asks the member. Blocks.
     *
     * @param person the one whom the command is about. A missing database may be elsewhere, so it counts as empty only for a person who is
     *     not configured yet, and so cannot have saved a choice
     */
    static StoredOnCall read(Settings settings, RunningMember member, String person) {
        StoreSettings store = settings.store();
        Set<String> people = settings.onCall().people().keySet();
        boolean missing = store.server() == null && Files.notExists(StoreFiles.database(store));
        String problem;
        if (missing) {
            problem = StoreFiles.database(store) + " does not exist";
        } else {
            try {
                Map<String, String> documents = RotaLookup.readAll(store);
                return new StoredOnCall(
                        new StoredRotas(documents.get(RotaLookup.ROTAS)), StoredPeople.ways(documents), null);
            } catch (StoreException unreadable) {
                problem = unreadable.getMessage();
            }
        }
        Map<String, StoredWays> ways =
                MemberWays.ask(member, people).orElse(missing && !people.contains(person) ? Map.of() : null);
        return new StoredOnCall(
                new StoredRotas(null),
                ways,
                ways == null
                        ? "the contact methods that people have chosen are unknown, as " + problem
                                + ", and no running Tocsin tells them"
                        : null);
    }

    /**
     * Ends the command with the exit code 1 unless the ways are known.
     *
     * @param loss the route that the command would take away
     */
    void requireFor(String loss) {
        if (problem != null) {
            throw Exit.negative(
                    List.of(loss + ", but " + problem + ConfigEdit.UNCHANGED, REMEDY + " Then repeat the command."));
        }
    }
}
