package io.otedama.p2p;

import io.otedama.annotation.Internal;

/**
 * The current state of one peer pool.
 *
 * @param key its full public key
 * @param name the abbreviated key, as in the log
 * @param address where this pool connects to it; empty if only the peer connects
 * @param linked whether it is connected
 * @param height of its tip, -1 if unknown
 * @param block hash of its tip; empty if unknown
 * @param detail how its chain compares with this pool's, or why it is not connected
 * @param well false if it needs an operator's attention
 */
@Internal
public record MemberState(
        String key,
        String name,
        String address,
        boolean linked,
        int height,
        String block,
        String detail,
        boolean well) {}
