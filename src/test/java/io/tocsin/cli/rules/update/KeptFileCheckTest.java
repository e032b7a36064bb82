package io.tocsin.cli.rules.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.evaluate.parse.RuleProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Today's defaults beside single files of an earlier release. */
class KeptFileCheckTest {
    private static final String OWN_VOTE = """
            package rules;

            import io.tocsin.model.*;

            rule "a node with a degraded component has no vote"
            when
                $c : ComponentHealth(status == HealthStatus.DEGRADED)
            then
                insertLogical(new NodeWithoutVote($c.node(), "component_degraded", $c.fresh()));
            end
            """;

    @TempDir
    Path home;

    private ReleasedFolder site;

    @BeforeEach
    void install() throws Exception {
        site = ReleasedFolder.of("current", home);
        site.write("rules/site/votes.drl", OWN_VOTE);
    }

    private List<String> warnings() throws Exception {
        Path rules = home.resolve("rules");
        var loaded = ConfigLoader.load(
                home.resolve("config/tocsin.yaml"), Map.of(), Map.of(), new Overrides(rules, home.resolve("data")));
        return new KeptFileCheck(site.defaults())
                .idleRules(rules, loaded.settings().sources().exporters()).stream()
                        .map(RuleProblem::toString)
                        .toList();
    }

    private void keepFormerQuorumAndMapping() throws Exception {
        site.copy("9ca00f9b", "rules/quorum/quorum_lost.drl");
        site.copy("9ca00f9b", "config/exporters/redis.yaml");
    }

    @Test
    void namesTheRulesThatAFormerFileLeavesWithoutEffect() throws Exception {
        assertThat(warnings()).isEmpty();

        keepFormerQuorumAndMapping();
        assertThat(warnings())
                .anyMatch(one ->
                        one.matches("site/votes.drl:9:.*NodeWithoutVote has no effect on quorum/quorum_lost.drl.*"))
                .anyMatch(one -> one.matches("redis/.*no mapping gives .*redis_refused_per_second.*redis.yaml.*"));

        site.copy("9ca00f9b", "rules/cause/quorum_lost.drl");
        assertThat(warnings())
                .anyMatch(one -> one.matches("site/votes.drl:5:.*no rule matches the fact NodeWithoutVote.*"));
    }

    @Test
    @Slow
    void checkAndUpdateBothSaySo() throws Exception {
        keepFormerQuorumAndMapping();
        site.edit("rules/quorum/quorum_lost.drl", text -> text.replace("UNHEALTHY", "DEGRADED"));
        site.edit("config/exporters/redis.yaml", text -> text + "  own_figure:\n    value: redis_up\n");

        for (String out :
                List.of(site.run("check").out(), site.run("rules", "update").out())) {
            assertThat(out).contains("NodeWithoutVote has no effect on", "no mapping gives redis_");
        }
    }
}
