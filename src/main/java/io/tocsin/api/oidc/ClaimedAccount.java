package io.tocsin.api.oidc;

import io.tocsin.api.access.OidcSettings;
import io.tocsin.api.access.Role;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who logs in, according to the claims of the provider.
 *
 * @param name the name of the user
 * @param role the highest role that the claims give; null for none
 * @param found what the claim with the role contains, for people
 * @param teams the groups whose matchers limit the user, who has the role responder only by them; otherwise empty
 */
public record ClaimedAccount(String name, Role role, String found, List<String> teams) {
    @Limit("characters of a user name from OpenID Connect")
    static final int MAX_NAME_LENGTH = 64;

    private static final int SHOWN = 200;
    private static final List<Role> HIGHEST_FIRST = List.of(Role.ADMIN, Role.RESPONDER, Role.VIEWER);

    /**
     * The account of these claims.
     *
     * @throws OidcException if they have no usable name
     */
    static ClaimedAccount of(JsonObject claims, OidcSettings settings) {
        List<String> groups = values(claims, settings.roleClaim());
        Role role = HIGHEST_FIRST.stream()
                .filter(each -> settings.roles().getOrDefault(each, List.of()).stream()
                        .anyMatch(value -> value.equals(OidcSettings.EVERYONE) || groups.contains(value)))
                .findFirst()
                .orElse(null);
        String found = groups.isEmpty() ? "missing or empty" : Text.clean(Text.cut(String.join(", ", groups), SHOWN));
        List<String> teams = role != null && role.includes(Role.RESPONDER)
                ? List.of()
                : settings.teams().keySet().stream().filter(groups::contains).toList();
        return new ClaimedAccount(name(claims, settings), teams.isEmpty() ? role : Role.RESPONDER, found, teams);
    }

    /** Whether the claims have all that decides name and role. */
    static boolean isComplete(JsonObject claims, OidcSettings settings) {
        return !values(claims, settings.userClaim()).isEmpty()
                && !values(claims, settings.roleClaim()).isEmpty();
    }

    private static String name(JsonObject claims, OidcSettings settings) {
        List<String> candidates = List.of(settings.userClaim(), "email", "sub");
        String name = candidates.stream()
                .flatMap(claim -> values(claims, claim).stream())
                .findFirst()
                .orElseThrow();
        if (name.length() > MAX_NAME_LENGTH || !Text.isClean(name)) {
            throw OidcException.refused("the user name " + Text.clean(Text.cut(name, SHOWN))
                    + " is longer than " + MAX_NAME_LENGTH
                    + " characters or has control characters; name another claim in"
                    + " accounts.oidc.user");
        }
        return name;
    }

    /**
     * The values of a claim; none for an address that the provider has not verified. A name with dots is that of the claim
     * itself, as some are URLs, or else a path.
     */
    private static List<String> values(JsonObject claims, String name) {
        // some providers write the word instead of the JSON value
        if (name.equals("email") && !"true".equals(String.valueOf(claims.getValue("email_verified", true)))) {
            return List.of();
        }
        Object value = claims.getValue(name);
        if (value == null) {
            value = claims;
            for (String part : name.split("\\.")) {
                value = value instanceof JsonObject object ? object.getValue(part) : null;
            }
        }
        List<Object> all = new ArrayList<>();
        if (value instanceof JsonArray several) {
            several.forEach(all::add);
        } else {
            all.add(value);
        }
        return all.stream()
                .filter(each -> each instanceof String text && !text.isBlank() || each instanceof Number)
                .map(Object::toString)
                .collect(Collectors.toList());
    }

    /** Why a user without a role cannot log in: the claim, its values and those that give a role. */
    public String refusal(OidcSettings settings) {
        Stream<String> ofRoles = HIGHEST_FIRST.stream()
                .filter(each -> settings.roles().containsKey(each))
                .flatMap(each -> settings.roles().get(each).stream());
        String needed = Stream.concat(ofRoles, settings.teams().keySet().stream())
                .distinct()
                .collect(Collectors.joining(", "));
        return name + " has no role here: the claim " + settings.roleClaim() + " is " + found + "; expected one of "
                + needed;
    }
}
