package com.example.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.otedama.spi.Admission;
import io.otedama.spi.Owner;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserTableTest {
    @Test
    void onlyTheFirstPasswordOfANameAdmitsItsWorkers(@TempDir Path directory) throws SQLException {
        Path file = directory.resolve("users.db");
        UserTable users;
        try (HikariDataSource database = new HikariDataSource()) {
            database.setJdbcUrl("jdbc:sqlite:" + file);
            users = new UserTable(database);

            assertThat(users.add("alice", "correct horse")).isTrue();
            assertThat(users.add("alice", "other")).isFalse();

            assertThat(users.admit("alice.rig1", "correct horse")).isEqualTo(Admission.admitted(Owner.of("alice")));
            assertThat(users.admit("alice.rig1", "other"))
                    .isEqualTo(users.admit("bob", "correct horse"))
                    .isEqualTo(Admission.refused("wrong name or password"));
        }
        assertThat(users.admit("alice", "correct horse"))
                .isEqualTo(Admission.unavailable("the user database is unavailable"));
        assertThat(file).content(StandardCharsets.ISO_8859_1).contains("alice").doesNotContain("correct horse");
    }
}
