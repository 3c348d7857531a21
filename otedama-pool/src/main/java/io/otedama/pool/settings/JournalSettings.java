package io.otedama.pool.settings;

import io.otedama.error.ConfigurationException;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.Retention;
import java.time.Duration;

/**
 * What the journal keeps of old records.
 *
 * @param wholeHashes of shares that were no blocks
 * @param days everything that is younger, and older records as long as the books need them; 0: all
 */
public record JournalSettings(boolean wholeHashes, int days) {
    private static final int MAX_DAYS = 36_500;

    /** Every record, with as few bytes as the books need. */
    public static final JournalSettings DEFAULT = new JournalSettings(false, 0);

    public JournalSettings {
        if (days < 0 || days > MAX_DAYS) {
            throw new ConfigurationException(
                    "journal.days", "is " + days, "Use 1 to " + MAX_DAYS + ", or 0 to keep everything");
        }
    }

    /** The rest as usual. */
    public JournalConfig config() {
        Retention retention = days == 0 ? Retention.KEEP_ALL : Retention.younger(Duration.ofDays(days));
        return JournalConfig.defaults().withWholeHashes(wholeHashes).withRetention(retention);
    }
}
