package io.tocsin.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RoleTest {
    @Test
    void roleIncludesTheRolesWithFewerPermissions() {
        assertThat(Stream.of(Role.values()).filter(Role.ADMIN::includes)).containsExactly(Role.values());
        assertThat(Stream.of(Role.values()).filter(Role.RESPONDER::includes))
                .containsExactly(Role.VIEWER, Role.RESPONDER);
        assertThat(Stream.of(Role.values()).filter(Role.VIEWER::includes)).containsExactly(Role.VIEWER);
        assertThat(Stream.of(Role.values()).filter(Role.INGEST::includes)).containsExactly(Role.INGEST);
    }
}
