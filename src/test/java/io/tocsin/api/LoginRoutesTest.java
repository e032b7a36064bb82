package io.tocsin.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import io.tocsin.api.access.AccountsSettings;
import io.tocsin.api.access.OidcSettings;
import io.tocsin.api.access.Role;
import io.tocsin.fake.OidcServer;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.platform.secret.Secret;
import io.tocsin.store.kept.AuditLog;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.net.CookieManager;
import java.net.CookiePolicy;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs in at a provider of OpenID Connect. */
class LoginRoutesTest {
    private static final String CLIENT = "tocsin";
    private static final Map<Role, List<String>> ROLES =
            Map.of(Role.ADMIN, List.of("ops-admins"), Role.RESPONDER, List.of("ops"));

    private static OidcServer provider;

    @TempDir
    Path folder;

    private final ApiFixture api = new ApiFixture();
    private final HttpClient browser = browser(HttpClient.Redirect.ALWAYS);

    @BeforeAll
    static void startProvider() {
        provider = new OidcServer(false);
    }

    @AfterAll
    static void stopProvider() {
        provider.close();
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    private static HttpClient browser(HttpClient.Redirect redirects) {
        return HttpClient.newBuilder()
                .cookieHandler(new CookieManager(null, CookiePolicy.ACCEPT_ALL))
                .followRedirects(redirects)
                .build();
    }

    private static OidcSettings oidc(String issuer, String redirect, Map<Role, List<String>> roles) {
        return new OidcSettings(
                issuer,
                CLIENT,
                Secret.of("SECRETMARK"),
                "Example",
                redirect,
                List.of("openid", "profile", "email"),
                null,
                "preferred_username",
                "realm_access.roles",
                roles,
                Map.of());
    }

    private void start(OidcSettings oidc, String... proxies) throws Exception {
        Secret key = Secret.of("k".repeat(AccountsSettings.MIN_KEY_LENGTH));
        AccountsSettings accounts = new AccountsSettings(null, null, key, null, Duration.ofHours(12), oidc);
        api.answerCommands(0, null);
        api.start(new HttpSettings(
                "127.0.0.1", 0, false, 0, null, accounts, List.of(proxies), HttpSettings.ANSWER_LINKS));
    }

    private void start() throws Exception {
        start(oidc(provider.issuer(), null, ROLES));
    }

    private static Map<String, Object> user(String name, String... groups) {
        return Map.of("preferred_username", name, "realm_access", Map.of("roles", List.of(groups)));
    }

    private HttpResponse<String> get(HttpClient client, String address) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + api.port).resolve(address);
        return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    private List<AuditLog.Entry> logIns() {
        return await().until(
                        () -> api.audit
                                .entries(new AuditLog.Query(null, "login", null, null, 10))
                                .entries(),
                        entries -> !entries.isEmpty());
    }

    @Test
    void userOfTheProviderHasTheHighestRoleOfTheClaim() throws Exception {
        start();
        provider.nextClaims(user("Ann | Müller", "staff", "ops", "ops-admins"));
        assertThat(get(browser, "/api/v1/session").statusCode()).isEqualTo(401);

        HttpResponse<String> page = get(browser, "/login/oidc");
        assertThat(page.uri().getPath()).isEqualTo("/");
        assertThat(page.statusCode()).isEqualTo(200);
        JsonObject session = new JsonObject(get(browser, "/api/v1/session").body());
        assertThat(session.getString("user")).isEqualTo("Ann | Müller");
        assertThat(session.getString("role")).isEqualTo("admin");
        assertThat(session.getString("csrf")).isNotBlank();
        assertThat(logIns().get(0))
                .returns("Ann | Müller", AuditLog.Entry::actor)
                .returns("ok", AuditLog.Entry::outcome)
                .satisfies(entry -> assertThat(entry.detail()).contains("role admin", provider.issuer()));

        api.now = api.now.plus(Duration.ofHours(12));
        assertThat(get(browser, "/api/v1/session").body()).contains("the session has expired");
    }

