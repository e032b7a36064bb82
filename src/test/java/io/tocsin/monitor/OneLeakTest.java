package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Severity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The forecast of memory beside restarts and limit exceptions, which its scenario cannot have. */
@Slow
class OneLeakTest extends TeamsFixture {
    private void grow(int minutes, double from, double to) {
        target("n1:9100", "team=db");
        int begin = second;
        run(
                minutes * 60,
                now -> List.of(new ResourceUsage(
                        head("n1"),
                        ResourceType.MEMORY,
                        from + (to - from) * (now - begin) / (minutes * 60),
                        null,
                        null)));
    }

    @Test
    void leakIsOneMessageAcrossARestartAndItsLimit() {
        grow(20, 50, 50);
        grow(11, 50, 89);
        assertThat(fixture.alert("memory_leak").severity()).isEqualTo(Severity.CRITICAL);
        fixture.restartWithState(second);
        grow(3, 89, 99);
        grow(5, 50, 50);
        assertThat(messages()).containsExactly("db-chat memory_leak", "db-chat end of memory_leak");
    }

    @Test
    void cacheWithALimitOfItsOwnMayFillItsNode() throws Exception {
        String table = "alert,severity,node,limit\nmemory_leak,critical,n1,99\n";
        fixture.reload(0, rules().withExceptions(Map.of("site/exceptions.csv", table)));
        grow(20, 50, 50);
        grow(12, 50, 94);
        grow(2, 94, 94);
        assertThat(fixture.kinds("memory_leak")).doesNotContain("FIRED");
        assertThat(fixture.alert("memory_usage").severity()).isEqualTo(Severity.WARNING);
    }
}
