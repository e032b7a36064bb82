package io.tocsin.it.web;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import io.tocsin.it.PackagedJar;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The headless Chromium of all tests in a thread. Dialogs, script errors and console warnings of a page are collected in
 * {@link Tab#complaints}.
 */
public final class Browser {
    private static final double PATIENCE_MS = 60_000;

    /** Playwright is not thread-safe. */
    private static final ThreadLocal<com.microsoft.playwright.Browser> CHROMIUM =
            ThreadLocal.withInitial(Browser::launch);

    private static final ThreadLocal<Map<String, Tab>> IDLE = ThreadLocal.withInitial(HashMap::new);

    /** Saves processor time: a page lives for a second, so it pays neither to optimize its code much nor to collect its garbage. */
    private static final List<String> QUICK = List.of(
            "--js-flags=--no-opt --single-threaded --always-sparkplug --no-flush-bytecode --no-incremental-marking"
                    + " --initial-old-space-size=512",
            "--in-process-gpu",
            "--process-per-site",
            // a frame is used for the next document too; this replaces Playwright's list, whose part for such a browser
            // follows
            "--disable-features=RenderDocument,AvoidCorsURLLoaderRestartOnRedirect,AvoidUnnecessaryBeforeUnloadCheckSync,"
                    + "BlockOriginHeaderModificationOnRedirect,DestroyProfileOnBrowserClose,HttpsUpgrades,MediaRouter,"
                    + "NetworkTimeServiceQuerying,OptimizationHints,PaintHolding,ThirdPartyStoragePartitioning,Translate");

    /**
     * A page in its own browser context. Closing empties it for the next test with the same look and user, as a new one
     * costs more than twice the processor time.
     *
     * @param page the Playwright page
     * @param look its size and colour scheme
     * @param user the stored user name, or null
     * @param complaints dialogs, errors and warnings; empty if all is well
     */
    public record Tab(Page page, Look look, String user, List<String> complaints) implements AutoCloseable {
        @Override
        public void close() {
            if (!forgets() || IDLE.get().putIfAbsent(key(look, user), this) != null) {
                page.context().close();
            }
        }

        /** Empties it; false if something would stay, like a second page. */
        private boolean forgets() {
            if (page.context().pages().size() > 1 || !page.url().startsWith("http")) {
                return false;
            }
            page.unrouteAll();
            page.setViewportSize(look.width(), look.height());
            page.emulateMedia(new Page.EmulateMediaOptions()
                    .setColorScheme(look.scheme())
                    .setReducedMotion(ReducedMotion.NO_PREFERENCE));
            // what the page sends as it closes must not reach the next test
            page.evaluate("""
                    () => {
                      localStorage.clear();
                      sessionStorage.clear();
                      window.fetch = () => new Promise(() => {});
                    }""");
            page.navigate("about:blank");
            page.context().clearCookies();
            return true;
        }
    }

    /** Size and colour scheme of a tab. */
    public record Look(int width, int height, boolean dark) {
        public static final Look WIDE = new Look(1280, 800, false);
        public static final Look PHONE = new Look(390, 844, false);

        public Look inTheDark() {
            return new Look(width, height, true);
        }

        public ColorScheme scheme() {
            return dark ? ColorScheme.DARK : ColorScheme.LIGHT;
        }

        public String name() {
            return (width < 600 ? "phone" : "wide") + (dark ? "-dark" : "");
        }
    }

    private Browser() {}

    /** Starts it for as long as this process lives. */
    private static com.microsoft.playwright.Browser launch() {
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MS);
        Playwright playwright = Playwright.create(
                new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
        Runtime.getRuntime().addShutdownHook(new Thread(playwright::close, "browser-stop"));
        List<String> flags = new ArrayList<>(List.of(
                "--no-sandbox",
                "--disable-dev-shm-usage",
                "--disable-gpu",
                // a whole Chromium would call the services of its maker
                "--no-proxy-server",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost"));
        if (!Boolean.getBoolean("tocsin.pictures") && !Boolean.getBoolean("tocsin.figures")) {
            flags.addAll(QUICK);
        }
        return playwright
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setExecutablePath(program())
                        .setArgs(flags));
    }

    public static Tab open(String address) {
        return open(address, Look.WIDE, "ann");
    }

    /** Opens a URL with a stored user name; null stores none. */
    public static Tab open(String address, Look look, String name) {
        Tab idle = IDLE.get().remove(key(look, name));
        Tab tab = idle == null ? create(look, name) : idle;
        tab.complaints().clear();
        if (!address.equals(tab.page().url())) {
            tab.page().navigate(address);
        }
        return tab;
    }

    private static String key(Look look, String name) {
        return look.name() + " " + name;
    }

    private static Tab create(Look look, String name) {
        BrowserContext context = CHROMIUM.get()
                .newContext(new com.microsoft.playwright.Browser.NewContextOptions()
                        .setViewportSize(look.width(), look.height())
                        .setDeviceScaleFactor(look.width() < 600 && Boolean.getBoolean("tocsin.pictures") ? 2 : 1)
                        .setColorScheme(look.scheme())
                        .setLocale("en-US")
                        .setTimezoneId("Europe/Berlin"));
        context.setDefaultTimeout(PATIENCE_MS);
        context.addInitScript(script("test-clock.js"));
        if (name != null) {
            context.addInitScript("try { localStorage.setItem('tocsin.name', '" + name + "'); } catch {}");
        }
        Page page = context.newPage();
        List<String> complaints = new CopyOnWriteArrayList<>();
        page.onDialog(dialog -> {
            complaints.add("dialog: " + dialog.message());
            dialog.dismiss();
        });
        page.onPageError(error -> complaints.add("error: " + error));
        page.onConsoleMessage(message -> {
            boolean bad = message.type().equals("error") || message.type().equals("warning");
            // logged for every HTTP error status
            if (bad && !message.text().startsWith("Failed to load resource")) {
                complaints.add(message.type() + ": " + message.text());
            } else if (bad && message.location().contains("/assets/")) {
                // the page does not start then, and the test only sees that something is missing
                System.err.println(message.location() + ": " + message.text());
            }
        });
        page.addInitScript("try { window.loads = Number(sessionStorage.getItem('loads') ?? 0) + 1;"
                + "sessionStorage.setItem('loads', window.loads); } catch {}");
        return new Tab(page, look, name, complaints);
    }

    /**
     * Stops the clock of a page until it is loaded again: what takes seconds, such as the time to undo, ends only by
     * {@link #skip}, however slow the machine is.
     */
    public static void stopClock(Page page) {
        page.evaluate("testClock.stop()");
    }

    /** Puts the clock of a page forward, and runs the timers that are due by then. */
    static void skip(Page page, int seconds) {
        page.evaluate("ms => testClock.skip(ms)", seconds * 1000);
    }

    /** The text of a resource. */
    public static String script(String name) {
        try (InputStream in = Browser.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Clicks the button that acknowledges an alert, and lets the time to undo pass. */
    static void acknowledge(Locator button) {
        button.click();
        skip(button.page(), 5);
    }

    private static synchronized Path program() {
        try {
            Path known = PackagedJar.PROJECT.resolve("target/browser.path");
            if (!Files.exists(known)) {
                Process process = new ProcessBuilder("bash", "src/test/browser/find.sh", "target/browser")
                        .directory(PackagedJar.PROJECT.toFile())
                        .redirectOutput(known.toFile())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
                process.waitFor();
            }
            return Path.of(Files.readString(known).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /**
     * The serious accessibility violations that axe-core finds, one line each with the element.
     *
     * @param rules the rules of axe-core to check; none for all
     */
    @SuppressWarnings("unchecked")
    public static List<String> barriers(Page page, String... rules) {
        if (!(boolean) page.evaluate("'axe' in window")) {
            page.evaluate(script("/axe.min.js") + "\n;void 0");
        }
        return (List<String>) page.evaluate("""
                async rules => {
                  const serious = one => ['serious', 'critical'].includes(one.impact);
                  const others = axe._audit.rules.filter(one => one.impact && !serious(one));
                  const only = rules.length ? {runOnly: {type: 'rule', values: rules}}
                    : {rules: Object.fromEntries(others.map(one => [one.id, {enabled: false}]))};
                  return (await axe.run(document, {resultTypes: ['violations'], selectors: false, ...only})).violations
                    .filter(serious)
                    .flatMap(one => one.nodes.map(node => `${one.id}: ${node.html} ${node.failureSummary}`));
                }""", List.of(rules));
    }
}