    @Test
    void groupOfATeamGivesTheRoleResponderOnlyForItsMatchers() throws Exception {
        OidcSettings plain = oidc(provider.issuer(), null, ROLES);
        start(new OidcSettings(
                plain.issuer(),
                plain.clientId(),
                plain.clientSecret(),
                plain.label(),
                null,
                plain.scopes(),
                null,
                plain.userClaim(),
                plain.roleClaim(),
                ROLES,
                Map.of(
                        "web", List.of(LabelMatcher.equal("team", "web")),
                        "net", List.of(LabelMatcher.equal("team", "net")),
                        "db", List.of(LabelMatcher.equal("team", "db")))));

        provider.nextClaims(user("ann", "staff", "web", "db"));
        get(browser, "/login/oidc");
        JsonObject session = new JsonObject(get(browser, "/api/v1/session").body());
        assertThat(session.getString("role")).isEqualTo("responder");
        assertThat(session.getJsonArray("matchers").encode().replace("\\\"", ""))
                .isEqualTo("[[\"team=db\"],[\"team=web\"]]");

        provider.nextClaims(user("bob", "ops", "web"));
        get(browser, "/login/oidc");
        assertThat(new JsonObject(get(browser, "/api/v1/session").body()).getMap())
                .containsEntry("user", "bob")
                .doesNotContainKey("matchers");
    }

    /** Okta tells groups there, for example. */
    @Test
    void whatTheTokenLacksComesFromTheUserInfo() throws Exception {
        start();
        provider.nextClaims(Map.of());
        provider.nextUserInfo(Map.of(
                "sub", "subject-1", "preferred_username", "ann", "realm_access", Map.of("roles", List.of("ops"))));
        get(browser, "/login/oidc");
        JsonObject session = new JsonObject(get(browser, "/api/v1/session").body());
        assertThat(session.getString("user")).isEqualTo("ann");
        assertThat(session.getString("role")).isEqualTo("responder");

        provider.nextClaims(Map.of());
        provider.nextUserInfo(Map.of("sub", "another", "realm_access", Map.of("roles", List.of("ops"))));
        assertThat(get(browser, "/login/oidc").statusCode())
                .as("that of another user")
                .isEqualTo(403);
    }

    @Test
    void otherRolesEndTheSession() throws Exception {
        start();
        provider.nextClaims(user("ann", "ops"));
        get(browser, "/login/oidc");
        assertThat(get(browser, "/api/v1/session").statusCode()).isEqualTo(200);
        String cookie = ((CookieManager) browser.cookieHandler().orElseThrow())
                .getCookieStore().getCookies().stream()
                        .filter(each -> each.getName().equals("tocsin_session"))
                        .findFirst()
                        .orElseThrow()
                        .getValue();

        Secret key = Secret.of("k".repeat(AccountsSettings.MIN_KEY_LENGTH));
        OidcSettings viewers = oidc(provider.issuer(), null, Map.of(Role.VIEWER, List.of("ops")));
        for (OidcSettings now : new OidcSettings[] {viewers, null}) {
            AccountsSettings accounts =
                    new AccountsSettings(folder.resolve("users"), null, key, null, Duration.ofHours(12), now);
            try (ApiFixture changed = new ApiFixture()) {
                changed.start(HttpFixtures.httpSettings("127.0.0.1", 0, false, 0, null, accounts));
                assertThat(changed.call(HttpMethod.GET, "/api/v1/session", null, "Cookie", "tocsin_session=" + cookie)
                                .statusCode())
                        .isEqualTo(401);
            }
        }
    }

