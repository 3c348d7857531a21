package io.otedama.node.notify;

import io.otedama.chain.Hash256;
import org.jspecify.annotations.Nullable;

/**
 * A notification that a daemon's tip may have changed. It carries no template, only enough for the receiver to skip a
 * tip that it already has.
 *
 * @param source origin of the notification, for logs
 * @param tip the new best block, if the notification names it
 */
public record TipHint(String source, @Nullable Hash256 tip) {
    /** Returns a hint that the tip may have changed, without naming a block. */
    public static TipHint resync(String source) {
        return new TipHint(source, null);
    }
}
