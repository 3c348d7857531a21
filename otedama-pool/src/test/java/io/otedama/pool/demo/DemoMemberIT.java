package io.otedama.pool.demo;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoMemberIT {
    @TempDir
    Path home;

    private DemoClusterNode member() throws IOException {
        return DemoClusterNode.createCluster(
                        home, 3, name -> "127.0.0.1", place -> "colour: blue\n", (member, line) -> {})
                .get(0);
    }

    private static void awaitEnd(DemoClusterNode member) {
        Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> !member.isAlive());
    }

    @Test
    void oneThatWasKilledComesBackButNotOneThatRefusesItsSettings() throws IOException {
        DemoClusterNode member = member();
        try {
            member.start(
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:+PauseAtStartup",
                    "-XX:PauseAtStartupFile=" + home.resolve("paused"));
            member.kill();
            member.restart();
            awaitEnd(member);
            assertThatThrownBy(member::restart).hasMessageContainingAll("node a cannot run", "colour");
        } finally {
            member.kill();
        }
    }

    @Test
    void oneThatFailsAgainAndAgainIsGivenUp() throws IOException {
        DemoClusterNode member = member();
        try {
            for (int failure = 1; failure < 3; failure++) {
                member.start("-XX:+NoSuchOption");
                awaitEnd(member);
                member.restart();
                member.kill();
            }
            member.start("-XX:+NoSuchOption");
            awaitEnd(member);
            assertThatThrownBy(member::restart).hasMessageContainingAll("node a cannot run", "NoSuchOption");
        } finally {
            member.kill();
        }
    }
}
