package io.tocsin.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.api.access.AccountChanges;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.ApiOption;
import io.tocsin.cli.oncall.WaysCommand;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.config.LoadedConfig;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.service.OnCallResponse;
import io.tocsin.oncall.service.OnCallResponse.RotaEntry;
import io.tocsin.oncall.service.OnCallResponse.TakeoverEntry;
import io.tocsin.oncall.service.PersonResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Finds what stays in force under the name of a removed user, each as a line that says how to end it. */
final class AccountRemains {
    private final String name;
    private final List<String> duties = new ArrayList<>();
    private final List<String> others = new ArrayList<>();
    private final Set<String> rotas = new TreeSet<>();
    private boolean person;

    AccountRemains(String name) {
        this.name = name;
    }

    /** Why the person is or will be on call. */
    List<String> duties() {
        List<String> all = new ArrayList<>(duties);
        rotas.forEach(rota -> all.add(
                name + " still has shifts in the rota " + rota + "; take the name out of oncall.rotas." + rota));
        return all;
    }

    /** All else. */
    List<String> others() {
        List<String> all = new ArrayList<>(others);
        if (person) {
            all.add(
                    0,
                    "oncall.people." + name
                            + ", who is notified as before and can answer by phone and by links; remove the entry");
        }
        return all;
    }

    /** Adds what the configuration and its file of tokens have. */
    void find(LoadedConfig loaded) {
        OnCallSettings onCall = loaded.settings().onCall();
        person |= onCall.people().containsKey(name);
        onCall.rotas().forEach((rota, settings) -> {
            if (settings.layers().stream().anyMatch(layer -> layer.people().contains(name))) {
                rotas.add(rota);
            }
        });
        loaded.values().stream()
                .filter(value -> value.key().matches("receivers\\..+\\.accounts\\..+")
                        && value.shown().equals(name))
                .forEach(value -> others.add(value.key() + ", which names the account; remove the key"));
        token(loaded, name).ifPresent(others::add);
    }

    /** A line about the token that has the name of a user, and therefore acts as that person; empty if there is none. */
    static Optional<String> token(LoadedConfig loaded, String name) {
        Path tokens = loaded.settings().http().accounts().tokens();
        try {
            return tokens == null
                            || AccountChanges.tokens(tokens).stream()
                                    .noneMatch(one -> one.name().equals(name))
                    ? Optional.empty()
                    : Optional.of("the token " + name + ", which is valid as before; ./tocsin token revoke " + name);
        } catch (IllegalArgumentException unreadable) {
            return Optional.of("perhaps a token " + name + ": " + unreadable.getMessage());
        }
    }

    /**
     * Adds what a running member has.
     *
     * @throws io.tocsin.cli.output.Exit if it does not answer, or refuses; what was found until then is kept
     */
    void find(ApiClient api) {
        OnCallResponse onCall = Json.bind(api.get("/api/v1/oncall"), OnCallResponse.class);
        ServerTimes times = api.times();
        for (RotaEntry rota : onCall.rotas()) {
            if (name.equals(rota.now().person())) {
                duties.add(name + " is on call now in the rota " + rota.name()
                        + (rota.now().endsAt() == null
                                ? ""
                                : ", until " + times.minute(rota.now().endsAt()))
                        + "; let someone else take over with ./tocsin oncall take");
            }
        }
        for (TakeoverEntry one : onCall.takeovers()) {
            String end = " until " + times.minute(one.endsAt()) + "; ./tocsin oncall end " + one.id();
            if (name.equals(one.person())) {
                duties.add(name + " has an override in the rota " + one.rota() + " from " + times.minute(one.startsAt())
                        + end);
            } else if (name.equals(one.createdBy())) {
                others.add("an override for " + one.person() + end);
            }
        }
        onCall.feeds().stream()
                .filter(one -> name.equals(one.createdBy()))
                .forEach(one -> others.add("a calendar feed of the rota " + one.rota()
                        + ", which needs no account; ./tocsin oncall feed --revoke " + one.id()));
        each(api.get("/api/v1/silences"), "silences")
                .filter(one -> is(one, "created_by") && !Json.text(one, "state").equals("expired"))
                .forEach(one -> others.add("a silence until " + times.minute(Json.text(one, "ends_at"))
                        + "; ./tocsin silence expire " + Json.text(one, "id")));
        ApiOption.forEach(api, "&state=acknowledged", Integer.MAX_VALUE, alert -> {
            if (is(alert, "acknowledged_by")) {
                others.add("the acknowledgement of the open alert " + Json.text(alert, "id")
                        + ", which keeps it from escalating");
            }
        });
        ApiClient.Response ways = api.request(WaysCommand.path(name));
        if (ways.status() != 404) {
            findChoices(Json.bind(api.document(WaysCommand.path(name), ways), PersonResponse.class));
        }
    }

    private void findChoices(PersonResponse ways) {
        person = true;
        if (ways.phoneChosen()) {
            others.add("a confirmed phone number; ./tocsin oncall phone " + name
                    + " --remove, before you remove the entry");
        }
        if (ways.chosen()) {
            others.add("a choice of contact methods; ./tocsin oncall ways " + name
                    + " --reset, before you remove the entry");
        }
    }

    private boolean is(JsonNode node, String field) {
        return Json.text(node, field).equals(name);
    }

    private static Stream<JsonNode> each(JsonNode node, String field) {
        return StreamSupport.stream(node.path(field).spliterator(), false);
    }
}
