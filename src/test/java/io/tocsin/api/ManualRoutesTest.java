package io.tocsin.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Serves the manual from the jar, with links that work and a search. */
class ManualRoutesTest {
    private static final Path WEB_UI = Path.of("src/main/resources/io/tocsin/page");

    private final ApiFixture api = new ApiFixture();
    private final Map<String, String> fetched = new HashMap<>();

    @BeforeEach
    void start() throws Exception {
        api.start();
    }

    @AfterEach
    void stop() throws Exception {
        api.close();
    }

    @Test
    void everyLinkAndPictureLeadsSomewhereAndEveryPageIsReached() throws Exception {
        List<String> broken = new ArrayList<>();
        Queue<String> open = new ArrayDeque<>(List.of("README"));
        while (!open.isEmpty()) {
            String page = open.remove();
            for (String link : all(" href=\"(?!https?://|mailto:)([^\"]*)\"", html(page))) {
                String place = link.replaceFirst("^#/manual/", "");
                if (!fetched.containsKey(pageOf(place))) {
                    open.add(pageOf(place));
                }
                if (place.equals(link) || !exists(place)) {
                    broken.add(link + " in " + page);
                }
            }
            for (String picture : all(" src=\"([^\"]*)\"", html(page))) {
                assertThat(picture).as("relative, for a proxy with a prefix").startsWith("api/");
                assertThat(api.get("/" + picture).getHeader("content-type"))
                        .as(picture)
                        .startsWith("image/");
            }
        }
        assertThat(broken)
                .as("a file outside docs/ must be among the resources in pom.xml")
                .isEmpty();
        try (Stream<Path> files = Files.walk(Path.of("docs"))) {
            assertThat(files.map(Path::toString).filter(file -> file.endsWith(".md")))
                    .map(file -> file.substring("docs/".length(), file.length() - ".md".length()))
                    .hasSizeGreaterThan(200)
                    .isSubsetOf(fetched.keySet());
        }
        assertThat(fetched)
                .allSatisfy((page, html) -> assertThat(html.replaceAll("(?s)<code.*?</code>", ""))
                        .as("HTML in %s that would be shown as text", page)
                        .doesNotContainPattern("&lt;(!--|[a-z]+[ &])"));
    }

    @Test
    void everyViewOfTheWebUiHasItsPage() throws Exception {
        String views = all("const VIEWS = \\{ __proto__: null(.*)};", Files.readString(WEB_UI.resolve("app.js")))
                .get(0);
        String pages = all("(?s)const MANUAL_PAGES = \\{(.*?)};", Files.readString(WEB_UI.resolve("layout.js")))
                .get(0);
        assertThat(all("([\\w-]+)'?: '", pages)).containsExactlyInAnyOrderElementsOf(all(", '?([\\w-]+)", views));
        for (String place : all(": '([^']+)'", pages)) {
            assertThat(exists(place)).as(place).isTrue();
        }
    }

    @Test
    void contentsFollowTheIndex() throws Exception {
        assertThat(values(api.get("/api/v1/manual/contents"), "pages", "title"))
                .startsWith("Install and run Tocsin", "First steps", "Concepts")
                .containsSubsequence("Troubleshooting", "Common questions", "Sources")
                .contains("Runbooks", "Guides")
                .doesNotHaveDuplicates();
    }

    @Test
    void nothingButTheManualIsServed() throws Exception {
        for (String name : List.of(
                "../pom.xml",
                "guides/../../README",
                "project/../../shipped/config/tocsin.yaml",
                "project/config/tocsin.yaml",
                "project/pom.xml",
                "..\\README",
                "/",
                Path.of("README.md").toAbsolutePath().toString(),
                "images/alert-wide.png")) {
            HttpResponse<Buffer> response = api.get("/api/v1/manual?page=" + encoded(name));
            assertThat(response.statusCode()).as(name).isEqualTo(404);
            assertThat(ApiFixture.error(response)).startsWith("the manual has no page ");
        }
        for (String picture : List.of("..%2fREADME.md", "..%2f..%2fLICENSE", "none.png")) {
            assertThat(api.get("/api/v1/manual/images/" + picture).statusCode())
                    .as(picture)
                    .isEqualTo(404);
        }
    }

