package io.otedama.storage.replica;

import io.otedama.annotation.Internal;

/**
 * What a follower's latest checks say about running a pool there.
 *
 * @param canMine whether they prove that miners would get work
 * @param failure why a check has failed, without secrets, even if it is too early for a health issue; empty if none has
 */
@Internal
public record Readiness(boolean canMine, String failure) {
    public static final Readiness UNKNOWN = new Readiness(false, "");
}
