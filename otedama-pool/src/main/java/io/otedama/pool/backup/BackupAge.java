package io.otedama.pool.backup;

import io.otedama.coin.BackupGap;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.time.Instant;

/** The age of a backup's last record. */
public record BackupAge(Instant lastRecord, Duration age) {
    /** What an operator should do about a stale backup. */
    public static final String ADVICE = "Unless the pool has been stopped since, this backup lacks that period: check"
            + " this host's clock, and whether the pool had another backup.to or reported BACKUP_BEHIND";

    public static BackupAge of(long lastMillis) {
        return asOf(lastMillis, PoolClock.system().epochMillis());
    }

    public static BackupAge asOf(long lastMillis, long nowMillis) {
        return new BackupAge(Instant.ofEpochMilli(lastMillis), Duration.ofMillis(nowMillis - lastMillis));
    }

    /** Returns whether a pool that starts on this backup treats it as an old copy. */
    public boolean isStale() {
        return BackupGap.isStale(age);
    }

    /** Returns a sentence without a final period. */
    public String describe() {
        String text = age.toMinutes() < 0 ? format(age.abs()) + " ahead of this host's clock" : format(age) + " old";
        return "the last record is " + text + " (" + lastRecord + ")";
    }

    private static String format(Duration time) {
        if (time.toDays() >= 2) {
            return time.toDays() + " days";
        }
        if (time.toHours() >= 2) {
            return time.toHours() + " hours";
        }
        return time.toMinutes() >= 2 ? time.toMinutes() + " minutes" : Math.max(0, time.toSeconds()) + " s";
    }
}
