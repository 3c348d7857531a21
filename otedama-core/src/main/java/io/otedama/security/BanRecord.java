package io.otedama.security;

import io.otedama.internal.StoredTimes;
import io.otedama.spi.PoolControl.Ban;

/**
 * An active or expired ban. Expired bans are kept so that a repeat ban lasts longer.
 *
 * @param times how often the subject has been banned, including this ban
 */
record BanRecord(Subject subject, long sinceMillis, long untilMillis, int times, String reason) {
    /** Begins the reason of every automatic ban. The stored formats have no other mark of one. */
    static final String AUTOMATIC = "repeated misbehaviour, most recently ";

    /** The heap of a ban and its place in the table, without the characters of its texts. */
    private static final int OWN_BYTES = 288;

    static BanRecord of(Subject subject, Ban ban) {
        return new BanRecord(subject, ban.sinceMillis(), ban.untilMillis(), ban.times(), ban.reason());
    }

    /** A ban that a wrong clock has dated in the future is void, unless that error is less than the ban's own length. */
    boolean isActive(long nowMillis) {
        return nowMillis < untilMillis && !StoredTimes.isInFuture(sinceMillis, nowMillis + (untilMillis - sinceMillis));
    }

    /**
     * Returns how many bans still count at the given time. One is dropped for each full {@code memoryMillis} since this
     * ban expired.
     */
    int banCountAt(long nowMillis, long memoryMillis) {
        long elapsedPeriods = Math.max(nowMillis - untilMillis, 0) / memoryMillis;
        return (int) Math.max(times - elapsedPeriods, 0);
    }

    boolean isAutomatic() {
        return reason.startsWith(AUTOMATIC);
    }

    int bytes() {
        String worker = subject.worker();
        return OWN_BYTES + reason.length() + (worker == null ? 0 : worker.length());
    }

    Ban toBan() {
        return new Ban(subject.toString(), sinceMillis, untilMillis, times, reason);
    }
}