    @Test
    void titlesComeBeforeHeadingsAndTheseBeforeTheText() throws Exception {
        assertThat(values(search("opsgenie"), "results", "page").subList(0, 2))
                .containsExactlyInAnyOrder("guides/pagerduty", "guides/from-opsgenie");
        HttpResponse<Buffer> gotify = search("gotify");
        assertThat(values(gotify, "results", "page")).startsWith("guides/phone").contains("notifications");
        assertThat(values(gotify, "results", "section")).startsWith("gotify");
    }

    @Test
    void modelWrittenQuestionsFindTheirPageAmongTheFirstThree() throws Exception {
        List<String> questions = Files.readAllLines(Path.of("src/test/resources/io/tocsin/api/questions.txt"));
        assertThat(questions)
                .filteredOn(line -> !line.startsWith("#"))
                .map(line -> line.split(" *\\| "))
                .hasSize(26)
                .allSatisfy(question -> assertThat(values(search(question[0]), "results", "page").stream()
                                .limit(3))
                        .as(question[0])
                        .containsAnyOf(question[1].split(" ")));
    }

    @Test
    void questionAboutAlertsDuringADeploymentFindsSilencesFirst() throws Exception {
        for (String words : List.of(
                "how to stop alerts during a deployment",
                "no alerts during deploy",
                "suppress alerts while deploying",
                "pause alerts for a deployment")) {
            assertThat(values(search(words), "results", "page")).as(words).startsWith("guides/silence");
        }
    }

    @Test
    void otherFormsBeginningsAndTypingErrorsFindTheSamePage() throws Exception {
        for (String words : List.of("Escalating", "escalations", "esca", "escelation")) {
            assertThat(values(search(words), "results", "page").subList(0, 3))
                    .as(words)
                    .contains("guides/escalation");
        }
    }

    @Test
    void irregularFormsAndContractionsChangeNoResult() throws Exception {
        assertThat(values(search("wasn't woken"), "results", "page"))
                .isNotEmpty()
                .isEqualTo(values(search("wake"), "results", "page"));
    }

    @Test
    void phraseFindsThePageOfItsSynonym() throws Exception {
        assertThat(values(search("api key"), "results", "page").subList(0, 3)).contains("operations/tokens");
    }

    @Test
    void markupInASearchOnlySeparatesWords() throws Exception {
        assertThat(search("<b>(gotify)</b> .* \"").bodyAsString())
                .isEqualTo(search("b gotify b").bodyAsString())
                .contains("guides/phone");
        for (String nothing : List.of("", "<>", "[(\\", "xqzzyw", "x".repeat(256))) {
            assertThat(values(search(nothing), "results", "page")).as(nothing).isEmpty();
        }
        assertThat(ApiFixture.error(search("x".repeat(257)))).isEqualTo("q: 257 characters; allowed: at most 256");
    }

    private HttpResponse<Buffer> search(String words) throws Exception {
        return api.get("/api/v1/manual/search?q=" + encoded(words));
    }

    private static List<String> values(HttpResponse<Buffer> response, String list, String field) {
        return response.bodyAsJsonObject().getJsonArray(list).stream()
                .map(entry -> ((JsonObject) entry).getString(field))
                .toList();
    }

    /** @param place such as {@code guides/silence?section=plan-maintenance} */
    private boolean exists(String place) throws Exception {
        String[] parts = place.split("\\?section=");
        return html(parts[0]).contains(parts.length == 1 ? "<h1 " : " id=\"" + parts[1] + "\"");
    }

    private static String pageOf(String place) {
        return place.split("\\?")[0];
    }

    /** Empty if there is no such page. */
    private String html(String page) throws Exception {
        if (!fetched.containsKey(page)) {
            JsonObject response =
                    api.get("/api/v1/manual?page=" + encoded(page)).bodyAsJsonObject();
            fetched.put(page, response.getString("html", ""));
        }
        return fetched.get(page);
    }

    private static List<String> all(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
