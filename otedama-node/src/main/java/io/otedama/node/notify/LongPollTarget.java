package io.otedama.node.notify;

import io.otedama.chain.Hash256;
import java.util.function.UnaryOperator;

/**
 * The daemon and tip that a {@link LongPoll} waits on.
 *
 * @param node name of the daemon, without secrets
 * @param tip the current best block
 * @param call blocks until the daemon's tip differs from its argument and returns the new tip; throws NodeException if
 *     the daemon fails or does not wait
 * @param cancel makes {@code call} throw promptly; thread-safe
 */
public record LongPollTarget(String node, Hash256 tip, UnaryOperator<Hash256> call, Runnable cancel) {}
