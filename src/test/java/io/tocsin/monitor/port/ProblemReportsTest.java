package io.tocsin.monitor.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProblemReportsTest {
    private static final Command FULL = new Command.MemberProblem("main", "here/store", "the disk is full", false);
    private static final Command OVER = new Command.MemberProblem("main", "here/store", null, false);

    private final List<Command> sent = new ArrayList<>();
    private Future<JsonObject> answer = Future.succeededFuture();
    private final ProblemReports reports = new ProblemReports(command -> {
        sent.add(command);
        return answer;
    });

    private void rounds(int rounds) {
        for (int i = 0; i < rounds; i++) {
            reports.repeat();
        }
    }

    @Test
    void problemIsRepeatedWhileItLastsAndItsEndIsSentOnce() {
        reports.report("store", FULL);
        rounds(20);
        reports.report("store", OVER);
        rounds(20);
        assertThat(sent).containsExactly(FULL, FULL, FULL, OVER);
    }

    @Test
    void reportIsRepeatedUntilItselfIsConfirmed() {
        Promise<JsonObject> late = Promise.promise();
        answer = late.future();
        reports.report("store", FULL);
        answer = Future.failedFuture("nobody owns the cluster");
        reports.report("store", OVER);
        late.complete();
        rounds(1);
        answer = Future.succeededFuture();
        rounds(20);
        assertThat(sent).containsExactly(FULL, OVER, OVER, OVER);
    }

    @Test
    void endThatHasOvertakenItsProblemIsSentAgain() {
        Promise<JsonObject> waitsForAnOwner = Promise.promise();
        answer = waitsForAnOwner.future();
        reports.report("store", FULL);
        answer = Future.succeededFuture();
        reports.report("store", OVER);
        waitsForAnOwner.complete();
        rounds(20);
        assertThat(sent).containsExactly(FULL, OVER, OVER);
    }

    @Test
    void sameReportIsSentAgainOnlyOnRequest() {
        reports.reportChange("store", OVER);
        reports.reportChange("store", OVER);
        assertThat(sent).hasSize(1);
        reports.report("store", OVER);
        assertThat(sent).hasSize(2);
    }
}