    @Test
    void userWithoutARoleIsToldTheClaim() throws Exception {
        start();
        provider.nextClaims(user("bob", "staff", "<b>guests</b>"));

        HttpResponse<String> page = get(browser, "/login/oidc");
        assertThat(page.statusCode()).isEqualTo(403);
        assertThat(page.headers().firstValue("content-type")).contains("text/html; charset=utf-8");
        assertThat(page.body())
                .contains("bob has no role here: the claim realm_access.roles is staff, &lt;b&gt;guests&lt;/b&gt;;"
                        + " expected one of ops-admins, ops")
                .contains("href=\"../../login/oidc?anew=true\"");
        assertThat(get(browser, "/api/v1/session").statusCode()).isEqualTo(401);
        assertThat(logIns().get(0)).returns("bob", AuditLog.Entry::actor).returns("refused", AuditLog.Entry::outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nonce | another         | belongs to another log-in
            aud   | grafana         | is for grafana, expected tocsin
            iss   | http://evil/ops | is from http://evil/ops, expected
            """)
    void tokenForAnotherPurposeIsRefused(String claim, String value, String reason) throws Exception {
        start();
        Map<String, Object> claims = new HashMap<>(user("ann", "ops"));
        claims.put(claim, value);
        provider.nextClaims(claims);

        HttpResponse<String> page = get(browser, "/login/oidc");
        assertThat(page.statusCode()).isEqualTo(403);
        assertThat(page.body()).contains(reason);
        assertThat(get(browser, "/api/v1/session").statusCode()).isEqualTo(401);
    }

    @Test
    void expiredTokenIsRefused() throws Exception {
        start();
        api.now = Instant.parse("2100-01-01T00:00:00Z");
        provider.nextClaims(user("ann", "ops"));

        assertThat(get(browser, "/login/oidc").body()).contains("expired at");
        assertThat(get(browser, "/api/v1/session").statusCode()).isEqualTo(401);
    }

    /** The address of the provider to which a browser is sent. */
    private Map<String, String> begin(HttpClient client, String... headers) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + api.port + "/login/oidc"));
        if (headers.length > 0) {
            request.headers(headers);
        }
        HttpResponse<String> answer = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(302);
        String address = answer.headers().firstValue("location").orElseThrow();
        assertThat(address).startsWith(provider.issuer() + "/authorize?");
        Map<String, String> parameters = new HashMap<>();
        for (String pair : URI.create(address).getRawQuery().split("&")) {
            String[] parts = pair.split("=", 2);
            parameters.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        return parameters;
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "unsigned", "another key", "unknown key", "HS256"})
    void tokenWithoutASignatureOfTheProviderIsRefused(String how) throws Exception {
        start();
        HttpClient client = browser(HttpClient.Redirect.NEVER);
        Map<String, String> asked = begin(client);
        Map<String, Object> claims = new HashMap<>(user("ann", "ops-admins"));
        claims.putAll(Map.of(
                "iss",
                provider.issuer(),
                "aud",
                CLIENT,
                "sub",
                "1",
                "nonce",
                asked.get("nonce"),
                "exp",
                4_000_000_000L));
        String body = part(new JsonObject(claims));
        provider.nextToken(
                switch (how) {
                    case "none" -> part(new JsonObject().put("alg", "none")) + "." + body + ".";
                    case "unsigned" -> part(new JsonObject().put("alg", "none")) + "." + body;
                    case "HS256" -> part(new JsonObject().put("alg", "HS256")) + "." + body + ".c2lnbmVk";
                    case "another key" -> OidcServer.signedByAnother(claims, OidcServer.key());
                    default -> OidcServer.signedByAnother(claims, "other");
                });

        HttpResponse<String> page = get(client, "/login/oidc/callback?code=x&state=" + asked.get("state"));
        assertThat(page.statusCode()).isEqualTo(403);
        assertThat(page.body()).contains("is not signed with a key of the provider");
        assertThat(page.headers().allValues("set-cookie")).noneMatch(cookie -> cookie.startsWith("tocsin_session"));
    }

    private static String part(JsonObject json) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(json.encode().getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void answerCountsOnceAndOnlyInTheBrowserThatBegan() throws Exception {
        start();
        HttpClient client = browser(HttpClient.Redirect.NEVER);
        Map<String, String> asked = begin(client);
        assertThat(asked)
                .containsEntry("code_challenge_method", "S256")
                .containsEntry("redirect_uri", "http://127.0.0.1:" + api.port + "/login/oidc/callback")
                .containsEntry("scope", "openid profile email");
        String authorize = provider.issuer() + "/authorize?" + query(asked);
        String back = client.send(
                        HttpRequest.newBuilder(URI.create(authorize)).build(), HttpResponse.BodyHandlers.ofString())
                .headers()
                .firstValue("location")
                .orElseThrow();
        String cookie = ((CookieManager) client.cookieHandler().orElseThrow())
                .getCookieStore()
                .getCookies()
                .get(0)
                .toString();

        assertThat(get(browser, back).statusCode()).as("another browser").isEqualTo(400);
        assertThat(get(client, back.replace("state=", "state=x")).statusCode())
                .as("another state")
                .isEqualTo(400);
        provider.nextClaims(user("ann", "ops"));
        assertThat(get(client, back).statusCode()).isEqualTo(302);
        String path = back.substring(back.indexOf("/login"));
        assertThat(api.call(HttpMethod.GET, path, null, "Cookie", cookie).statusCode())
                .as("again, with the cookie that the browser has removed")
                .isEqualTo(400);

        HttpClient thief = browser(HttpClient.Redirect.NEVER);
        Map<String, String> later = begin(thief);
        provider.nextClaims(user("ann", "ops"));
        HttpResponse<String> replayed = get(thief, back.replaceFirst("state=[^&]*", "state=" + later.get("state")));
        assertThat(replayed.statusCode()).as("a used code").isEqualTo(403);
    }

    @Test
    void anyMemberFinishesTheLogInWithinFifteenMinutes() throws Exception {
        OidcSettings behindProxy = oidc(provider.issuer(), "http://127.0.0.1/login/oidc/callback", ROLES);
        start(behindProxy);
        HttpClient client = browser(HttpClient.Redirect.NEVER);
        String code = "/login/oidc/callback?code=x&state=" + begin(client).get("state");
        String cookie = ((CookieManager) client.cookieHandler().orElseThrow())
                .getCookieStore()
                .getCookies()
                .get(0)
                .toString();

        try (ApiFixture other = new ApiFixture()) {
            Secret key = Secret.of("k".repeat(AccountsSettings.MIN_KEY_LENGTH));
            AccountsSettings same = new AccountsSettings(null, null, key, null, Duration.ofHours(12), behindProxy);
            other.start(HttpFixtures.httpSettings("127.0.0.1", 0, false, 0, null, same));
            other.now = other.now.plus(Duration.ofMinutes(15));
            assertThat(other.call(HttpMethod.GET, code, null, "Cookie", cookie).statusCode())
                    .isEqualTo(400);
            other.now = other.now.minusSeconds(1);
            assertThat(other.call(HttpMethod.GET, code, null, "Cookie", cookie).bodyAsString())
                    .as("the provider is asked for the code")
                    .contains("does not confirm the log-in: invalid_grant");
        }
    }

    private static String query(Map<String, String> parameters) {
        StringBuilder query = new StringBuilder();
        parameters.forEach((name, value) -> query.append(query.isEmpty() ? "" : "&")
                .append(name)
                .append('=')
                .append(java.net.URLEncoder.encode(value, StandardCharsets.UTF_8)));
        return query.toString();
    }

    @Test
    void redirectAddressIsThatOfTheTrustedProxy() throws Exception {
        String[] forwarded = {
            "X-Forwarded-Proto", "https", "X-Forwarded-Host", "example.org", "X-Forwarded-Prefix", "/tocsin/"
        };
        start(oidc(provider.issuer(), null, ROLES), "127.0.0.1");
        assertThat(begin(browser(HttpClient.Redirect.NEVER), forwarded))
                .containsEntry("redirect_uri", "https://example.org/tocsin/login/oidc/callback");
    }

    @Test
    void forwardedAddressOfAnyOtherClientIsIgnored() throws Exception {
        start();
        assertThat(begin(browser(HttpClient.Redirect.NEVER), "X-Forwarded-Proto", "https", "X-Forwarded-Host", "evil"))
                .containsEntry("redirect_uri", "http://127.0.0.1:" + api.port + "/login/oidc/callback");
    }

    @Test
    void configuredRedirectAddressIsUsed() throws Exception {
        start(oidc(provider.issuer(), "https://t.example.org/login/oidc/callback", ROLES));
        assertThat(begin(browser(HttpClient.Redirect.NEVER)))
                .containsEntry("redirect_uri", "https://t.example.org/login/oidc/callback");
    }

    @Test
    void passwordsWorkWhileTheProviderIsAway() throws Exception {
        TestAccounts accounts = new TestAccounts(folder);
        AccountsSettings files = accounts.settings();
        String issuer = "http://127.0.0.1:" + FreePorts.free() + "/ops";
        api.start(HttpFixtures.httpSettings(
                "127.0.0.1",
                0,
                false,
                0,
                null,
                new AccountsSettings(
                        files.users(),
                        files.tokens(),
                        files.sessionKey(),
                        null,
                        files.session(),
                        oidc(issuer, null, ROLES))));

        assertThat(new JsonObject(get(browser, "/api/v1/login").body()))
                .isEqualTo(
                        new JsonObject().put("password", true).put("oidc", new JsonObject().put("label", "Example")));
        HttpResponse<String> page = get(browser, "/login/oidc");
        assertThat(page.statusCode()).isEqualTo(503);
        assertThat(page.body()).contains(issuer + " cannot be asked: ").doesNotContain("SECRETMARK");
        JsonObject ann = new JsonObject().put("user", "viewer").put("password", TestAccounts.PASSWORD);
        assertThat(api.post("/api/v1/session", ann).statusCode()).isEqualTo(200);
    }
}
