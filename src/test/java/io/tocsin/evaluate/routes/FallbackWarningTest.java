package io.tocsin.evaluate.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.tables.RouteFiles;
import io.tocsin.model.Severity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FallbackWarningTest {
    private final RouteTable table = new RouteFiles(Map.of("routing/teams.csv", """
            labels,severity,receivers,escalate,continue
            team=db,,db-chat,,yes
            team=db,critical,db-pager,ann after 5m,
            team=web,,web-chat,,yes
            team=web,,web-pager,bob after 5m,
            team=shop,,shop-chat,never,yes
            team=shop,critical,shop-pager,,
            team=lab,info,lab-chat,,
            team=test,,nobody,,
            team=ops,,ops-chat,,
            """)).table();

    @Test
    void namesTheRowsOfTeamsThatNoOtherRowEscalatesFor() {
        assertThat(FallbackWarning.rows(table)).map(row -> row.rule().line()).containsExactly(2, 10);
    }

    @Test
    void warnsOfOneAlertOnlyIfItFallsBackAndTheRotaIsMissing() {
        List<RouteRow> chat = table.rows().subList(0, 1);
        assertThat(FallbackWarning.of(chat, Severity.WARNING, name -> false).orElseThrow())
                .startsWith("routing/teams.csv:2: the row has no escalate");
        assertThat(FallbackWarning.of(chat, Severity.WARNING, "oncall"::equals)).isEmpty();
        assertThat(FallbackWarning.of(table.rows().subList(0, 2), Severity.CRITICAL, name -> false))
                .isEmpty();
    }
}
