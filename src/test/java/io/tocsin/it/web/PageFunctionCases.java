package io.tocsin.it.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.api.FakeAppliance;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The modules of the page without its views: the cases of {@code page-functions.js}, all in one page load. */
class PageFunctionCases {
    @TestFactory
    Stream<DynamicTest> functions() {
        // a document of the same origin that does not start the page
        try (FakeAppliance tocsin = new FakeAppliance().start(0);
                Browser.Tab tab = Browser.open(tocsin.url() + "/api/v1/session")) {
            JsonArray cases =
                    new JsonArray((String) tab.page().evaluate(Browser.script("page-functions.js"), tocsin.assets()));
            assertThat(cases).isNotEmpty();
            assertThat(tab.complaints()).isEmpty();
            return cases.stream()
                    .map(JsonObject.class::cast)
                    .map(one -> DynamicTest.dynamicTest(
                            one.getString("name"),
                            () -> assertThat(one.getString("actual"))
                                    .as(one.getString("name"))
                                    .isEqualTo(one.getString("expected"))));
        }
    }
}
