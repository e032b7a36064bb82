package io.tocsin.evaluate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.parse.RuleFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code docs/reference/default-alerts.md} is what the default rules and the drills give. */
class DefaultAlertsDocTest {
    private static final Path PAGE = Path.of("docs/reference/default-alerts.md");
    private static final Path DRILLS = Path.of("src/test/resources/drills");

    @Test
    void pageIsUpToDate() throws Exception {
        RuleFiles rules = new RuleFiles(RuleFolder.read(Path.of("rules"), false));
        assertThat(rules.errors()).isEmpty();
        String generated = new DefaultAlertsPage(rules, drills()).markdown();
        if (Boolean.getBoolean("tocsin.regenerate")) {
            Files.writeString(PAGE, generated);
        }
        assertThat(PAGE)
                .as("regenerate it with mvn test -Dtest=DefaultAlertsDocTest -Dtocsin.regenerate=true")
                .hasContent(generated);
    }

    private static List<String> drills() throws IOException {
        List<String> texts = new ArrayList<>();
        try (Stream<Path> files = Files.walk(DRILLS.getParent(), 3)) {
            for (Path file : files.toList()) {
                if (file.startsWith(DRILLS) && file.toString().endsWith(".pages")) {
                    texts.add(Files.readString(file));
                }
            }
        }
        return texts;
    }

    @Test
    void onlyARecordedDrillProvesAnAlertOnTheRealProgram() {
        RuleFiles rules = new RuleFiles(Map.of("shop/shop.csv", """
                metric,node,direction,limit,clear,hold,severity,runbook
                a,*,max,1,,,warning,docs/runbooks/shop.md#a
                a,*,max,2,,1m,critical,docs/runbooks/shop.md#a
                time until b,*,min,14d,,,warning,none: x
                c,*,equals,0,,,warning,none: x
                """));
        List<String> drills = List.of(
                "# recorded: shop 1.0\n# alert: a_high critical\n",
                "# alert: a_high critical\n# alert: b_time_left_low warning\n# written: from its manual\n",
                "# alert: c_equals warning\n");
        assertThat(new DefaultAlertsPage(rules, drills).markdown()).endsWith("""
                | [`a_high`](../runbooks/shop.md#a) | **warning:** `a` is above 1<br>**critical:** it is above 2 (1m) | real program, as critical |
                | `b_time_left_low` | **warning:** time until `b` is below 14 days | written page |
                | `c_equals` | **warning:** `c` is 0 | no drill |
                """);
    }
}
