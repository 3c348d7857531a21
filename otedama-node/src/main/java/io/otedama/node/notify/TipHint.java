package io.otedama.node.notify;

import io.otedama.chain.Hash256;
import org.jspecify.annotations.Nullable;

/**
 * A reason to look at the node again, never the work itself. What it carries lets the receiver see that it has that
 * already.
 *
 * @param source who says so, for logs
 * @param tip the new best block, if the notification names it
 */
public record TipHint(String source, @Nullable Hash256 tip) {
    /** Something may have changed; nobody says what. */
    public static TipHint resync(String source) {
        return new TipHint(source, null);
    }
}
