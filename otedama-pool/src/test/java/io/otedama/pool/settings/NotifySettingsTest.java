package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.gateway.notify.NotifyTarget;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NotifySettingsTest {
    /** Reading the settings connects to nothing. */
    private static final String URL = "https://example.org/hook";

    private static final List<Object> RECIPIENTS = List.of(
            URL,
            Map.of("to", URL, "form", "ntfy"),
            Map.of("to", URL, "workerSilence", "0"),
            Map.of("to", URL, "workerSilence", "60"),
            Map.of("to", URL, "form", "events"));

    @Test
    void recipientsFollowTheWrittenSilenceOfAccountsUnlessTheyHaveTheirOwn() {
        assertThat(silenceSeconds(Map.of("workerSilence", "900"))).containsExactly(900L, 900L, 0L, 60L, 0L);
    }

    @Test
    void withoutItRecipientsKeepTheReleasedDefault() {
        assertThat(silenceSeconds(Map.of("logins", "names"))).containsExactly(0L, 0L, 0L, 60L, 0L);
    }

    private static List<Long> silenceSeconds(Map<String, String> accounts) {
        Map<String, Object> file = Map.of(
                "nodes", "http://a:b@example.org:8332",
                "address", "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080",
                "payout", "pplns",
                "data", "data",
                "accounts", accounts,
                "notify", RECIPIENTS);
        Problems problems = new Problems(key -> key);
        Section root = new Section("", file, problems, new EnvironmentText(name -> null));
        return new SettingsReader(root, problems)
                .read().notifyTargets().stream()
                        .map(NotifyTarget::workerSilence)
                        .map(Duration::toSeconds)
                        .toList();
    }
}
