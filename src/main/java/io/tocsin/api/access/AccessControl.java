package io.tocsin.api.access;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Authenticates requests and log-ins against the account files, which are reloaded when they change. */
public final class AccessControl {
    private static final Logger log = LoggerFactory.getLogger(AccessControl.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(1000);

    private final AccountsSettings settings;
    private final Vertx vertx;
    private final AuditWriter auditor;
    private final TimerClock clock;
    private final MeterRegistry registry;
    private final AccountRegistry accounts;
    private final SessionRevocation revocation;
    private final TokenExpiry expiry;
    private WorkerExecutor fileWorker;
    private SessionKey sessionKey;
    private Sessions sessions;
    private Credentials credentials;
    private PasswordVerifier passwords;
    private BasicCredentials basic;
    private Runnable reloaded = () -> {};

    /** For one member. */
    public AccessControl(
            AccountsSettings settings,
            Vertx vertx,
            AuditWriter auditor,
            SessionRevocation revocation,
            TimerClock clock,
            MeterRegistry registry) {
        this.settings = settings;
        this.vertx = vertx;
        this.auditor = auditor;
        this.revocation = revocation;
        this.clock = clock;
        this.registry = registry;
        this.accounts = new AccountRegistry(settings);
        this.expiry = new TokenExpiry(report -> vertx.eventBus().publish(Address.PROBLEM, report, Address.LOCAL));
    }

    /** Whether requests must be authenticated. */
    public boolean required() {
        return settings.required();
    }

    /** Reads the accounts. Mistakes in their files are reported; they do not end the start. */
    public Future<Void> open() {
        gauge("tocsin_accounts_users", "Users", all -> all.users().size());
        gauge("tocsin_accounts_tokens", "Valid tokens", all -> all.tokens().size());
        if (!required()) {
            report(List.of());
            return Future.succeededFuture();
        }
        fileWorker = vertx.createSharedWorkerExecutor("tocsin-accounts", 1);
        return fileWorker
                .executeBlocking(() -> {
                    if (settings.hasSessions()) {
                        sessionKey = SessionKey.of(settings);
                    }
                    return accounts.load();
                })
                .compose(loaded -> {
                    report(loaded.mistakes());
                    sessions = sessionKey == null
                            ? null
                            : new Sessions(sessionKey.key(), settings.session(), clock::instant, settings.oidc());
                    credentials = new Credentials(accounts, sessions, revocation, expiry, clock::instant);
                    passwords = new PasswordVerifier(vertx, accounts, sessions, clock::instant);
                    basic = new BasicCredentials(accounts, loginEnabled() ? passwords : null, credentials::token);
                    watchFiles();
                    clock.every(
                            CHECK_INTERVAL,
                            () -> expiry.review(accounts.current().tokens().values(), clock.instant()));
                    return sessions == null ? Future.succeededFuture() : revocation.open(settings.session());
                });
    }

    private void gauge(String name, String help, ToDoubleFunction<Accounts> count) {
        Gauge.builder(name, accounts, all -> count.applyAsDouble(all.current()))
                .description(help)
                .register(registry);
    }

    private void watchFiles() {
        clock.after(
                CHECK_INTERVAL,
                () -> fileWorker
                        .executeBlocking(accounts::changed)
                        .compose(changed -> changed ? reload() : Future.succeededFuture())
                        .onComplete(done -> watchFiles()));
    }

    /** Reads the files again, changed or not. */
    public Future<Void> reload() {
        if (!required()) {
            return Future.succeededFuture();
        }
        return fileWorker
                .executeBlocking(accounts::load)
                .onSuccess(loaded -> {
                    loaded.changes()
                            .forEach(change -> auditor.write(
                                    AuditEvent.internal("file", "account", change.account(), change.change())));
                    report(loaded.mistakes());
                    reloaded.run();
                })
                .mapEmpty();
    }

    private void report(List<String> mistakes) {
        if (!mistakes.isEmpty()) {
            registry.counter("tocsin_accounts_refused_total").increment();
            log.error(
                    LogFamily.FAILURE,
                    "❌ the account files have errors; valid lines are active, accounts on invalid lines are unchanged:"
                            + "\n    {}",
                    String.join("\n    ", mistakes));
        }
        JsonObject report = new JsonObject().put("subject", "accounts");
        vertx.eventBus()
                .publish(
                        Address.PROBLEM,
                        mistakes.isEmpty() ? report : report.put("problem", String.join("; ", mistakes)),
                        Address.LOCAL);
    }

    /**
     * Authenticates a request by its {@code Authorization} header or session cookie; either may be null.
     *
     * @return null if that takes a password to {@linkplain #verify verify}
     */
    public Credentials.Result authenticate(String authorization, String cookie) {
        if (!required()) {
            return new Credentials.Result(Identity.ANONYMOUS, null);
        }
        return BasicCredentials.isBasic(authorization)
                ? basic.known(authorization)
                : credentials.authenticate(authorization, cookie);
    }

    /**
     * Authenticates a request by the user and password in its {@code Authorization} header.
     *
     * @param client where the request comes from, as limits count it
     */
    public Future<Credentials.Result> verify(String authorization, String client) {
        return basic.verify(authorization, client);
    }

    /** The role of a user; null if there is none of this name. */
    public Role roleOf(String user) {
        User found = accounts.current().users().get(user);
        return found == null ? null : found.role();
    }

    /** Whether the file of users has no line for this name; false while it cannot be read. Any thread. */
    public boolean isRemoved(String user) {
        return accounts.isRemoved(user);
    }

    /** Sets what runs each time the files have been read again. */
    public void onReload(Runnable listener) {
        reloaded = listener;
    }

    /** Whether users can log in with a password; false if there are only tokens, or users of a provider. */
    public boolean loginEnabled() {
        return settings.users() != null;
    }

    /** The OpenID Connect provider; null for none. */
    public OidcSettings oidc() {
        return settings.oidc();
    }

    /** Checks passwords; for use only if {@link #loginEnabled}. */
    public PasswordVerifier passwords() {
        return passwords;
    }

    /** The sessions of users; null if no user can log in. */
    public Sessions sessions() {
        return sessions;
    }

    /** Ends a session on all members. */
    public void endSession(Identity identity) {
        revocation.revoke(identity);
    }

    /** Stops watching the files and checking passwords. */
    public Future<Void> close() {
        return fileWorker == null
                ? Future.succeededFuture()
                : fileWorker.close().eventually(() -> passwords == null ? Future.succeededFuture() : passwords.close());
    }
}
