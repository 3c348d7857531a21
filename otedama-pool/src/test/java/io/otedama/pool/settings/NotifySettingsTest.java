package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.gateway.notify.NotifyTarget;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.testkit.HttpReceiver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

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
