package io.otedama.payout;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The length of a scheme's share window, for display. A window is measured either in work or in time, and the other component is 0.
 *
 * @param blocks its work, as a multiple of the expected work per block
 * @param millis the age at which a share leaves it
 */
public record WindowLength(double blocks, long millis) {

    public static WindowLength ofBlocks(double blocks) {
        return new WindowLength(blocks, 0);
    }

    public static WindowLength of(Duration time) {
        return new WindowLength(0, time.toMillis());
    }

    /**
     * Returns how many days the window lasts; null if it is measured in work and the pool does none.
     *
     * @param blockSeconds the expected time to one of the pool's blocks; null without hashrate
     */
    public @Nullable Double days(@Nullable Double blockSeconds) {
        Duration day = Duration.ofDays(1);
        if (millis > 0) {
            return (double) millis / day.toMillis();
        }
        return blockSeconds == null ? null : blocks * blockSeconds / day.toSeconds();
    }
}
