package io.otedama.pool.settings;

import io.otedama.error.ConfigurationException;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.Retention;
import java.time.Duration;

/**
 * The {@code journal} section: how much the share journal keeps.
 *
 * @param wholeHashes whether to store the full header hash of shares that are not blocks
 * @param days the retention in days; older records are kept while the ledger needs them. 0 keeps everything
 */
public record JournalSettings(boolean wholeHashes, int days) {
    private static final int MAX_DAYS = 36_500;

    /** Keeps every record, with only as many bytes as the ledger needs. */
    public static final JournalSettings DEFAULT = new JournalSettings(false, 0);

    public JournalSettings {
        if (days < 0 || days > MAX_DAYS) {
            throw new ConfigurationException(
                    "journal.days", "is " + days, "Use 1 to " + MAX_DAYS + ", or 0 to keep everything");
        }
    }

    /** Returns the journal configuration, with defaults for everything else. */
    public JournalConfig config() {
        Retention retention = days == 0 ? Retention.KEEP_ALL : Retention.younger(Duration.ofDays(days));
        return JournalConfig.defaults().withWholeHashes(wholeHashes).withRetention(retention);
    }
}
