package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.gateway.notify.NotifyTarget;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.testkit.HttpReceiver;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotifySettingsTest {
    @AutoClose
    private final HttpReceiver server = new HttpReceiver();

    NotifySettingsTest() throws IOException {}

    @Test
    void recipientsFollowTheWrittenSilenceOfAccountsUnlessTheyHaveTheirOwn() {
        assertThat(silenceSeconds(Map.of("workerSilence", "900"))).containsExactly(900L, 900L, 0L, 60L, 0L);
    }

    @Test
    void withoutItRecipientsKeepTheReleasedDefault() {
        assertThat(silenceSeconds(Map.of("logins", "names"))).containsExactly(0L, 0L, 0L, 60L, 0L);
    }

    @Test
    @Tag(Tags.SLOW)
    void checkAndTheStartNameEachRecipientThatInherits(@TempDir Path directory) throws Exception {
        try (RegtestChain chain = RegtestChain.builder().build();
                RegtestServer node = RegtestServer.start(chain)) {
            String settings = """
                    nodes: %s
                    payout: solo
                    listen: 127.0.0.1:0
                    http: off
                    data: %s
                    notify:
                      - URL/secret-path
                      - {to: 'URL/own', workerSilence: 900}
                      - {to: 'URL/off', workerSilence: 0}
                      - {to: 'URL/events', form: events}
                      - {to: 'URL/topic', form: ntfy}
                      - {to: 'URL/payments', only: [payments]}
                    """.replace("URL", server.url()).formatted(node.url(), directory.resolve("data"));
            Path file = Files.writeString(directory.resolve("pool.yaml"), settings);
            CommandRun withoutSilence = CommandRun.of("check", "--config=" + file);
            assertThat(withoutSilence.out()).endsWith("check: ok");
            assertThat(withoutSilence.err()).doesNotContain("workerSilence");

            Files.writeString(file, settings + "accounts: {workerSilence: 900}");

            CommandRun check = CommandRun.of("check", "--config=" + file);
            assertThat(check.out()).endsWith("check: ok");
            assertNamesFirstAndLast(check.err());
            try (CommandThread run = CommandThread.start("run", "--config=" + file)) {
                run.awaitErr("notify[4]");
                assertNamesFirstAndLast(run.err());
            }
        }
    }

    private static void assertNamesFirstAndLast(String output) {
        assertThat(output).doesNotContain("secret-path");
        assertThat(output.lines().filter(line -> line.contains("accounts.workerSilence")))
                .satisfiesExactly(
                        line -> assertThat(line).contains("notify[0].workerSilence", "webhook http://127.0.0.1", "900"),
                        line -> assertThat(line).contains("notify[4].workerSilence", "ntfy http://127.0.0.1", "900"));
    }

    private List<Long> silenceSeconds(Map<String, String> accounts) {
        String url = server.url();
        List<Object> recipients = List.of(
                url,
                Map.of("to", url, "form", "ntfy"),
                Map.of("to", url, "workerSilence", "0"),
                Map.of("to", url, "workerSilence", "60"),
                Map.of("to", url, "form", "events"));
        Map<String, Object> file = Map.of(
                "nodes",
                url.replace("//", "//a:b@"),
                "address",
                "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080",
                "payout",
                "pplns",
                "data",
                "data",
                "accounts",
                accounts,
                "notify",
                recipients);
        Problems problems = new Problems(key -> key);
        Section root = new Section("", file, problems, new EnvironmentText(name -> null));
        return new SettingsReader(root, problems)
                .read().notifyTargets().stream()
                        .map(NotifyTarget::workerSilence)
                        .map(Duration::toSeconds)
                        .toList();
    }
}
