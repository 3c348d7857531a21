package io.otedama.storage.replica;

import io.otedama.annotation.Internal;

/**
 * What a follower's latest checks say about running a pool there.
 *
 * @param canMine whether they prove that miners would get work
 * @param failure why a check has failed, without secrets, even if it is too early for a health issue; empty if none has
 * @param height the tip height of its best daemon; 0 if unknown
 */
@Internal
public record Readiness(boolean canMine, String failure, int height) {
    public static final Readiness UNKNOWN = new Readiness(false, "", 0);
}
